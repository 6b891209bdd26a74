namespace ClustermgrExporter.Tests.Support;

/// <summary>A parsed /metrics response.</summary>
internal sealed record ScrapedPage(IReadOnlyList<ExposedFamily> Families)
{
    public IEnumerable<ExposedSample> Samples => Families.SelectMany(family => family.Samples);

    /// <summary>Returns the only sample with this name and these labels, given as "cluster=c", "member=a".</summary>
    public ExposedSample One(string name, params string[] labels) => All(name, labels).Single();

    public IEnumerable<ExposedSample> All(string name, params string[] labels) =>
        Samples.Where(sample => sample.Name == name && labels.All(label => sample.Pairs.Contains(label)));
}

/// <param name="Name">The name in the HELP and TYPE lines. In OpenMetrics it lacks suffixes such as _total.</param>
/// <param name="Unit">The value of the UNIT line, or "" if there is none.</param>
internal sealed record ExposedFamily(
    string Name,
    string Type,
    string Help,
    string Unit,
    IReadOnlyList<ExposedSample> Samples
);

/// <param name="Labels">The labels in their original order, with unescaped values.</param>
/// <param name="Text">The sample value exactly as it was written.</param>
internal sealed record ExposedSample(string Name, IReadOnlyList<(string Name, string Value)> Labels, string Text)
{
    public IEnumerable<string> Pairs => Labels.Select(label => $"{label.Name}={label.Value}");

    public double Value => double.Parse(Text, System.Globalization.CultureInfo.InvariantCulture);

    public string Label(string name) => Labels.Single(label => label.Name == name).Value;
}
