namespace ClustermgrExporter.Tests.Support;

/// <summary>A period in which an alert fires. Both ends are inclusive.</summary>
/// <param name="Alert">The alert name without the "Clustermgr" prefix.</param>
/// <param name="Labels">The labels that identify the alert instance, without the severity.</param>
internal sealed partial record Firing(string Alert, string Severity, string Labels, TimeSpan From, TimeSpan To)
{
    /// <summary>The name of the ticket that the alert delivers, or else of the alert.</summary>
    public string Name => Alert == "Ticket" ? GetLabel("ticket") : Alert;

    public string Cluster => ClusterLabel().Match(Labels).Value;

    public string GetLabel(string name) =>
        name switch
        {
            "alertname" => AlertTimeline.Prefix + Alert,
            "severity" => Severity,
            _ => $",{Labels}".Split($",{name}=\"") is [_, var rest] ? rest.Split('"')[0] : "",
        };

    [GeneratedRegex(@"(?<=^|,)cluster=""[^""]*""")]
    private static partial Regex ClusterLabel();
}
