namespace Clustermgr.Configuration;

/// <summary>The block rules of the configuration: the changes to the built-in rules.</summary>
public sealed record RuleSettings(ImmutableArray<RuleChange> Changes)
{
    public static readonly RuleSettings Default = new([]);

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
