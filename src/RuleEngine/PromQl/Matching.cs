namespace ClustermgrExporter.RuleEngine.PromQl;

internal sealed record Matching(Grouping By, bool IsGroupLeft)
{
    public static readonly Matching AllLabels = new(new Grouping([], keeps: false), false);
}
