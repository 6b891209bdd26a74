namespace ClustermgrExporter.RuleEngine.PromQl;

/// <summary>A PromQL arithmetic or comparison operator.</summary>
/// <param name="returnsBool">The bool modifier: a comparison returns 0 or 1 instead of filtering.</param>
internal sealed class BinaryExpression(
    string operation,
    Expression left,
    Expression right,
    Matching matching,
    bool returnsBool
) : Expression
{
    private readonly bool _compares = operation is "==" or "!=" or ">" or "<" or ">=" or "<=";

    public override bool IsScalar { get; } = left.IsScalar && right.IsScalar;

    public override bool Keeps(ImmutableArray<string> labels) =>
        base.Keeps(labels) && (left.IsScalar || right.IsScalar || labels.Any(matching.By.Keeps));

    public override IEnumerable<Expression> Parts => [left, right];

    public override double EvaluateScalar(Instant at) => Result(left.EvaluateScalar(at), right.EvaluateScalar(at));

    public override List<Element> EvaluateVector(Instant at)
    {
        if (right.IsScalar)
        {
            return ApplyScalar(left.EvaluateVector(at), right.EvaluateScalar(at), isRight: true);
        }
        if (left.IsScalar)
        {
            return ApplyScalar(right.EvaluateVector(at), left.EvaluateScalar(at), isRight: false);
        }
        return left.EvaluateVector(at) is [_, ..] many ? MatchVectors(many, right.EvaluateVector(at)) : Nothing;
    }

    /// <summary>Applies the operator between each element and a scalar. Filtered elements keep their value.</summary>
    /// <param name="isRight">Whether the scalar is the right operand.</param>
    private List<Element> ApplyScalar(List<Element> elements, double number, bool isRight)
    {
        List<Element>? found = null;
        foreach (var element in elements)
        {
            var (first, second) = isRight ? (element.Value, number) : (number, element.Value);
            if (Keeps(first, second))
            {
                (found ??= new(elements.Count)).Add(
                    _compares && !returnsBool ? element : element with { Value = Result(first, second) }
                );
            }
        }
        return found ?? Nothing;
    }

    private List<Element> MatchVectors(List<Element> many, List<Element> partnerElements)
    {
        if (partnerElements.Count == 0)
        {
            return Nothing;
        }
        var partners = new Dictionary<LabelSet, double>(partnerElements.Count);
        foreach (var partner in partnerElements)
        {
            if (!partners.TryAdd(partner.Labels.Project(matching.By), partner.Value))
            {
                throw new EvaluationException($"duplicate series on the right side of the operator: {partner.Labels}");
            }
        }
        var found = new List<Element>();
        var matched = matching.IsGroupLeft ? null : new HashSet<LabelSet>();
        foreach (var element in many)
        {
            var key = element.Labels.Project(matching.By);
            if (!partners.TryGetValue(key, out var second) || !Keeps(element.Value, second))
            {
                continue;
            }
            if (matched?.Add(key) is false)
            {
                throw new EvaluationException($"many-to-one matching needs group_left: {element.Labels}");
            }
            found.Add(
                new(
                    matching.IsGroupLeft ? element.Labels : key,
                    _compares && !returnsBool ? element.Value : Result(element.Value, second)
                )
            );
        }
        return found;
    }

    private bool Keeps(double first, double second) => !_compares || returnsBool || Result(first, second) == 1;

    private double Result(double first, double second) =>
        operation switch
        {
            "+" => first + second,
            "-" => first - second,
            "*" => first * second,
            "/" => first / second,
            "%" => first % second,
            "^" => Math.Pow(first, second),
            "==" => first == second ? 1 : 0,
            "!=" => first != second ? 1 : 0,
            ">" => first > second ? 1 : 0,
            "<" => first < second ? 1 : 0,
            ">=" => first >= second ? 1 : 0,
            _ => first <= second ? 1 : 0,
        };
}
