using Clustermgr.Admin;
using Clustermgr.Analysis;
using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Analysis.Members;
using Clustermgr.Client;
using Clustermgr.Configuration;
using Clustermgr.Sources;
using Clustermgr.Sources.Hosts;
using Clustermgr.Sources.Services;
using ClustermgrExporter.Commands.Status;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Logging;

namespace ClustermgrExporter.Commands.Setup;

/// <summary>Checks which processes of a cluster this machine can reach.</summary>
internal static class ClusterChecks
{
    public static async Task<List<StatusReport>> PollAsync(
        ConfigResult loaded,
        AdminSession session,
        CancellationToken ct
    )
    {
        await using var log = LoggingSetup.Create(Serilog.Events.LogEventLevel.Error, LogFormat.Logfmt);
        var config = await ClusterFlags.ResolveAsync(loaded, session, strict: false, ct);
        var reports = await new StatusPoll(config!, session.CreateReadTransport, session.Time, log).PollAsync(
            _ => true,
            ct
        );
        return [.. config!.Clusters.Select(cluster => reports[cluster.Name])];
    }

    public static IEnumerable<Check> Run(StatusReport report)
    {
        var snapshot = report.Analysis.Snapshot;
        Check[] checks = snapshot.AreAllMembersDown
            ? [CheckMembers(report)]
            : [CheckMembers(report), CheckBlobnodes(report.Analysis), CheckAccess(report.Analysis)];
        return checks.Select(check => check with { Detail = $"{snapshot.Cluster}: {check.Detail}" });
    }

    private static Check CheckMembers(StatusReport report)
    {
        const string Link = "members";
        const string Fix = "name every member: init ADDRESS ADDRESS ADDRESS, or members in the configuration";
        var snapshot = report.Analysis.Snapshot;
        var down = snapshot
            .Members.Where(member => !member.Up)
            .Select(member => $"{member.Address} ({member.Detail})")
            .ToList();
        if (down.Count > 0)
        {
            return Check.Fail(
                Link,
                $"cannot read {Check.List(down)}",
                snapshot.Members.Any(member => member.Outcome == Outcome.Auth)
                    ? "put auth.secret of clustermgr into a file: "
                        + "--secret-file for init, auth.secret_file in the configuration"
                    : "use each member's own address with its HTTP port (9998), open that port, and start the member"
            );
        }
        var unlisted = UnlistedMembers.Find(snapshot);
        if (
            (snapshot.Settings.Role is LoneSidecar || !unlisted.IsEmpty)
            && FindLoopback(snapshot, GetNamed(snapshot)) is { } local
        )
        {
            return Check.Fail(
                Link,
                $"the members know each other by loopback addresses, such as {local}, which work only on their own host",
                "run the exporter on that host, or name every member with its port: init HOST:9998 HOST:9999 HOST:10000"
            );
        }
        if (snapshot.Settings.Role is LoneSidecar)
        {
            return Check.Fail(
                Link,
                $"found only {Check.List([.. snapshot.Members.Select(member => member.Address)])}: "
                    + (
                        report.Analysis.Raft.Leader is null
                            ? "no leader answers"
                            : "the others do not answer on that port"
                    ),
                Fix
            );
        }
        return !unlisted.IsEmpty
            ? Check.Fail(Link, $"not listed: {Check.List(unlisted)}", Fix)
            : Check.Ok(Link, Check.List([.. snapshot.Members.Select(member => member.Address)]));
    }

    private static IEnumerable<string?> GetNamed(ClusterSnapshot snapshot) =>
        snapshot.Members.SelectMany(member =>
            (member.Reading?.Raft.Peers ?? []).Select(peer => peer.Host).Prepend(member.LastLeaderHost)
        );

    /// <summary>Returns the first of these addresses that is on loopback, unless the members run on this machine.
    /// </summary>
    private static string? FindLoopback(ClusterSnapshot snapshot, IEnumerable<string?> addresses)
    {
        return snapshot.Members.Any(member => IsLoopback(member.Address)) ? null : addresses.FirstOrDefault(IsLoopback);

        static bool IsLoopback(string? address) =>
            address is not null
            && MemberUrl
                .ParseAddress(address.Contains("://", StringComparison.Ordinal) ? address : $"http://{address}")
                .Result
                is { IsLoopback: true };
    }

    private static Check CheckBlobnodes(ClusterAnalysis analysis)
    {
        const string Link = "blobnodes";
        var all = analysis
            .Services.Hosts.Get(ServiceRecord.Blobnode)
            .Where(host => host.Liveness != Liveness.Retired)
            .ToList();
        var failed = all.Where(host => host.Probes.Last is not (null or ProbeOutcome.Answers))
            .Select(host => host.Name)
            .ToList();
        var reached = all.Count(host => host.Probes.Last == ProbeOutcome.Answers);
        return failed.Count > 0
                ? Check.Fail(
                    Link,
                    $"cannot reach {Check.List(failed)}",
                    "start them, or open their port: otherwise hung disks go unseen"
                )
            : analysis.Snapshot.Reads.Unread.FirstOrDefault(source => source.Group == UnreadSource.Blobnodes)
                is { } unread
                ? Check.Warn(
                    Link,
                    $"{reached} of {all.Count} answer, but {unread.Text}",
                    "let this machine read that path, or set disk_health_interval: 0; until then, hung disks go unseen"
                )
            : reached > 0 ? Check.Ok(Link, $"{reached} of {all.Count} answer")
            : FindLoopback(analysis.Snapshot, all.Select(host => host.Url)) is { } local
                ? Check.Warn(
                    Link,
                    $"none was probed: they have loopback addresses, such as {local}",
                    "run the exporter on their host, or give them addresses that it can reach"
                )
            : Check.Warn(
                Link,
                "none was probed",
                analysis.Snapshot.Settings.Probes
                    ? "check that the cluster has a leader and blobnodes"
                    : "remove probe_interval: 0"
            );
    }

    private static Check CheckAccess(ClusterAnalysis analysis)
    {
        const string Link = "access";
        var requests = analysis.Clients.Requests;
        var all = analysis.Snapshot.Access.All;
        if (all.IsEmpty)
        {
            return Check.Warn(
                Link,
                "errors of clients are not measured",
                "list the access services: --access for init, access in the configuration"
            );
        }
        if (requests.DescribeGap() is not { } gap)
        {
            var lacksDurations = all.All(access => access.Counters is { Writes.All: > 0, Durations.IsEmpty: true });
            return Check.Ok(
                Link,
                Check.List([.. all.Select(access => access.Name)])
                    + (
                        lacksDurations
                            ? "; for latencies, set metric_config.enable_resp_duration in their auditlog"
                            : ""
                    )
            );
        }
        return all.Except(requests.Measured)
                .All(access =>
                    requests.GetState(access) is var state
                    && (
                        state is AccessState.Shared or AccessState.Failing
                        || (access.IsCanary && state != AccessState.Down)
                    )
                )
                ? Check.Warn(Link, $"{gap}", "only a canary tests this cluster alone at this address")
            : requests.Get(AccessState.Unusable).Any()
                ? Check.Fail(Link, $"{gap}", "correct that, or use a canary: otherwise failing clients go unseen")
            : Check.Fail(Link, $"{gap}", "use each service's own address, open its port (9500), and start it");
    }
}
