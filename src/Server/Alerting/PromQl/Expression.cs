namespace ClustermgrExporter.Alerting.PromQl;

/// <summary>One element of an instant vector. The metric name is dropped, because no rule reads it.</summary>
internal readonly record struct Element(LabelSet Labels, double Value);

/// <summary>An expression cannot be evaluated, for example because two series match where one is required.</summary>
internal sealed class EvaluationException(string message) : Exception(message);

/// <summary>The time and the data for one evaluation of PromQL expressions.</summary>
/// <param name="Sample">The index of the evaluation time in <see cref="SampleTimes"/>.</param>
/// <param name="UnixSeconds">The wall-clock time that the PromQL function time() returns.</param>
internal sealed record Instant(SeriesStore Store, int Sample, double UnixSeconds)
{
    public double MonotonicSeconds => Store.Times[Sample];
}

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
}

internal sealed class NumberExpression(double value) : Expression
{
    public double Value => value;

    public override bool IsScalar => true;

    public override double EvaluateScalar(Instant at) => value;
}

internal sealed class TimeExpression : Expression
{
    public override bool IsScalar => true;

    public override double EvaluateScalar(Instant at) => at.UnixSeconds;
}

internal sealed class VectorExpression(Expression number) : Expression
{
    public override IEnumerable<Expression> Parts => [number];

    public override List<Element> EvaluateVector(Instant at) => [new(at.Store.Labels.Empty, number.EvaluateScalar(at))];
}

/// <param name="Matches">Tests a label value. An absent label is passed as an empty string.</param>
/// <param name="Value">The value of an equality matcher (=); null for other operators.</param>
internal sealed record Matcher(string Label, Func<string, bool> Matches, string? Value);

/// <summary>A PromQL instant selector, such as <c>metric{label="value"} offset 1h</c>.</summary>
internal sealed class Selector(string metric, ImmutableArray<Matcher> matchers, double offset) : Expression
{
    /// <summary>The lookback of an instant selector, as in Prometheus.</summary>
    private const double StalenessSeconds = 300;

    public string Metric => metric;

    public override bool KeepsCluster => true;

    public ImmutableArray<Matcher> Matchers => matchers;

    public double OffsetSeconds => offset;

    public Selector WithOffset(double seconds) => new(metric, matchers, seconds);

    public bool Matches(LabelSet labels)
    {
        foreach (var matcher in matchers)
        {
            if (!matcher.Matches(labels[matcher.Label]))
            {
                return false;
            }
        }
        return true;
    }

    public override List<Element> EvaluateVector(Instant at)
    {
        var sample = offset == 0 ? at.Sample : at.Store.Times.At(at.MonotonicSeconds - offset);
        List<Element>? found = null;
        if (sample < 0 || at.Store.Times[sample] <= at.MonotonicSeconds - offset - StalenessSeconds)
        {
            return Nothing; // no sample within the lookback
        }
        var newest = metric == RuleEvaluator.Alerts ? (int?)null : at.Store.GetNewest(metric, sample);
        foreach (var series in at.Store.Find(metric))
        {
            if (
                Matches(series.Labels)
                && series.At(newest ?? at.Store.GetNewest(series.Labels["alertname"], sample)) is { } value
            )
            {
                (found ??= []).Add(new(series.Labels, value));
            }
        }
        return found ?? Nothing;
    }
}

/// <summary>Applies a function such as abs() to a scalar or to each element of a vector.</summary>
internal sealed class MapExpression(Expression operand, Func<double, double> map) : Expression
{
    public override bool IsScalar => operand.IsScalar;

    public override IEnumerable<Expression> Parts => [operand];

    public override double EvaluateScalar(Instant at) => map(operand.EvaluateScalar(at));

    public override List<Element> EvaluateVector(Instant at) =>
        [.. operand.EvaluateVector(at).Select(element => element with { Value = map(element.Value) })];
}

/// <summary>PromQL's absent(): for an empty vector, returns 1 with the labels of the equality matchers.</summary>
internal sealed class AbsentExpression(Expression operand) : Expression
{
    public override IEnumerable<Expression> Parts => [operand];

    public override bool KeepsCluster => false;

    public override List<Element> EvaluateVector(Instant at) =>
        operand.EvaluateVector(at).Count > 0
            ? []
            :
            [
                new(
                    ((operand as Selector)?.Matchers ?? [])
                        .Where(matcher => matcher.Value is not null)
                        .Aggregate(
                            at.Store.Labels.Empty,
                            static (labels, matcher) => labels.With(matcher.Label, matcher.Value!)
                        ),
                    1
                ),
            ];
}

/// <param name="replace">Maps the source label's value to the new value, or to null for no change.</param>
internal sealed class LabelReplaceExpression(
    Expression operand,
    string destination,
    string source,
    Func<string, string?> replace
) : Expression
{
    public override bool KeepsCluster => destination != "cluster" && operand.KeepsCluster;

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
