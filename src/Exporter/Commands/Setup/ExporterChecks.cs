using Clustermgr.Admin;
using Clustermgr.Configuration;
using Clustermgr.Sources;
using Clustermgr.Sources.Sidecars;
using ClustermgrExporter.Commands.Status;
using ClustermgrExporter.Web.Api;

namespace ClustermgrExporter.Commands.Setup;

/// <summary>Checks that the running exporter polls what the configuration names.</summary>
internal static class ExporterChecks
{
    private const string Link = "exporter";

    private const string Reload = "reload or restart it with this configuration, and read its log";

    public static ExporterClient Connect(ExporterAddress exporter, AdminSession session) =>
        new(exporter, TimeSpan.FromSeconds(10), session.CreateExporterTransport?.Invoke());

    public static Check Fail(ExporterException e) =>
        Check.Fail(Link, e.Message, "start this version of the exporter, or name it with --exporter=URL");

    /// <param name="reports">What this command has read from the clusters itself.</param>
    /// <returns>Null if the exporter cannot be read.</returns>
    public static async Task<ExporterDocument?> RunAsync(
        ExporterAddress exporter,
        ExporterConfig config,
        List<StatusReport> reports,
        CheckList checks,
        AdminSession session,
        CancellationToken ct
    )
    {
        using var client = Connect(exporter, session);
        try
        {
            await client.CheckMembersAsync(config.Clusters, ct);
            var status = await client.GetExporterAsync(ct);
            var watched = (await client.GetClustersAsync(withReports: false, ct)).Clusters;
            var difference = status.ReloadFailed
                ? "its last reload failed, so it runs with an older configuration"
                : reports
                    .Select(report => Compare(report.Analysis.Snapshot, watched, status.Sharded))
                    .FirstOrDefault(found => found is not null);
            checks.Add(
                difference is null
                    ? Check.Ok(Link, $"version {status.Version} at {exporter.Url}")
                    : Check.Fail(Link, difference, Reload),
                status.StorageProblem is { } problem
                        ? Check.Fail("storage", problem, "let the exporter write to --storage.path")
                    : status.HasStorage ? Check.Ok("storage", "writable")
                    : Check.Warn(
                        "storage",
                        "none: a restart loses the history, and can miss a failed disk",
                        status.StorageRefusal is { } refusal
                            ? $"{refusal}; otherwise use --storage.path=DIR"
                            : "start the exporter with --storage.path=DIR"
                    )
            );
            checks.Add(status.Sidecar is { } sidecar ? CheckSidecars(sidecar) : []);
            return status;
        }
        catch (ExporterException e)
        {
            checks.Add(Fail(e));
            return null;
        }
    }

    /// <summary>Reports what the running sidecar sees of the others, because only that decides its vote.</summary>
    public static IEnumerable<Check> CheckSidecars(SidecarReport own)
    {
        const string Sidecars = "sidecars";
        if (own.DeliveryFailure is { } failure)
        {
            yield return Check.Fail(Sidecars, $"this sidecar cannot deliver alerts: {failure}", "read its log");
        }
        if (own.NodeId is null)
        {
            yield return Check.Fail(Sidecars, "this sidecar cannot read its member", "read its log");
        }
        if (own.NameClashFix is { } fix)
        {
            yield return Check.Warn(Sidecars, "no vote: two sidecars use the same name for their members", fix);
        }
        else if (own.Peers.Count == 0)
        {
            yield return Check.Skip(Sidecars, "no other member is known, so there is no vote", "try again in a minute");
        }
        foreach (var peer in own.Peers)
        {
            var detail = $"the sidecar of {peer.Member} {peer.Problem ?? "votes"}";
            yield return peer switch
            {
                { Problem: null } => Check.Ok(Sidecars, detail),
                { Down: true } => Check.Fail(
                    Sidecars,
                    detail,
                    "check that it runs and its port is open, and run doctor on its host"
                ),
                _ => Check.Warn(
                    Sidecars,
                    $"no vote: {detail}",
                    "run this version there, on the same port and without a login; or let Prometheus send the alerts"
                ),
            };
        }
    }

    /// <summary>Returns how the exporter sees a cluster differently; null if it does not.</summary>
    private static string? Compare(ClusterSnapshot own, ApiListedCluster[] watched, bool isSharded)
    {
        var up = own.Members.Count(member => member.Up);
        return watched.FirstOrDefault(cluster => cluster.Name == own.Cluster) switch
        {
            null => isSharded ? null : $"it does not watch {own.Cluster}",
            { PolledOnce: false } or { PollsOneMember: true, MembersUp: > 0 } => null,
            { MembersUp: { } reached, MemberNames: { } names } when reached < up =>
                $"it reads only {reached} of {up} members of {own.Cluster}, and polls {Check.List(names)}",
            _ => null,
        };
    }
}
