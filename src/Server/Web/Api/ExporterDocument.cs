using Clustermgr.Analysis.Paging;
using Clustermgr.Client;
using Clustermgr.Configuration;
using Clustermgr.Sources.Sidecars;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.Metrics.Telemetry;
using ClustermgrExporter.Polling;

namespace ClustermgrExporter.Web.Api;

/// <summary>How this exporter is set up.</summary>
/// <param name="UrlIsLocal">Whether the URL works only on this machine, or inside Kubernetes.</param>
internal sealed record ExporterDocument(
    string Version,
    double? RulesVersion,
    string? Url,
    bool UrlIsLocal,
    bool Sharded,
    bool HasStorage,
    string? StorageProblem,
    string? StoragePath = null,
    bool ReloadFailed = false,
    SidecarReport? Sidecar = null,
    string? StorageRefusal = null
)
{
    public const string Path = "/api/v1/exporter";

    public static ExporterDocument Create(
        ServerOptions options,
        ExporterTelemetry telemetry,
        ClusterRegistry registry
    ) =>
        new(
            BuildVersion.Current.Version,
            telemetry.RulesVersion,
            telemetry.Url,
            options.ExternalUrl is { } url
                ? url.IsLoopback || MemberUrl.IsInKubernetes(url.Host)
                : Environment.GetEnvironmentVariable("KUBERNETES_SERVICE_HOST") is not null,
            telemetry.Config.Share is not null,
            options.StoragePath is not null,
            telemetry.FindProblems().FirstOrDefault(found => found.Problem == "storage").Reason,
            options.StoragePath is { } storage ? System.IO.Path.GetFullPath(storage) : null,
            !telemetry.Config.LastReloadSuccessful,
            CreateReport(registry, telemetry.Alerting),
            options.StorageRefusal
        );

    /// <summary>Returns null unless this exporter is a sidecar.</summary>
    public static SidecarReport? CreateReport(ClusterRegistry registry, AlertingTelemetry alerting)
    {
        if (registry.Sidecar is not { Cluster.OwnMember: { } own, Publication.Analysis: var analysis } poller)
        {
            return null;
        }
        var snapshot = analysis.Snapshot;
        var member = snapshot.Members.First(polled => polled.Name == own.Name);
        // The report has no votes of 1, so a 0 for all subjects would also end those that are open here.
        var clear = analysis.Paging.Clear.Except(analysis.Paging.Open.Select(page => new PageKey(page.Key.Kind)));
        return new(
            snapshot.Cluster,
            own.Url.Port,
            [.. clear.Select(key => key.ToLabels())],
            alerting.Sending,
            [.. snapshot.Sidecars.Select(peer => new PeerSummary(peer.Member, peer.IsDown, peer.Problem))],
            JsonText.FormatTime(snapshot.WallClockAt),
            [.. analysis.Sidecar.Access],
            member.Up ? $"{member.NodeId}" : null,
            alerting.DeliveryFailure,
            poller.Cluster.NameClashFix,
            alerting.SteadySeconds
        );
    }
}
