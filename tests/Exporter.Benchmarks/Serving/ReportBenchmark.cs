using Clustermgr.Analysis.Incidents;
using ClustermgrExporter.Benchmarks.Micro;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.History;
using ClustermgrExporter.Status.Verdicts;
using ClustermgrExporter.Web.Reports;

namespace ClustermgrExporter.Benchmarks.Serving;

/// <summary>Measures the report on 1,000 clusters, each with 20 incidents and 20 changes.</summary>
internal static class ReportBenchmark
{
    private const double MaxSeconds = 2;

    public static bool Run()
    {
        var time = TimeProvider.System;
        var now = time.GetUtcNow();
        var (archive, log) = (new IncidentArchive(time), new History.EventLog(time));
        List<ClusterStatus> clusters =
        [
            .. Enumerable.Range(1, 1000).Select(number => PolledCluster.Poll(number).Status),
        ];
        var past = (
            from status in clusters
            from hour in Enumerable.Range(1, 20)
            select (status.Snapshot.Cluster, Id: $"{hour}", At: now.AddHours(-hour))
        ).ToList();
        archive.Add(
            past.Select(one => new ArchivedIncident(
                new(
                    one.Id,
                    one.Cluster,
                    new($"cause_{one.Id}"),
                    "No client can write",
                    Impact.AllClients,
                    one.At,
                    one.At,
                    false,
                    [],
                    [],
                    [new(one.At.AddMinutes(-5), one.At)],
                    [],
                    [],
                    [],
                    [],
                    0
                ),
                []
            ))
        );
        past.ForEach(one =>
            log.Add(one.Cluster, new(EventType.Restart, one.Id, false, UiMessages.HasRestarted("proxy")), one.At)
        );

        var began = time.GetTimestamp();
        var text = ReportText.ToMarkdown(
            FleetReport.Create(clusters, archive, log, now, FleetReport.DefaultSpan),
            Language.English
        );
        var seconds = time.GetElapsedTime(began).TotalSeconds;

        Report.Line($"the first report on 1,000 clusters, of {text.Length / 1024} KiB: {seconds:0.00} s");
        return seconds < MaxSeconds;
    }
}
