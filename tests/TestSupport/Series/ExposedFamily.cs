namespace ClustermgrExporter.Tests.Support;

/// <param name="Name">The name in the HELP and TYPE lines. In OpenMetrics it lacks suffixes such as _total.</param>
/// <param name="Unit">The value of the UNIT line, or "" if there is none.</param>
internal sealed record ExposedFamily(
    string Name,
    string Type,
    string Help,
    string Unit,
    IReadOnlyList<ExposedSample> Samples
);
