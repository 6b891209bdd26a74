namespace ClustermgrExporter.Polling;

/// <param name="Alerts">Pages before tickets, each in rule order, which puts causes before consequences.</param>
/// <param name="Failure">Why a rule could not be evaluated; empty if all rules were evaluated.</param>
internal sealed record AlertList(ImmutableArray<Alert> Alerts, string Failure)
{
    public static readonly AlertList None = new([], "");

    /// <summary>Whether the result comes from a single poll, so it is unknown how long alerts have been
    /// pending.</summary>
    public bool IsOneOffCheck { get; init; }

    public bool AreRulesBuiltIn { get; init; }
}
