using Clustermgr.Client;
using Clustermgr.Configuration;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Telemetry;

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
    bool ReloadFailed = false
)
{
    public const string Path = "/api/v1/exporter";

    public static ExporterDocument Create(ServerOptions options, ExporterTelemetry telemetry) =>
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
            !telemetry.Config.LastReloadSuccessful
        );
}
