namespace ClustermgrExporter.RuleEngine.PromQl;

internal sealed class VectorExpression(Expression number) : Expression
{
    public override IEnumerable<Expression> Parts => [number];

    public override List<Element> EvaluateVector(Instant at) => [new(at.Store.Labels.Empty, number.EvaluateScalar(at))];
}
