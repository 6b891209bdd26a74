namespace ClustermgrExporter.RuleEngine.PromQl;

internal sealed class NumberExpression(double value) : Expression
{
    public double Value => value;

    public override bool IsScalar => true;

    public override double EvaluateScalar(Instant at) => value;
}
