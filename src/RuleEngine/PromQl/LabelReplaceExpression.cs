namespace ClustermgrExporter.RuleEngine.PromQl;

/// <param name="replace">Maps the source label's value to the new value, or to null for no change.</param>
internal sealed class LabelReplaceExpression(
    Expression operand,
    string destination,
    string source,
    Func<string, string?> replace
) : Expression
{
    public override bool Keeps(ImmutableArray<string> labels) =>
        (destination != labels[0] || labels.Contains(source)) && operand.Keeps(labels);

    public override IEnumerable<Expression> Parts => [operand];

    public override List<Element> EvaluateVector(Instant at) =>
        operand.EvaluateVector(at) is [_, ..] elements
            ? elements.ConvertAll(element =>
                replace(element.Labels[source]) is { } value
                    ? element with
                    {
                        Labels = element.Labels.With(destination, value),
                    }
                    : element
            )
            : Nothing;
}
