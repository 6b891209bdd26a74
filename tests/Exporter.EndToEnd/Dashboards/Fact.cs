namespace ClustermgrExporter.EndToEnd.Dashboards;

/// <summary>The expected result of one query of a dashboard panel for one cluster.</summary>
/// <param name="Panel">The title of the panel.</param>
/// <param name="Cluster">On the Cluster dashboard, the selected cluster. On other dashboards, the `cluster` label of
/// the series, or "" if the series has no such label.</param>
/// <param name="Labels">Labels that identify exactly one series; its other labels may have any value.</param>
/// <param name="Most">The maximum value, or NaN if the series must be absent.</param>
internal sealed record Fact(
    string Panel,
    string Cluster,
    string RefId,
    ImmutableArray<(string Name, string Value)> Labels,
    double Least,
    double Most
)
{
    public bool Absent => double.IsNaN(Most);

    public override string ToString() =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{Panel}, query {RefId}, {Cluster} "
                + $"{string.Join(',', Labels.Select(label => $"{label.Name}={label.Value}"))}: "
                + $"{(Absent ? "nothing" : Least == Most ? $"{Least}" : $"{Least} to {Most}")}"
        );
}
