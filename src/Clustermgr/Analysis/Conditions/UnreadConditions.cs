using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Client;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Hosts;

namespace Clustermgr.Analysis.Conditions;

/// <summary>Turns a lasting unknown into the condition StaleData.</summary>
internal static class UnreadConditions
{
    /// <summary>With the ticket's delay, a request that is sent every five minutes is named within 20.</summary>
    private static readonly TimeSpan LastsAfter = TimeSpan.FromMinutes(9.5);

    public static IEnumerable<Condition> Find(ClientAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        var hasQuorum = snapshot.LinearizableReadUp is not false && analysis.Raft.Leader is { Up: true };
        return ConditionKind.StaleData.DecideEach(
            isKnown: true,
            from source in snapshot.Reads.Unread.Concat(FindUnprobed(analysis))
            where snapshot.At - source.Since >= LastsAfter
            where hasQuorum || !PollLabels.MemberEndpoints.Any(endpoint => LabelNames.ToLabel(endpoint) == source.Group)
            group source by source.Group into sources
            select new Finding(
                new(Task: sources.Key),
                [.. sources.Take(Finding.MaxNames).Select(source => $"{source.Text}.")]
            )
        );
    }

    /// <summary>Processes that once answered, and now pass for healthy only by their heartbeats.</summary>
    private static IEnumerable<UnreadSource> FindUnprobed(ClientAnalysis analysis) =>
        from host in analysis.MayBeCutOff ? [] : analysis.Snapshot.Hosts.Suspects
        where host is { ExpiredSince: null, Probes: { HasAnswered: true, FailingSince: not null } }
        where analysis.Services.Hosts.GetLiveness(host) is Liveness.Healthy or Liveness.NotAccepting or Liveness.Foreign
        where
            host.Probes.Verdict == ProbeOutcome.Foreign
            || analysis.Snapshot.At - host.Probes.Since < HostAnalysis.FirewallIsMeantAfter
        group host.Probes by host.Service into role
        where UnreadSource.AreMany(role.Count(), analysis.Services.Hosts.Get(role.Key).Count())
        select new UnreadSource(
            UnreadSource.Probes,
            $"The state of the {role.Key} processes",
            "they have stopped answering probes",
            role.Select(probes => probes.Since).Order().Take(2).Last(),
            analysis.Snapshot.At
        );
}
