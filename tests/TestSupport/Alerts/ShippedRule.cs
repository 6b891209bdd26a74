namespace ClustermgrExporter.Tests.Support;

/// <summary>One recording or alerting rule from the shipped rules file.</summary>
/// <param name="Name">The rule's name; for alerts, without the "Clustermgr" prefix.</param>
/// <param name="Text">The rule's complete YAML text.</param>
internal sealed partial record ShippedRule(string Name, bool IsAlert, string Text)
{
    /// <summary>How long the expression must hold before the alert fires.</summary>
    public TimeSpan For => Time(Wait().Match(Text));

    /// <summary>How long the alert keeps firing after the expression no longer holds.</summary>
    public TimeSpan KeepFiringFor => Time(Keep().Match(Text));

    /// <summary>True if this rule's text refers to the other rule. A rule can refer to itself.</summary>
    public bool Reads(ShippedRule other) =>
        Text.Contains(
            other.IsAlert ? $"ALERTS{{alertname=\"{AlertTimeline.Prefix}{other.Name}\"" : other.Name,
            StringComparison.Ordinal
        );

    private static TimeSpan Time(Match match) =>
        !match.Success
            ? TimeSpan.Zero
            : TimeSpan.FromSeconds(
                int.Parse(match.Groups[1].Value, CultureInfo.InvariantCulture)
                    * (
                        match.Groups[2].Value switch
                        {
                            "h" => 3600,
                            "m" => 60,
                            _ => 1,
                        }
                    )
            );

    [GeneratedRegex("^    for: ([0-9]+)([hms])$", RegexOptions.Multiline)]
    private static partial Regex Wait();

    [GeneratedRegex("^    keep_firing_for: ([0-9]+)([hms])$", RegexOptions.Multiline)]
    private static partial Regex Keep();
}
