namespace ClustermgrExporter.Alerting.PromQl;

/// <summary>A PromQL expression, with the semantics of Prometheus 3. Only the subset that the built-in rules need is
/// supported; the parser rejects everything else.</summary>
internal abstract class Expression
{
    /// <summary>Most results are empty. No caller changes a result, so they share one list.</summary>
    protected static readonly List<Element> Nothing = [];

    public virtual bool IsScalar => false;

    /// <summary>Whether every result element has a cluster label and depends only on that cluster's series. Such an
    /// expression can be evaluated separately for each cluster.</summary>
    public virtual bool KeepsCluster =>
        Parts.Any(part => !part.IsScalar) && Parts.All(part => part.IsScalar || part.KeepsCluster);

    public virtual IEnumerable<Expression> Parts => [];

    public virtual double EvaluateScalar(Instant at) => throw new InvalidOperationException("a vector is not a number");

    public virtual List<Element> EvaluateVector(Instant at) =>
        throw new InvalidOperationException("a number is not a vector");

    public IEnumerable<Expression> All() => Parts.SelectMany(part => part.All()).Prepend(this);

    /// <summary>The labels that name a cluster. The compact rules copy the first to the second.</summary>
    protected static ImmutableArray<string> ClusterLabels { get; } = ["cluster", "cubefs_cluster"];
}
