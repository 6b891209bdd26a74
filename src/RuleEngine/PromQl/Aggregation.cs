namespace ClustermgrExporter.RuleEngine.PromQl;

/// <summary>A PromQL aggregation, such as <c>max by (cluster) (…)</c>.</summary>
internal sealed class Aggregation(string operation, Grouping by, Expression operand, Expression? k, string label)
    : Expression
{
    public static readonly string[] Operations =
    [
        "sum",
        "min",
        "max",
        "avg",
        "count",
        "topk",
        "bottomk",
        "count_values",
    ];

    public override bool Keeps(ImmutableArray<string> labels) => operand.Keeps(labels) && labels.Any(by.Keeps);

    public override IEnumerable<Expression> Parts => k is null ? [operand] : [operand, k];

    public override List<Element> EvaluateVector(Instant at)
    {
        var elements = operand.EvaluateVector(at);
        if (elements.Count == 0)
        {
            return elements;
        }
        if (operation == "count_values")
        {
            return CountValues(elements);
        }
        if (k is null)
        {
            return Reduce(elements);
        }
        var groups = elements.GroupBy(element => element.Labels.Project(by));
        var count = (int)k.EvaluateScalar(at);
        return operation == "topk"
            ? [.. groups.SelectMany(group => group.OrderByDescending(element => element.Value).Take(count))]
            : [.. groups.SelectMany(group => group.OrderBy(element => element.Value).Take(count))];
    }

    private List<Element> Reduce(List<Element> elements)
    {
        if (elements is [var only])
        {
            return [new(only.Labels.Project(by), operation == "count" ? 1 : only.Value)];
        }
        var groups = new Dictionary<LabelSet, (double Value, int Count)>(elements.Count);
        foreach (var (labels, value) in elements)
        {
            ref var group = ref System.Runtime.InteropServices.CollectionsMarshal.GetValueRefOrAddDefault(
                groups,
                labels.Project(by),
                out var exists
            );
            group = (exists ? Combine(group.Value, value) : value, group.Count + 1);
        }
        var result = new List<Element>(groups.Count);
        foreach (var (labels, (value, count)) in groups)
        {
            result.Add(
                new(
                    labels,
                    operation switch
                    {
                        "count" => count,
                        "avg" => value / count,
                        _ => value,
                    }
                )
            );
        }
        return result;
    }

    private double Combine(double first, double second) =>
        operation switch
        {
            "min" => double.MinNumber(first, second),
            "max" => double.MaxNumber(first, second),
            _ => first + second,
        };

    private List<Element> CountValues(List<Element> elements) =>
        [
            .. elements
                .GroupBy(element =>
                    element.Labels.Project(by).With(label, element.Value.ToString("R", CultureInfo.InvariantCulture))
                )
                .Select(group => new Element(group.Key, group.Count())),
        ];
}
