namespace Clustermgr.Configuration;

/// <summary>The block rules of the configuration: the changes to the built-in rules.</summary>
public sealed record RuleSettings(ImmutableArray<RuleChange> Changes)
{
    public static readonly RuleSettings Default = new([]);

    /// <summary>The threshold of ClientsSlow, which the analysis applies; null for its default.</summary>
    public double? SlowWriteSeconds =>
        double.TryParse(
            Changes
                .LastOrDefault(change => change is { Alert: "ClientsSlow" or "ClustermgrClientsSlow", Key: "seconds" })
                ?.Value,
            CultureInfo.InvariantCulture,
            out var seconds
        )
            ? seconds
            : null;

    public bool Equals(RuleSettings? other) => other is not null && Changes.SequenceEqual(other.Changes);

    public override int GetHashCode() => Changes.Length;
}

/// <param name="Origin">The key or the flag that asks for the change, for messages.</param>
/// <param name="Key">Null to drop the alert.</param>
public sealed record RuleChange(string Origin, string Alert, string? Key = null, string Value = "")
{
    /// <summary>The line in the configuration file; 0 for a flag.</summary>
    public int Line { get; init; }
}
