namespace ClustermgrExporter.RuleEngine.PromQl;

/// <summary>A PromQL expression, with the semantics of Prometheus 3. Only the subset that the built-in rules need is
/// supported; the parser rejects everything else.</summary>
internal closed class Expression
{
    /// <summary>Most results are empty. No caller changes a result, so they share one list.</summary>
    protected static readonly List<Element> Nothing = [];

    public virtual bool IsScalar => false;

    /// <summary>Whether each result depends only on series with the same value of a label, and keeps that value. Such
    /// an expression can be evaluated separately for each value.</summary>
    /// <param name="labels">The label, followed by the labels that may hold a copy of it.</param>
    public virtual bool Keeps(ImmutableArray<string> labels) =>
        Parts.Any(part => !part.IsScalar) && Parts.All(part => part.IsScalar || part.Keeps(labels));

    public virtual IEnumerable<Expression> Parts => [];

    public virtual double EvaluateScalar(Instant at) => throw new InvalidOperationException("a vector is not a number");

    public virtual List<Element> EvaluateVector(Instant at) =>
        throw new InvalidOperationException("a number is not a vector");

    public IEnumerable<Expression> All() => Parts.SelectMany(part => part.All()).Prepend(this);
}
