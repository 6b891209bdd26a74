namespace ClustermgrExporter.RuleEngine.PromQl;

/// <summary>Applies a function such as abs() to a scalar or to each element of a vector.</summary>
internal sealed class MapExpression(Expression operand, Func<double, double> map) : Expression
{
    public override bool IsScalar => operand.IsScalar;

    public override IEnumerable<Expression> Parts => [operand];

    public override double EvaluateScalar(Instant at) => map(operand.EvaluateScalar(at));

    public override List<Element> EvaluateVector(Instant at) =>
        [.. operand.EvaluateVector(at).Select(element => element with { Value = map(element.Value) })];
}
