using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Incidents;
using Clustermgr.Configuration;
using Clustermgr.Sources;

namespace Clustermgr.Analysis.Paging;

/// <summary>Decides which page each paging condition belongs to: a symptom takes the page of its cause.</summary>
internal sealed class PageFinder(ConditionAnalysis analysis, ImmutableArray<Incident> incidents, PageList before)
{
    /// <summary>The diagnosis of an outage changes briefly while its processes fail or return one by one.</summary>
    private static readonly TimeSpan SecondCauseAfter = TimeSpan.FromMinutes(1);

    private static readonly TimeSpan ClientsRecoverWithin = TimeSpan.FromMinutes(2);

    /// <summary>Conditions that page by themselves, and the page that they take if no cause has one.</summary>
    private static readonly (ConditionKind Condition, PageTrigger Trigger, PageKind Page, bool IsOutage)[] Symptoms =
    [
        (ConditionKind.ClusterBlind, PageTrigger.ClusterBlind, PageKind.QuorumDown, true),
        (ConditionKind.QuorumLost, PageTrigger.QuorumLost, PageKind.QuorumDown, true),
        (ConditionKind.NoLeader, PageTrigger.NoLeader, PageKind.QuorumDown, true),
        (ConditionKind.MemberHangs, PageTrigger.MemberHangs, PageKind.MemberFault, true),
        (ConditionKind.ProxiesDown, PageTrigger.ProxiesDown, PageKind.SomeClientsFail, true),
        (ConditionKind.NoQuorumMargin, PageTrigger.NoQuorumMargin, PageKind.MemberFault, false),
        (ConditionKind.ApplyStalled, PageTrigger.ApplyStalled, PageKind.MemberFault, false),
        (ConditionKind.LeaderDisagreement, PageTrigger.LeaderDisagreement, PageKind.MemberFault, false),
        (ConditionKind.TwoLeadersInOneTerm, PageTrigger.TwoLeadersInOneTerm, PageKind.DataAtRisk, false),
        (ConditionKind.NoAllocatableVolumes, PageTrigger.NoAllocatableVolumes, PageKind.OutOfSpace, true),
    ];

    private readonly StoragePages _storage = new(analysis, incidents, before);

    public IEnumerable<PageCandidate> Find() =>
        FindClientFailures()
            .Concat(FindSymptoms())
            .Concat(FindSecondCauses())
            .Concat(FindLeaderGaps())
            .Concat(FindIsolatedSidecar())
            .Concat(_storage.Find())
            .Select(WaitForOtherSidecars);

    private IEnumerable<PageCandidate> FindSymptoms()
    {
        foreach (var (kind, trigger, page, isOutage) in Symptoms)
        {
            foreach (var condition in analysis.FindHolding(kind))
            {
                var incident = incidents.FirstOrDefault(incident => incident.Explains(condition));
                var own = condition.Subject.Idc is { Length: > 0 } idc
                    ? PageKey.ForProxies(idc)
                    : new(
                        page,
                        page == PageKind.QuorumDown ? ""
                            : condition.Subject.Member is { Length: > 0 } member ? member
                            : kind.Name
                    );
                var symptom = new PageCandidate(own, trigger, condition, incident);
                var causes = Attribute(symptom).DefaultIfEmpty(symptom).ToList();
                foreach (var candidate in causes)
                {
                    yield return isOutage ? AsOutage(candidate) : candidate;
                }

                // A later, larger fault explains the condition too, but does not end its page.
                if (before.IsOpen(own))
                {
                    yield return (isOutage ? AsOutage(symptom) : symptom) with
                    {
                        MinDelay = PageCandidate.Never,
                    };
                }
            }
        }
    }

