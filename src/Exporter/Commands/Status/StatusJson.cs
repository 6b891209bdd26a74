using System.Text.Json.Serialization;

namespace ClustermgrExporter.Commands.Status;

internal static class StatusJson
{
    /// <summary>The schema version. Incremented when a field is removed or changes its meaning, not when one is
    /// added.</summary>
    public const int Version = 1;

    public static string Format(IReadOnlyCollection<IClusterReport> clusters, ExitRule exit, bool indented)
    {
        var document = new StatusJsonDocument(
            Version,
            JsonText.FormatTime(clusters.Max(report => (DateTimeOffset?)report.At)),
            exit.GetCode(clusters),
            [.. clusters.Select(report => report.CreateJson(exit))]
        );
        return CommandJson.Format(document, indented);
    }
}

/// <param name="At">The timestamp of the newest cluster report.</param>
internal sealed record StatusJsonDocument(int Version, string? At, int ExitCode, ImmutableArray<object> Clusters);

/// <summary>One cluster in the format of the HTTP API, without its history.</summary>
internal sealed class StatusCluster : ClusterDetail
{
    private readonly bool _isPaging;

    public StatusCluster(StatusReport report, ExitRule exit)
        : base(WithoutFiringTimes(report.Page), report.Alerts?.Runbooks ?? "clustermgr-exporter runbook ")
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
    private static ClusterPage WithoutFiringTimes(ClusterPage page) =>
        page.Evaluated is { } alerts
            ? page with
            {
                Evaluated = alerts with { Alerts = [.. alerts.Alerts.Select(alert => alert with { FiresAt = null })] },
            }
            : page;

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

/// <summary>The impact of removing the hosts, disks, racks or IDCs that --without-* names.</summary>
internal sealed class WithoutDocument(RemovalImpact impact)
{
    public bool Harms => impact.IsHarmful;
    public IEnumerable<CodeModeImpact> Modes => impact.Modes;
    public IEnumerable<WorstVolumeDocument> Worst => impact.Worst.Select(WorstVolumeDocument.Create);
}
