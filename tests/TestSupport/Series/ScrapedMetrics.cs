namespace ClustermgrExporter.Tests.Support;

/// <summary>A parsed /metrics response.</summary>
internal sealed record ScrapedMetrics(IReadOnlyList<ExposedFamily> Families)
{
    public IEnumerable<ExposedSample> Samples => Families.SelectMany(family => family.Samples);

    /// <summary>Returns the only sample with this name and these labels, given as "cluster=c", "member=a".</summary>
    public ExposedSample One(string name, params string[] labels) => All(name, labels).Single();

    public IEnumerable<ExposedSample> All(string name, params string[] labels) =>
        Samples.Where(sample => sample.Name == name && labels.All(label => sample.Pairs.Contains(label)));
}
