namespace ClustermgrExporter.RuleEngine.PromQl;

/// <summary>PromQL's absent(): for an empty vector, returns 1 with the labels of the equality matchers.</summary>
internal sealed class AbsentExpression(Expression operand) : Expression
{
    public override IEnumerable<Expression> Parts => [operand];

    public override bool Keeps(ImmutableArray<string> labels) => false;

    public override List<Element> EvaluateVector(Instant at) =>
        operand.EvaluateVector(at).Count > 0
            ? []
            :
            [
                new(
                    ((operand as Selector)?.Matchers ?? [])
                        .Where(matcher => matcher.Value is not null)
                        .Aggregate(at.Store.Labels.Empty, static (labels, matcher) =>
                            labels.With(matcher.Label, matcher.Value!)
                        ),
                    1
                ),
            ];
}
