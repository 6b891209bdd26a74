using System.Collections.Concurrent;
using Clustermgr.Admin;
using Clustermgr.Analysis.Volumes;
using Clustermgr.Collection;
using Clustermgr.Configuration;
using Clustermgr.Sources.Disks;
using ClustermgrExporter.Alerting.Evaluation;
using ClustermgrExporter.Alerting.Rules;
using ClustermgrExporter.Logging;

namespace ClustermgrExporter.Commands.Status;

/// <param name="transport">Creates the connections to a cluster, which are closed after its poll.</param>
/// <param name="log">Receives internal errors and the request log.</param>
internal sealed class StatusPoll(
    ExporterConfig config,
    Func<ClusterConfig, HttpMessageHandler> transport,
    TimeProvider time,
    ILogger log
)
{
    // Polling 1000 clusters at once would exceed the file descriptor limit, and they would be reported as down.
    private const int MaxConcurrentClusters = 32;

    private readonly AlertRules _rules = BuiltInRules.Load(config);
    private readonly CollectorFactory _collectors = new(time, RequestLog.CreateObserver(log));
    private readonly ConcurrentDictionary<string, ImmutableDictionary<ulong, DiskProgress>> _progress = new(
        StringComparer.Ordinal
    );

    /// <summary>A running exporter that can supply a sidecar's peers while there is no leader to list them.</summary>
    public ExporterQuery? Exporter { get; init; }

    public bool Volumes { get; init; }

    /// <summary>Whether a stalled disk is watched until it works or counts as hung, which takes up to 30 s.</summary>
    public bool NeedsProof { get; init; }

    public Removal SimulatedRemoval { get; init; } = Removal.Nothing;

    public Action<string>? Progress { get; init; }

    /// <exception cref="InvalidDataException">A certificate cannot be read.</exception>
    public async Task<IReadOnlyDictionary<string, StatusReport>> PollAsync(
        Func<ClusterConfig, bool> chosen,
        CancellationToken ct
    )
    {
        var reports = new ConcurrentDictionary<string, StatusReport>(StringComparer.Ordinal);
        var left = new ConcurrentQueue<ClusterConfig>(config.Clusters.Where(chosen));
        await Task.WhenAll(Enumerable.Range(0, MaxConcurrentClusters).Select(_ => PollNextAsync()));
        return reports;

        async Task PollNextAsync()
        {
            while (left.TryDequeue(out var cluster))
            {
                reports[cluster.Name] = await PollAsync(cluster, ct);
            }
        }
    }

    private async Task<StatusReport> PollAsync(ClusterConfig cluster, CancellationToken ct)
    {
        using var view = new ClusterView(cluster, config, transport(cluster), _collectors, time, _ => { })
        {
            AssumesPeersDown = false,
            QueryExporterAsync = async (target, stop) =>
                Exporter is null ? null : await Exporter.AskAsync(target, stop),
        };
        var check = new ClusterCheck(this, view, config, time, log);
        var report = await check.RunAsync(_progress.GetValueOrDefault(cluster.Name, []), ct);
        _progress[cluster.Name] = report.Analysis.Snapshot.Disks.Progress;
        return report with
        {
            Status = report.Status with { Evaluated = OneOffCheck.Evaluate(_rules, report.Analysis) },
        };
    }
}
