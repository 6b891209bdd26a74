namespace ClustermgrExporter.RuleEngine.PromQl;

/// <summary>The time and the data for one evaluation of PromQL expressions.</summary>
/// <param name="Sample">The index of the evaluation time in <see cref="SampleTimes"/>.</param>
/// <param name="UnixSeconds">The wall-clock time that the PromQL function time() returns.</param>
internal sealed record Instant(SeriesStore Store, int Sample, double UnixSeconds)
{
    public double MonotonicSeconds => Store.Times[Sample];
}
