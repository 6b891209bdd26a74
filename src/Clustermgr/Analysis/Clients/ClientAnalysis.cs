using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Analysis.Members;
using Clustermgr.Sources;
using Clustermgr.Sources.Access;
using Clustermgr.Sources.Hosts;
using Clustermgr.Sources.Services;

namespace Clustermgr.Analysis.Clients;

/// <summary>The fifth stage of the analysis: whether clients can write and read.</summary>
/// <param name="WritesByMember">For each member, in configured order: whether its clients would write.</param>
/// <param name="InferredWrites">Whether clients can write, based only on the members' responses.</param>
/// <param name="Assumed">Whether they can write and read, with the canary too.</param>
/// <param name="Writes">The same, with the recent requests too. Conditions and pages follow from this.</param>
/// <param name="Latest">The same, with only the newest reading of requests. Titles and the history use this.</param>
public sealed record ClientAnalysis(
    DiskAnalysis Storage,
    ClientRequests Requests,
    ImmutableArray<ClientWrites?> WritesByMember,
    ClientAnswer? InferredWrites,
    DateTimeOffset? RejectingSince,
    (ClientAnswer? Writes, ClientAnswer? Reads) Assumed,
    ClientAnswer? Writes,
    ClientAnswer? Reads,
    (ClientAnswer? Writes, ClientAnswer? Reads) Latest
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
    public bool HaveRecovered => Latest is ({ Obstacle: null } or null, { Obstacle: null } or null);

    /// <summary>What gauges and views show: the newest reading, but no all-clear between two waves of
    /// failures.</summary>
    public (ClientAnswer? Writes, ClientAnswer? Reads) Shown =>
        (BridgeWaves(Latest.Writes, both => both.Writes), BridgeWaves(Latest.Reads, both => both.Reads));

    /// <summary>What the title of a cause shows. While the cause holds, a good reading may be luck.</summary>
    internal (ClientAnswer? Writes, ClientAnswer? Reads) Blamed => HaveRecovered ? Latest : Shown;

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

    /// <summary>The access services that fail by their own fault. One also fails alone if its IDC lacks a proxy, or if
    /// its proxy's volumes are on faulty disks; in the second case it can still read.</summary>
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
                && InferredWrites?.Obstacle is null
            )
        select access;

    /// <summary>Whether requests fail through an access service with a working proxy, while the other services fail
    /// too or are dead. One faulty access service or proxy cannot explain that.</summary>
    public bool FailsElsewhere => FindFailingWithProxy(Services, Requests).Any(access => !Requests.FailsAlone(access));

    /// <summary>Whether the only sign of a fault is dead addresses from DNS, which have not paged yet. DNS goes on
    /// listing a replaced pod for a while.</summary>
    public bool MayBeReplacingPods =>
        Snapshot.Access.AreFromDns
        && Requests is { IsAnyDead: true, Writes.Fails: false, Reads.Fails: false }
        && !Raft.Memory.FromPages.HasOutagePaged;

    /// <summary>Whether clients must be failing, by the members or by dead processes, and no write disproves it. A
    /// canary names its cluster, so it cannot disprove that a member rejects clients.</summary>
    public bool IsFailureInferred =>
        Requests.AreAllDead
        || (
            Assumed.Writes is { Answer: not ClientCan.Yes } writes
            && (writes.IsLasting is true || writes.Obstacle is WriteObstacle.NoQuorum or WriteObstacle.Proxies)
            && !Requests.Writes.IsFresh
            && !(DoesCanaryWork && writes.Obstacle is WriteObstacle.Proxies or WriteObstacle.Canary)
        );

    /// <summary>Whether nothing suggests that clients fail, even if they send no requests.</summary>
    public bool SeemToWork =>
        !IsFailureInferred && (Requests.Writes.IsFresh || Writes is { Answer: ClientCan.Yes } or { IsOnPurpose: true });

    /// <summary>Whether enough has succeeded to rule out what another exporter has measured for longer.</summary>
    public bool IsSuccessSeen =>
        SeemToWork
        && !Requests.Get(AccessState.Failing).Any()
        && (
            !Requests.CanMeasure
            || Requests.Writes.IsClean
            || Writes is { IsOnPurpose: true }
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
    /// master, it then gets no volumes from that proxy either.</summary>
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
        var inferred = Explain(storage, ClientAnswers.FromMembers(services, byMember));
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
            inferred,
            since,
            (writes, reads),
            AddWrites(both => both.Writes),
            AddReads(both => both.Reads),
            (Doubt(AddWrites(both => both.Writes.Latest)), AddReads(both => both.Reads.Latest))
        )
        {
            MayBeCutOff = mayBeCutOff,
        };

        ClientAnswer? AddWrites(Func<(RequestVerdict Writes, RequestVerdict Reads), RequestVerdict> kind) =>
            Explain(storage, ClientAnswers.AddRequests(Widen(writes), requests, kind));

        ClientAnswer? AddReads(Func<(RequestVerdict Writes, RequestVerdict Reads), RequestVerdict> kind) =>
            ClientAnswers.AddRequests(Widen(reads), requests, kind);

        // Without a request that proves it, nothing is promised while no blobnode answers.
        ClientAnswer? Doubt(ClientAnswer? answer) =>
            answer is { Obstacle: null, Tried: null }
            && !requests.Writes.Latest.IsFresh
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

    /// <summary>Blames the members that have not counted the disks, if nothing else stands in the way. Clients ask a
    /// random member, if they know its address at all. So such a member is no cause if no write fails, or if all do.
    /// </summary>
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

    private ClientAnswer? BridgeWaves(
        ClientAnswer? latest,
        Func<(RequestVerdict Writes, RequestVerdict Reads), RequestVerdict> kind
    )
    {
        var all = kind((Requests.Writes, Requests.Reads));
        var unsteady = Requests.Counted.RemoveAll(access =>
            kind(Requests.GetVerdicts(access)) is { KeepsReturning: false, MayBeLucky: false }
        );
        if (latest is { Answer: not ClientCan.Yes } || (unsteady.IsEmpty && !all.KeepsReturning))
        {
            return latest;
        }
        return new(ClientCan.Sometimes, latest?.Obstacle ?? WriteObstacle.Requests, latest?.Where ?? [])
        {
            Tried = latest?.Tried,
            LastWorkedAt = latest?.LastWorkedAt,
            HasRecovered =
                latest?.Obstacle is null
                && !unsteady.Any(access => kind(Requests.GetVerdicts(access)).MayBeLucky)
                && !all.MayBeLucky,
            FailedPercent = all.MayBeLucky ? Requests.GetFailedPercent(all.Current) : null,
            Failing =
            [
                .. (unsteady.IsEmpty ? Requests.Counted : unsteady).Select(access => (access.Name, "on and off")),
            ],
        };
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

    /// <summary>Dead hosts do not explain a lack of writable space while their IDC has enough others.</summary>
    private static bool CanDeadHostsExplain(DiskAnalysis storage, ClientAnswer answer)
    {
        var hosts = storage.Services.Hosts;
        return hosts
            .GetUnavailable(ServiceRecord.Blobnode)
            .Any(host => answer.Obstacle != WriteObstacle.Hosts || !HasEnoughHosts(host.Idc));

        // The spare hosts include those that are still starting, or run without their disks.
        bool HasEnoughHosts(string idc) =>
            DiskFacts.GetSpareHosts(storage).Any(spare => spare.Idc == idc && spare.Hosts >= 0)
            && !hosts.Unhealthy.Any(host => host.Idc == idc && host.Liveness is Liveness.Starting or Liveness.DiskLost);
    }

    /// <summary>Whether enough blobnodes are up again while the statistics of members still say otherwise.</summary>
    private static bool AreHostsRecovering(DiskAnalysis storage, ClientAnswer answer) =>
        !CanDeadHostsExplain(storage, answer)
        && (
            storage.Snapshot.Services.GetReturnedBlobnodes(storage.Snapshot.At).Count > 0
            || (
                answer is { Obstacle: WriteObstacle.Hosts, Where.IsEmpty: true }
                && storage.Raft.MemberFault?.MayShowInStatistics(storage.Snapshot.At) is true
            )
            || storage
                .Snapshot.Members.SelectMany(member => member.Reading?.Blobnodes?.Idcs ?? [])
                .Any(idc =>
                    idc.Expired > storage.CountUnusable(idc)
                    || idc.Expired > storage.CountExpired(ServiceRecord.Blobnode, idc)
                )
        );

    /// <summary>Replaces the obstacle with its root cause, if a faulty member or outdated disk statistics only make
    /// hosts or volumes appear to be missing.</summary>
    private static ClientAnswer? Explain(DiskAnalysis storage, ClientAnswer? answer)
    {
        if (
            answer
            is not (
                { Obstacle: WriteObstacle.Hosts or WriteObstacle.Volumes or WriteObstacle.CodeModes }
                or { IsUnexplained: true }
            )
        )
        {
            return answer;
        }

        // If heartbeats of running hosts expire, blame a hung member even if it still takes part in raft.
        var isRecovering = AreHostsRecovering(storage, answer);
        return Blame(WriteObstacle.Hangs, member => member.IsHung || (isRecovering && member.Http == HttpState.Hung))
            ?? Blame(WriteObstacle.Vanished, member => member.BlocksHeartbeats)
            ?? Blame(WriteObstacle.CutOff, member => member.Raft == RaftStanding.Partitioned)
            ?? (
                isRecovering && !answer.IsUnexplained
                    ? answer with
                    {
                        Obstacle = WriteObstacle.Returning,
                        Where = [],
                    }
                    : answer
            );

        ClientAnswer? Blame(WriteObstacle obstacle, Func<MemberHealth, bool> isAtFault) =>
            storage.Raft.Members.Any(isAtFault)
                ? answer with
                {
                    Obstacle = obstacle,
                    Where = [.. storage.Raft.Members.Where(isAtFault).Select(member => member.Name)],
                    MayBeHung = storage.Raft.Members.Where(isAtFault).Any(member => member.MayBeHung),
                }
                : null;
    }
}
