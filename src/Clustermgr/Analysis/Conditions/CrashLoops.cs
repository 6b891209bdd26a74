using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Analysis.Members;
using Clustermgr.Client;
using Clustermgr.Sources;
using Clustermgr.Sources.Hosts;
using Clustermgr.Sources.Services;

namespace Clustermgr.Analysis.Conditions;

/// <summary>Follows the outages of each process, so that a return does not wipe out its record.</summary>
internal static class CrashLoops
{
    /// <summary>Longer than routine work, such as six failovers four minutes apart.</summary>
    private static readonly TimeSpan TicketAfter = TimeSpan.FromMinutes(22);

    /// <summary>The canary can see a service return this long before its new start time is read.</summary>
    private static readonly TimeSpan SameRestart = TimeSpan.FromSeconds(20);

    public static ImmutableDictionary<ProcessKey, OutageSeries> Advance(ClientAnalysis analysis)
    {
        var (before, now) = (analysis.Raft.Memory.Outages, analysis.Snapshot.At);
        var down = FindDown(analysis).ToHashSet();
        var next = before;
        foreach (var process in before.Keys.Union(down))
        {
            var known = before.GetValueOrDefault(process);
            var isDown = down.Contains(process) || (known is { UpAt: null } && !IsSeenUp(analysis, process));
            var series = known?.Advance(isDown, now) ?? (down.Contains(process) ? new(process, now) : null);
            next = series is null ? next.Remove(process) : next.SetItem(process, series);
        }

        // The start time of an access service also reveals an outage that was too short for the probes.
        foreach (var access in analysis.Snapshot.Access.All)
        {
            var process = new ProcessKey(ProcessKey.Access, access.Name);
            var known = next.GetValueOrDefault(process);
            if (
                access.RestartedAt is { } at
                && now - at < Thresholds.RequestsStaleAfter
                && (known is null || at - known.UpAt > SameRestart)
            )
            {
                next = next.SetItem(process, (known?.Advance(isDown: true, at) ?? new(process, at)) with { UpAt = at });
            }
        }
        return next;
    }

    public static IEnumerable<Condition> Find(IEnumerable<OutageSeries> outages) =>
        ConditionKind.ProcessKeepsFailing.DecideEach(
            isKnown: true,
            outages
                .Where(series => series.Span >= TicketAfter && series.Process.Service != ProcessKey.ProxiesOfIdc)
                .Select(series => series.Process)
                .OrderBy(process => process.Address, StringComparer.Ordinal)
                .Take(Thresholds.MaxServiceRows)
                .Select(process => new Finding(
                    process.Service == ProcessKey.Member ? new(Member: process.Address) : new(Host: process.Address),
                    $"The {process.Service} {process.Name} keeps failing.",
                    "Read its log: it comes back by itself, and goes down again."
                ))
        );

    private static IEnumerable<ProcessKey> FindDown(ClientAnalysis analysis) =>
        [
            .. FindDownMembers(analysis.Raft),
            .. from host in analysis.Services.Hosts.Unhealthy
            where host.Liveness is Liveness.Starting or ({ IsUnavailable: true } and not Liveness.Disconnected)
            select new ProcessKey(host.Service, host.Url),
            .. analysis.Services.FindIdcsWithoutProxy().Select(idc => new ProcessKey(ProcessKey.ProxiesOfIdc, idc)),
            .. (analysis.Requests.IsAnyDead ? analysis.Requests.Dead : []).Select(access => new ProcessKey(
                ProcessKey.Access,
                access
            )),
        ];

    private static List<ProcessKey> FindDownMembers(MemberAnalysis raft)
    {
        List<ProcessKey> down =
        [
            .. from member in raft.Snapshot.Members
            where member is { NeedsStart: true, ConsecutiveFailures: > 1 }
            where member.Outcome == Outcome.Refused || raft.Snapshot.ReachesMajority
            select new ProcessKey(ProcessKey.Member, member.Name),
        ];
        var isFailover =
            raft is { Leader: { Up: false } leader, QuorumMargin: >= 0 }
            && down.Exists(member => member.Address == leader.Name);
        return isFailover ? [.. down, ProcessKey.Leader] : down;
    }

    /// <summary>An outage does not end because the exporter cannot tell, as just after its own start.</summary>
    private static bool IsSeenUp(ClientAnalysis analysis, ProcessKey process)
    {
        return process.Service switch
        {
            _ when process == ProcessKey.Leader => analysis.Raft.Leader is { Up: true },
            ProcessKey.Member => analysis.Snapshot.Members.Any(member => member.Name == process.Address && member.Up),
            ProcessKey.Access => analysis.RespondingAccess.Contains(process.Address),
            ProcessKey.ProxiesOfIdc => analysis
                .Services.Hosts.Get(ServiceRecord.Proxy)
                .Any(proxy => proxy.Idc == process.Address && Runs(proxy)),
            _ => analysis.Services.Hosts.Find(process.Address) is { } host && Runs(host),
        };

        // Behind a firewall, only the heartbeat can tell.
        static bool Runs(HostState host) =>
            host.Probes.Verdict == ProbeOutcome.Answers || (host.ExpiredSince is null && !host.Probes.HasAnswered);
    }
}