    private IEnumerable<PageCandidate> FindClientFailures()
    {
        var measured = analysis
            .FindHolding(ConditionKind.CanaryCannotWrite)
            .Concat(analysis.FindHolding(ConditionKind.ClientsCannotRead))
            .FirstOrDefault();
        var inferred = analysis
            .FindHolding(ConditionKind.ClientsCannotWrite)
            .Concat(analysis.FindHolding(ConditionKind.ClientTurnedAway));

        // A partitioned member accepts clients between two refreshes.
        var paused = analysis
            .NoLongerKnown.Select(past => past.Condition)
            .Where(past => past.Kind == ConditionKind.ClientsCannotWrite && !analysis.Raft.Partitioned.IsEmpty);
        if ((measured ?? inferred.Concat(paused).FirstOrDefault()) is not { } condition)
        {
            return [];
        }
        var areAll = analysis.Clients.Writes?.Answer == ClientCan.No || analysis.Clients.Reads?.Answer == ClientCan.No;
        var incident =
            incidents.FirstOrDefault(incident => incident.IsFelt)
            ?? incidents.FirstOrDefault(incident => incident.IsUrgent && incident.Explains(condition));
        var failure = new PageCandidate(
            new(areAll ? PageKind.AllClientsFail : PageKind.SomeClientsFail, "clients"),
            measured is not null ? PageTrigger.CanaryFails
                : analysis.Raft.Partitioned.IsEmpty ? PageTrigger.ClientsCannotWrite
                : PageTrigger.MemberIsolated,
            condition,
            incident
        )
        {
            Felt = areAll ? Impact.AllClients : Impact.SomeClients,
            MinDelay = before.IsOutageOpen ? SecondCauseAfter : default,
        };
        return Attribute(failure).ToList() is [_, ..] causes
            ? causes.SelectMany(cause => Escalate(cause, failure.Key.Kind))
            : FindUnexplained(failure);
    }

    /// <summary>Adds a page about clients if they are worse off than when the cause's page was sent.</summary>
    private IEnumerable<PageCandidate> Escalate(PageCandidate cause, PageKind kind) =>
        before.Open.Any(page =>
            page.Key == cause.Key
            && page.Key.Kind != kind
            && cause.Felt < page.Felt
            && analysis.Snapshot.At - page.Since >= Pager.ResponseTime
        )
            ?
            [
                cause with
                {
                    Scope = before.Open.First(page => page.Key == cause.Key).Scope,
                },
                AsOutage(cause with { Key = cause.Key with { Kind = kind } }),
            ]
            : [AsOutage(cause)];

    /// <summary>The subject is the access service, so that an exporter whose canary works can overrule.</summary>
    private IEnumerable<PageCandidate> FindUnexplained(PageCandidate failure) =>
        from subject in analysis
            .Snapshot.CanaryTries.Where(tries => tries.Put.IsFailing is true || tries.Get.IsFailing is true)
            .Select(tries => tries.Access)
            .Distinct()
            .DefaultIfEmpty(failure.Key.Subject)
        let open = before.Open.FirstOrDefault(page => page.Key.Subject == subject)
        select failure with
        {
            Key = open?.Key ?? failure.Key with { Subject = subject },
            Scope = open?.Scope ?? OutageScope.Cluster,
            IsAftermath = before.IsOutageOpen && open is null,
            MinDelay =
                !before.IsOutageOpen ? default
                : failure.Incident is { IsRecovery: true } ? Thresholds.StatisticsRefreshDelay
                : ClientsRecoverWithin,
        };

    /// <summary>While one fault fails clients, they cannot show whether another one would. So each fault pages that
    /// could. One blobnode cannot, unless its IDC has no spare.</summary>
    private IEnumerable<PageCandidate> FindSecondCauses() =>
        from incident in before.IsOutageOpen && analysis.Clients.Writes?.Obstacle is not null ? incidents : []
        let condition = ConditionKind.ClientsCannotWrite.No
        where !incident.IsFelt && incident.Explains(condition)
        where
            incident.Page is PageKind.MemberFault or PageKind.SomeClientsFail or PageKind.OutOfSpace
            || (incident.Page == PageKind.HostsDown && _storage.MayHostsFailClients)
        from candidate in Attribute(new(new(incident.Page!.Value), PageTrigger.ClientsCannotWrite, condition, incident))
        select AsOutage(candidate);

