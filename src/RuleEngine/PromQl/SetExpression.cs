namespace ClustermgrExporter.RuleEngine.PromQl;

/// <summary>The PromQL set operators: and, or, unless.</summary>
internal sealed class SetExpression(string operation, Expression left, Expression right, Grouping by) : Expression
{
    public override bool Keeps(ImmutableArray<string> labels) => base.Keeps(labels) && labels.Any(by.Keeps);

    public override IEnumerable<Expression> Parts => [left, right];

    public override List<Element> EvaluateVector(Instant at)
    {
        var kept = left.EvaluateVector(at);
        if (kept.Count == 0 && operation != "or")
        {
            return kept;
        }
        var others = right.EvaluateVector(at);
        if (kept.Count == 0 || others.Count == 0)
        {
            return kept.Count == 0 || operation == "and" ? others : kept;
        }
        return operation == "or"
            ? [.. kept, .. Select(others, kept, mustMatch: false)]
            : Select(kept, others, mustMatch: operation == "and");
    }

    /// <summary>Returns the elements that have a match in <paramref name="others"/>, or those that have none.</summary>
    private List<Element> Select(List<Element> elements, List<Element> others, bool mustMatch)
    {
        if (others is [var only])
        {
            var key = only.Labels.Project(by);
            return elements.FindAll(element => (element.Labels.Project(by) == key) == mustMatch);
        }
        var keys = others.Select(element => element.Labels.Project(by)).ToHashSet();
        return elements.FindAll(element => keys.Contains(element.Labels.Project(by)) == mustMatch);
    }
}
