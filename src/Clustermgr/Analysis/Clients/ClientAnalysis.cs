using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Analysis.Members;
using Clustermgr.Sources;
using Clustermgr.Sources.Access;
using Clustermgr.Sources.Hosts;
using Clustermgr.Sources.Services;

namespace Clustermgr.Analysis.Clients;

/// <summary>The fifth stage of the analysis: whether clients can write and read. Each answer builds on the one
/// before, and is named after its users.</summary>
/// <param name="WritesByMember">For each member, in configured order: whether its clients would write.</param>
/// <param name="RejectingSince">Since when the members' responses show an obstacle; null without one.</param>
/// <param name="ForInference">By the members and the canary alone. The canary's conditions use this answer, and so do
/// the pages of an impact that no request has shown.</param>
/// <param name="ForAlerts">With the recent requests too. Conditions, causes and pages follow from this answer.</param>
/// <param name="ForIncidents">With only the newest reading of requests, for the titles and the history of
/// incidents.</param>
public sealed record ClientAnalysis(
    DiskAnalysis Storage,
    ClientRequests Requests,
    ImmutableArray<ClientWrites?> WritesByMember,
    DateTimeOffset? RejectingSince,
    (ClientAnswer? Writes, ClientAnswer? Reads) ForInference,
    (ClientAnswer? Writes, ClientAnswer? Reads) ForAlerts,
    (ClientAnswer? Writes, ClientAnswer? Reads) ForIncidents
)
{
    private static readonly TimeSpan PunishmentLasts = TimeSpan.FromMinutes(2);

    /// <summary>Requests that a proxy has missed still time out for a while after its return.</summary>
    private static readonly TimeSpan ProxyIsBackWithin = TimeSpan.FromSeconds(30);

    public MemberAnalysis Raft => Storage.Raft;

    /// <summary>Whether a new firewall keeps the exporter from all storage hosts, and no write shows that clients
    /// pass.</summary>
    public bool MayBeCutOff { get; private init; }

    /// <summary>What gauges and views show of <see cref="WritesByMember"/>.</summary>
    public ImmutableArray<ClientWrites?> ShownByMember =>
        MayBeCutOff ? [.. WritesByMember.Select(writes => writes?.CanWrite is true ? null : writes)] : WritesByMember;

    /// <summary>Whether nothing stands in the way of clients, by the newest reading.</summary>
    public bool HaveRecovered => ForIncidents is ({ Obstacle: null } or null, { Obstacle: null } or null);

    /// <summary>For gauges, the status page and the commands: the newest reading, but no all-clear between two waves of
    /// failures.</summary>
    public (ClientAnswer? Writes, ClientAnswer? Reads) ForViews =>
        (
            FailureWaves.WithholdAllClear(ForIncidents.Writes, Requests, both => both.Writes),
            FailureWaves.WithholdAllClear(ForIncidents.Reads, Requests, both => both.Reads)
        );

    public HostAnalysis Services => Storage.Services;
    public ClusterSnapshot Snapshot => Storage.Snapshot;

    /// <summary>Whether the proxies cannot write to Kafka, by the canaries or by the messages of real clients; null if
    /// neither can tell. A dead proxy loses messages too, so failing writes leave the question open.</summary>
    public bool? IsKafkaUnavailable =>
        Requests.Counted.Any(LosesMessages) || DoesKafkaBlockProxies ? true
        : !Snapshot.Canaries.IsEmpty ? Snapshot.DoCanaryDeletionsFail
        : Requests.Writes.Fails ? null
        : false;

    public bool DoesKafkaBlockProxies => Requests.Counted.Any(WaitsForKafka);

    /// <summary>The access services that fail by their own fault. A service also fails alone if its IDC lacks a proxy,
    /// or if its proxy's volumes are on faulty disks. In the second case, the service can still read.</summary>
    public IEnumerable<AccessRecord> StrandedAccess =>
        from access in Requests.Get(AccessState.Failing)
        where
            (Requests.FailsAllWrites(access) || Requests.FailsAlone(access))
            && !Services.FindIdcsWithoutProxy().Any()
            && !Requests.Dead.Contains(access.Name)
            && !WaitsForKafka(access)
        where
            Requests.GetVerdicts(access).Reads.Answer == ClientCan.No
            || (
                Services.Hosts.Unhealthy.IsEmpty
                && Storage.Health.Unhealthy.IsEmpty
                && Storage.FailingShards.IsEmpty
                && RejectingSince is null
            )
        select access;

    /// <summary>Whether requests fail through an access service with a working proxy, while the other services fail
    /// too or are dead. One faulty access service or proxy cannot explain such failures.</summary>
    public bool FailsElsewhere => FindFailingWithProxy(Services, Requests).Any(access => !Requests.FailsAlone(access));

    /// <summary>Whether the only sign of a fault is dead addresses from DNS, which have not paged yet. DNS goes on
    /// listing a replaced pod for a while.</summary>
    public bool MayBeReplacingPods =>
        Snapshot.Access.AreFromDns
        && Requests is { IsAnyDead: true, Writes.Fails: false, Reads.Fails: false }
        && !Raft.Memory.FromPages.HasOutagePaged;

    /// <summary>Whether clients must be failing, by the members or by dead processes, and no write shows
    /// otherwise. A canary names its cluster, so a working canary does not disprove that a member rejects
    /// clients.</summary>
    public bool IsFailureInferred =>
        Requests.AreAllDead
        || (
            ForInference.Writes is { Answer: not ClientCan.Yes } writes
            && (writes.IsLasting is true || writes.Obstacle is WriteObstacle.NoQuorum or WriteObstacle.Proxies)
            && !Requests.Writes.IsFresh
            && !(DoesCanaryWork && writes.Obstacle is WriteObstacle.Proxies or WriteObstacle.Canary)
        );

    /// <summary>Whether nothing suggests that clients fail, even if they send no requests.</summary>
    public bool SeemToWork =>
        !IsFailureInferred
        && (Requests.Writes.IsFresh || ForAlerts.Writes is { Answer: ClientCan.Yes } or { IsOnPurpose: true });

    /// <summary>Whether enough requests have succeeded to overrule an exporter that has measured for longer.</summary>
    public bool IsSuccessSeen =>
        SeemToWork
        && !Requests.Get(AccessState.Failing).Any()
        && (
            !Requests.CanMeasure
            || Requests.Writes.IsClean
            || ForAlerts.Writes is { IsOnPurpose: true }
            || (Requests.Writes.Recent.All == 0 && DoesCanaryWork)
        );

    private bool DoesCanaryWork =>
        Snapshot.CanaryTries.Any(tries => tries is { Put.IsFailing: false, Get.IsFailing: false });

    /// <summary>The names of the access services that answer the canary, or the request for their counters.</summary>
    public IEnumerable<string> RespondingAccess =>
        [
            .. from same in Snapshot.CanaryTries.GroupBy(tries => tries.Access)
            where same.All(tries => tries is { Put: { IsInDoubt: false, Last: not null }, Get.IsInDoubt: false })
            select same.Key,
            .. from access in Snapshot.Access.All
            where access is { IsCanary: false, ReadFailure: null, Window.Samples.IsEmpty: false }
            select access.Name,
        ];

    /// <summary>Deletions that wait for a hung Kafka time out, and the access service punishes the proxy for that. On
    /// master, the service then gets no volumes from that proxy either.</summary>
    private bool WaitsForKafka(AccessRecord access) =>
        access.RejectedDeletions?.Lasts(Snapshot.At) is true
        && access.PunishedAt.Where(proxy => Snapshot.At - proxy.Value < PunishmentLasts).ToList() is [_, ..] punished
        && punished.TrueForAll(proxy =>
            Services.Hosts.Find(proxy.Key)
                is { Liveness: Liveness.Healthy, Probes: { Last: ProbeOutcome.Answers } probes }
            && proxy.Value - probes.Since >= ProxyIsBackWithin
        );

    /// <summary>Without writes, only the probes tell whether a proxy was down.</summary>
    private bool LosesMessages(AccessRecord access) =>
        (access.LostDeletions?.Lasts(Snapshot.At) is true || access.LostRepairs?.Lasts(Snapshot.At) is true)
        && (
            access.Window.Samples.Any(sample => sample.Traffic.Writes.All > 0)
            || !Raft.Memory.Outages.Keys.Any(process => process.Service == ServiceRecord.Proxy)
        );

    public static ClientAnalysis Analyze(MemberAnalysis raft, HostAnalysis services, DiskAnalysis storage)
    {
        var (snapshot, memory) = (raft.Snapshot, raft.Memory);
        var byMember = ImmutableArray.CreateRange(raft.Members, member => ClientWrites.FromMember(storage, member));
        var inferred = ObstacleCauses.Explain(storage, ClientAnswers.FromMembers(services, byMember));
        var requests = new ClientRequests(
            services,
            inferred is { Answer: ClientCan.No, Obstacle: WriteObstacle.ReadOnly }
        );
        inferred = AddUncounted(inferred, byMember, requests);
        DateTimeOffset? since = inferred?.Obstacle is null ? null : memory.RejectingSince ?? snapshot.At;
        var (writes, reads) = (ClientAnswers.Write(snapshot, inferred, since), ClientAnswers.Read(services));
        var mayBeCutOff =
            services.IsFirewallNew
            && !requests.Writes.IsFresh
            && !snapshot.CanaryTries.Any(tries => tries.Put.IsFailing is false);
        return new(
            storage,
            requests,
            byMember,
            since,
            (writes, reads),
            (AddWrites(both => both.Writes), AddReads(both => both.Reads)),
            (Doubt(AddWrites(both => both.Writes.ForIncidents)), AddReads(both => both.Reads.ForIncidents))
        )
        {
            MayBeCutOff = mayBeCutOff,
        };

        ClientAnswer? AddWrites(Func<(RequestVerdict Writes, RequestVerdict Reads), RequestVerdict> kind) =>
            ObstacleCauses.Explain(storage, ClientAnswers.AddRequests(Widen(writes), requests, kind));

        ClientAnswer? AddReads(Func<(RequestVerdict Writes, RequestVerdict Reads), RequestVerdict> kind) =>
            ClientAnswers.AddRequests(Widen(reads), requests, kind);

        // While no blobnode answers, only a successful request shows that clients can write.
        ClientAnswer? Doubt(ClientAnswer? answer) =>
            answer is { Obstacle: null, Tried: null }
            && !requests.Writes.ForIncidents.IsFresh
            && (mayBeCutOff || services.FindUnprovenBlobnodes().Count > 0)
                ? null
                : answer;

        ClientAnswer? Widen(ClientAnswer? answer) =>
            answer?.Obstacle == WriteObstacle.Proxies && FindFailingWithProxy(services, requests).Any()
                ? answer with
                {
                    Obstacle = WriteObstacle.Requests,
                    Where = [],
                    LacksProxy = true,
                }
                : answer;
    }

    /// <summary>Blames the members that have not counted the disks, if nothing else stands in the way. Clients query a
    /// random member, and may not know its address. So such a member is not blamed if all writes succeed, or if all
    /// fail.</summary>
    private static ClientAnswer? AddUncounted(
        ClientAnswer? inferred,
        ImmutableArray<ClientWrites?> byMember,
        ClientRequests requests
    )
    {
        ImmutableArray<string> names =
        [
            .. from member in requests.Snapshot.Members.Zip(byMember)
            where member.Second?.Obstacle == WriteObstacle.Uncounted
            select member.First.Name,
        ];
        return
            !names.IsEmpty
            && inferred is { Obstacle: null }
            && requests.Writes is { IsFresh: false, Answer: not ClientCan.No }
            ? new(ClientCan.Sometimes, WriteObstacle.Uncounted, names)
            : inferred;
    }

    private static IEnumerable<AccessRecord> FindFailingWithProxy(HostAnalysis services, ClientRequests requests) =>
        requests
            .Get(AccessState.Failing)
            .Where(access =>
                services.FindIdcsWithoutProxy().ToList() is var idcs
                && (
                    idcs.Count == 0
                    || (access.Listing?.Proxies ?? []).Any(url =>
                        services.Hosts.Find(url) is { } proxy && !idcs.Contains(proxy.Idc)
                    )
                )
            );
}
