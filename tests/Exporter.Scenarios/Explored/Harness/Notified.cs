namespace ClustermgrExporter.Scenarios.Explored;

/// <summary>A period in which an alert fired, in seconds.</summary>
internal sealed record Notified(string Labels, string Summary, int From)
{
    public int? To { get; set; }

    public string Name { get; } =
        Regex.Match(Labels, @"ticket=(\w+)") is { Success: true } ticket
            ? ticket.Groups[1].Value
            : Regex.Match(Labels, @"=Clustermgr(\w+)").Groups[1].Value;

    public string Subject { get; } = Regex.Match(Labels, "subject=(.*)").Groups[1].Value;

    public bool IsPage => Labels.Contains("severity=critical", StringComparison.Ordinal);

    public bool Overlaps(int from, int to) => From <= to && !(To <= from);

    /// <summary>Ends the periods of the alerts that no longer fire, and begins those of the new ones.</summary>
    /// <param name="firing">The summary of each firing alert, by its labels.</param>
    public static void Update(List<Notified> periods, Dictionary<string, string> firing, int now, bool mayEnd = true)
    {
        foreach (var open in periods.Where(period => period.To is null))
        {
            open.To = firing.Remove(open.Labels) || !mayEnd ? null : now;
        }
        periods.AddRange(firing.Select(alert => new Notified(alert.Key, alert.Value, now)));
    }

    public override string ToString() => $"{Name} {From}-{To} [{Subject}] ({Summary})";
}
