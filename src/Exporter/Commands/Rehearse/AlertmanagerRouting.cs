namespace ClustermgrExporter.Commands.Rehearse;

/// <summary>group_wait and group_interval of a route of Alertmanager.</summary>
internal sealed record GroupTiming(TimeSpan Wait, TimeSpan Interval)
{
    /// <summary>Returns when a group notifies of an alert that fires at <paramref name="fires"/>.</summary>
    /// <param name="first">When the group's first alert fired.</param>
    public TimeSpan GetNotificationTime(TimeSpan first, TimeSpan fires)
    {
        var turn = first + Wait;
        while (turn < fires)
        {
            turn += Interval;
        }
        return turn;
    }
}

/// <summary>The routing of alerts/alertmanager.example.yaml, as far as a rehearsal predicts it.</summary>
/// <param name="Pages">One group per cluster.</param>
/// <param name="Tickets">One group per cluster and alert.</param>
internal sealed record AlertmanagerRouting(
    GroupTiming Pages,
    GroupTiming Tickets,
    ImmutableArray<Inhibition> Inhibitions
)
{
    private const string File = "alertmanager.example.yaml";

    public static AlertmanagerRouting LoadShipped()
    {
        var file = ShippedYaml.Parse(Assets.ReadText(File, typeof(AlertmanagerRouting)), File);
        var ours = file.Get("route")
            .Get("routes")
            .Items.First(route =>
                Matchers(route.Get("matchers")).Any(text => text.Contains(DirectRules.Prefix, StringComparison.Ordinal))
            );
        var pages = ours.Get("routes")
            .Items.First(route => Matchers(route.Get("matchers")) is ["severity =~ \"page|critical\""]);
        return new AlertmanagerRouting(
            ParseTiming(pages),
            ParseTiming(ours),
            [
                .. file.Get("inhibit_rules")
                    .Items.Select(rule => new Inhibition(
                        Matchers(rule.Get("source_matchers")),
                        Matchers(rule.Get("target_matchers"))
                    )),
            ]
        );
    }

    private static ImmutableArray<string> Matchers(YamlNode list) => [.. list.Items.Select(item => item.Text)];

    private static GroupTiming ParseTiming(YamlNode route) =>
        new(route.Get("group_wait").ToDuration(), route.Get("group_interval").ToDuration());
}

/// <summary>While an alert of the source fires, no notification is sent for those of the target.</summary>
internal sealed record Inhibition(ImmutableArray<string> Source, ImmutableArray<string> Target)
{
    public bool Applies(string source, string target) =>
        Source.All(matcher => Matches(matcher, source)) && Target.All(matcher => Matches(matcher, target));

    /// <summary>alertname = "X", alertname =~ "Clustermgr(A|B)", alertname !~ "…": all that the example has.</summary>
    private static bool Matches(string matcher, string alert)
    {
        var parts = matcher.Split(' ', 3);
        return Regex.IsMatch(alert, $"^(?:{parts[2].Trim('"')})$") == (parts[1] != "!~");
    }
}