    private IEnumerable<PageCandidate> FindLeaderGaps()
    {
        var key = new PageKey(PageKind.QuorumDown);
        if (
            analysis.Holds(ConditionKind.NoLeader)
            && !before.Open.Any(page => page.Key.Kind == PageKind.MemberFault)
            && !incidents.Any(incident => incident.Page == PageKind.MonitoringBlind)
        )
        {
            yield return new(
                key,
                PageTrigger.LeaderFlapping,
                ConditionKind.NoLeader.Yes(
                    "The cluster keeps losing its leader.",
                    "Check the load, the disks and the logs of the members."
                ),
                null
            );
        }

        // A sidecar that knows no other member must assume the worst. Sidecars that see a quorum overrule it.
        if (analysis.Snapshot is { AreAllMembersDown: true, Settings.Sidecar: true })
        {
            yield return new(
                key,
                PageTrigger.ClusterBlind,
                ConditionKind.ClusterBlind.Yes("No sidecar sees a quorum.", "Start the members that are down."),
                null
            )
            {
                Scope = OutageScope.Cluster,
            };
        }
    }

    /// <summary>Only its sidecar sees that a partitioned member rejects clients, and the others overrule that sidecar's
    /// lost quorum. If the other hosts are really down, this page is a duplicate.</summary>
    private IEnumerable<PageCandidate> FindIsolatedSidecar() =>
        from member in analysis.Snapshot.Members
        where
            analysis.Snapshot.Settings.Sidecar
            || (analysis.Snapshot.MayBePartitioned && member.Name == analysis.Snapshot.Settings.Beside)
        where member is { Up: true, Reading: { Raft.Leader: 0, Blobnodes.Writable: 0 } }
        select new PageCandidate(
            new(PageKind.MemberFault, member.Name),
            PageTrigger.MemberIsolated,
            ConditionKind.ClientsCannotWrite.Yes(
                $"{member.Name} reaches no majority, and rejects clients.",
                "If the other members have a leader, stop it until connectivity is restored.",
                "Otherwise restore the quorum first."
            ),
            null
        )
        {
            Scope = OutageScope.Local,
            Felt = Impact.SomeClients,
        };

    /// <summary>Moves a symptom to the pages of its cause; empty if the cause has none.</summary>
    private IEnumerable<PageCandidate> Attribute(PageCandidate symptom) =>
        symptom.Incident switch
        {
            { Page: PageKind.HostsDown } => _storage.SplitByHost(symptom),
            { Page: PageKind.DiskHung } => _storage.SplitByHungDisk(symptom),
            { Page: { } kind } incident => GetKeys(kind, incident)
                .Select(key =>
                    symptom with
                    {
                        Key = key,
                        Incident = incident.Narrow(new(Host: key.Subject)) ?? incident,
                    }
                ),
            _ => [],
        };

    private IEnumerable<PageKey> GetKeys(PageKind kind, Incident incident) =>
        kind switch
        {
            PageKind.QuorumDown or PageKind.MonitoringBlind => [new(kind)],
            PageKind.SomeClientsFail when incident.Subjects.IsEmpty => analysis
                .Clients.DeadAccess.Concat(analysis.Clients.StrandedAccess)
                .Select(access => new PageKey(kind, access)),
            PageKind.SomeClientsFail => incident.Subjects.Select(PageKey.ForProxies),
            _ => incident.Subjects.DefaultIfEmpty(incident.Cause).Select(subject => new PageKey(kind, subject)),
        };

    private static PageCandidate AsOutage(PageCandidate candidate) =>
        candidate with
        {
            Scope = candidate.Key.Kind switch
            {
                PageKind.DiskHung => OutageScope.Disk,
                _ when candidate.Incident?.Cause == SetupCauses.Name => null,
                _ when candidate.Incident is { IsLocal: true } => OutageScope.Local,
                _ => OutageScope.Cluster,
            },
        };

    /// <summary>A sidecar that is partitioned with its member sees a lost quorum. The others can overrule it only
    /// after their election.</summary>
    private PageCandidate WaitForOtherSidecars(PageCandidate candidate) =>
        candidate.Key.Kind == PageKind.QuorumDown
        && analysis.Snapshot is { MayBePartitioned: true, Settings.Beside: not null }
            ? candidate with
            {
                MinDelay = analysis.Snapshot.Settings.Paging.GetDelay(PageTrigger.NoLeader),
            }
            : candidate;
}
