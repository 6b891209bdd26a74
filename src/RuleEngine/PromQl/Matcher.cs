namespace ClustermgrExporter.RuleEngine.PromQl;

/// <param name="Matches">Tests a label value. An absent label is passed as an empty string.</param>
/// <param name="Value">The value of an equality matcher (=); null for other operators.</param>
internal sealed record Matcher(string Label, Func<string, bool> Matches, string? Value);
