using Clustermgr.Analysis.Volumes;

namespace ClustermgrExporter.Commands.Status;

/// <param name="Colour">Null to use color only on a terminal.</param>
/// <param name="Watch">The interval of --watch; null to poll once.</param>
/// <param name="Exporter">The exporter to query for pending and firing alerts, if any.</param>
/// <param name="Wide">True to show all columns, and full details even for several clusters.</param>
internal sealed record StatusOptions(
    bool Json,
    bool? Colour,
    ExitRule Exit,
    TimeSpan? Watch,
    ExporterAddress? Exporter = null,
    bool Wide = false,
    bool Volumes = false
)
{
    /// <summary>Whether volumes must be read. That requires polling the members directly instead of querying an
    /// exporter.</summary>
    public bool Scans => Volumes || !SimulatedRemoval.IsEmpty;

    /// <summary>Whether all volumes are scanned. JSON output of --without-* needs this, because scripts read
    /// volumeScan.</summary>
    public bool ScansAll => Volumes || (Json && Scans);

    public bool Verbose { get; init; }

    public Removal SimulatedRemoval { get; init; } = Removal.Nothing;
}
