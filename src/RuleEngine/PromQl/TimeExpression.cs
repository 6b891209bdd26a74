namespace ClustermgrExporter.RuleEngine.PromQl;

internal sealed class TimeExpression : Expression
{
    public override bool IsScalar => true;

    public override double EvaluateScalar(Instant at) => at.UnixSeconds;
}
