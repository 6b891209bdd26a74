using System.Text.Json.Serialization;
using ClustermgrExporter.Status.Documents;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Commands.Status;

/// <summary>One cluster in the format of the HTTP API, without its history.</summary>
internal sealed class StatusCluster : ClusterDetail
{
    private readonly bool _isPaging;

    public StatusCluster(StatusReport report, ExitRule exit)
        : base(WithoutFiringTimes(report.Status), report.Alerts?.Runbooks ?? "clustermgr-exporter runbook ")
    {
        _isPaging = report.IsPageFiring is true;
        ExitCode = exit.GetCode(report);
        Notes = [.. report.Notes];
        Without = report.Impact is { } without ? new(without) : null;
        Alerts = report.Alerts is { List: { At: not null } alerts } ? [.. alerts.Of(report.Cluster)] : null;
    }

    protected override VerdictKind Judge() =>
        base.Judge() is var seen && seen == VerdictKind.Healthy && _isPaging ? VerdictKind.Findings : seen;

    /// <summary>Clears the firing times of pending alerts, which a single poll cannot predict.</summary>
    private static ClusterStatus WithoutFiringTimes(ClusterStatus status) =>
        status.Evaluated is { } alerts
            ? status with
            {
                Evaluated = alerts with { Alerts = [.. alerts.Alerts.Select(alert => alert with { FiresAt = null })] },
            }
            : status;

    [JsonPropertyOrder(2)]
    public int ExitCode { get; }

    [JsonPropertyOrder(2)]
    public ImmutableArray<string> Notes { get; }

    /// <summary>The impact of --without-*; null if that was not requested or the volumes could not be read.</summary>
    [JsonPropertyOrder(2)]
    public WithoutDocument? Without { get; }

    /// <summary>The alerts from a running exporter; null if none was queried or the query failed.</summary>
    [JsonPropertyOrder(2)]
    public ImmutableArray<AlertDocument>? Alerts { get; }
}
