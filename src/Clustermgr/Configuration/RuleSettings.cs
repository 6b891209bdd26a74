namespace Clustermgr.Configuration;

/// <summary>The block rules of the configuration: the changes to the built-in rules.</summary>
public sealed record RuleSettings(ImmutableArray<RuleChange> Changes)
{
    public static readonly RuleSettings Default = new([]);

    /// <summary>Returns the last number that is set for a key of an alert; null if there is none.</summary>
    /// <param name="alert">The alert's name without its prefix, which a site may also write.</param>
    public double? FindNumber(string alert, string key) =>
        double.TryParse(
            Changes
                .LastOrDefault(change =>
                    change.Key == key && (change.Alert == alert || change.Alert == $"Clustermgr{alert}")
                )
                ?.Value,
            CultureInfo.InvariantCulture,
            out var number
        )
            ? number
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
