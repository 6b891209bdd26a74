namespace ClustermgrExporter.Alerting.PromQl;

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

    public override bool KeepsCluster => operand.KeepsCluster && by.Keeps("cluster");

    public override IEnumerable<Expression> Parts => k is null ? [operand] : [operand, k];

    public override List<Element> EvaluateVector(Instant at)
    {
        var elements = operand.EvaluateVector(at);
        if (operation == "count_values")
        {
            return CountValues(elements);
        }
        var groups = elements.GroupBy(element => element.Labels.Project(by));
        if (k is null)
        {
            return [.. groups.Select(group => new Element(group.Key, Reduce(group.Select(element => element.Value))))];
        }
        var count = (int)k.EvaluateScalar(at);
        return operation == "topk"
            ? [.. groups.SelectMany(group => group.OrderByDescending(element => element.Value).Take(count))]
            : [.. groups.SelectMany(group => group.OrderBy(element => element.Value).Take(count))];
    }

    private double Reduce(IEnumerable<double> values) =>
        operation switch
        {
            "min" => values.Aggregate(double.MinNumber),
            "max" => values.Aggregate(double.MaxNumber),
            "count" => values.Count(),
            "avg" => values.Aggregate(Add) / values.Count(),
            _ => values.Aggregate(Add),
        };

    private static double Add(double sum, double value) => sum + value;

    private List<Element> CountValues(List<Element> elements) =>
        [
            .. elements
                .GroupBy(element =>
                    element.Labels.Project(by).With(label, element.Value.ToString("R", CultureInfo.InvariantCulture))
                )
                .Select(group => new Element(group.Key, group.Count())),
        ];
}
