namespace ClustermgrExporter.Tests.Support;

/// <param name="Labels">The labels in their original order, with unescaped values.</param>
/// <param name="Text">The sample value exactly as it was written.</param>
internal sealed record ExposedSample(string Name, IReadOnlyList<(string Name, string Value)> Labels, string Text)
{
    public IEnumerable<string> Pairs => Labels.Select(label => $"{label.Name}={label.Value}");

    public double Value => double.Parse(Text, System.Globalization.CultureInfo.InvariantCulture);

    public string Label(string name) => Labels.Single(label => label.Name == name).Value;
}
