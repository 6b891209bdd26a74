using System.Text.Json.Serialization;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.History;
using ClustermgrExporter.Status.Verdicts;
using ClustermgrExporter.Web.Html;

namespace ClustermgrExporter.Web.Reports;

/// <summary>The report on a period, built from what the exporter holds.</summary>
/// <param name="Clusters">The worst first.</param>
internal sealed record FleetReport([property: JsonIgnore] TimeRange Period, IReadOnlyList<ClusterReport> Clusters)
{
    public static readonly TimeSpan DefaultSpan = TimeSpan.FromDays(7);

    public string From => JsonText.FormatTime(Period.From);

    public string To => JsonText.FormatTime(Period.To);

    public ClusterShare? Share { get; init; }

    public static FleetReport Create(
        IEnumerable<ClusterStatus> clusters,
        IncidentArchive archive,
        EventLog log,
        DateTimeOffset now,
        TimeSpan span
    )
    {
        var period = TimeRange.Last(span, now);
        var (incidents, full) = (archive.List().ToLookup(incident => incident.Cluster), archive.FindFull());
        return new(
            period,
            [
                .. from status in clusters
                let name = status.Snapshot.Cluster
                let past = new PeriodReport(name, period, incidents[name], full(name), log)
                orderby status.Urgency descending, past.Causes.Sum(cause =>
                    cause.MeasuredMinutes + cause.EstimatedMinutes
                ) descending, past.Causes.Sum(cause => cause.Incidents) descending
                select new ClusterReport(name, Describe(status), new(status), past, new(status)),
            ]
        );
    }

    private static Message Describe(ClusterStatus status) =>
        status.Incidents is [var worst, ..] && VerdictText.IsPast(status, worst)
            ? VerdictText.GetHeadline(status, worst)
            : status.VerdictMessage;
}

internal sealed record ClusterReport(
    string Cluster,
    [property: JsonIgnore] Message Words,
    CurrentReport Now,
    PeriodReport Period,
    CapacityReport Capacity
)
{
    public string Verdict => $"{Words}";
}
