using System.Text.Json.Serialization;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Access;
using Clustermgr.Sources.Hosts;

namespace Clustermgr.Analysis.Clients;

/// <summary>What real clients get, from the counters of the access services.</summary>
[JsonConverter(typeof(NeverSerialized))]
public sealed class ClientRequests
{
    private static readonly TimeSpan LoadBalancerRetention = TimeSpan.FromMinutes(15);

    /// <summary>The key of all services together in <see cref="Verdicts"/>.</summary>
    private const string AllServices = "";

    private readonly bool _mayReadsFail;

    /// <param name="isReadOnly">Whether the cluster rejects all writes on purpose, so that they prove nothing.</param>
    public ClientRequests(HostAnalysis services, bool isReadOnly)
    {
        var (snapshot, memory) = (services.Snapshot, services.Raft.Memory);
        Snapshot = snapshot;
        _mayReadsFail = memory.IsAnyVolumeUnreadable || services.FindIdcsWithoutProxy().Any();
        Verdicts = snapshot.Access.All.ToDictionary(access => access.Name, access => Judge(access.Name, access.Window));
        Counted = snapshot.Access.All.RemoveAll(access =>
            GetState(access) is > AccessState.Failing and not AccessState.Shared
        );
        Dead =
        [
            .. snapshot
                .Canaries.Where(canary => canary.IsUnresponsive && !snapshot.IsCutOff)
                .Select(canary => canary.Access)
                .Union(Get(AccessState.Down).Select(access => access.Name)),
        ];

        (Window, Total) = (memory.Requests, memory.TotalRequests);
        (Deletions, Latency) = (memory.TotalDeletions, memory.Latency);
        var read = Counted.RemoveAll(access => access.Window.NewestAt <= Window.NewestAt);
        if (read.MaxBy(access => access.Window.NewestAt)?.Window.Samples[^1] is { } newest)
        {
            var sum = isReadOnly ? Sum(read) with { Writes = default } : Sum(read);
            Window = Window.Add(newest with { Traffic = sum }, TrafficWindow.Retention);
            var own = read.RemoveAll(access => access.IsShared);
            Total = Total.Add(Sum(own));
            Deletions = own.Aggregate(Deletions, (total, access) => total.Add(access.NewDeletions));
            Latency = Latency.Add(read, newest, snapshot);
        }
        (Writes, Reads) = Verdicts[AllServices] = Judge(AllServices, Window);

        Traffic Sum(ImmutableArray<AccessRecord> all) =>
            Traffic.Sum(all.Select(access => Classify(access.Window.Samples[^1].Traffic)));

        (RequestVerdict, RequestVerdict) Judge(string name, TrafficWindow window)
        {
            var (writes, reads) = memory.Verdicts.GetValueOrDefault(name, (RequestVerdict.None, RequestVerdict.None));
            return (
                (isReadOnly ? RequestVerdict.None : writes).Advance(
                    window,
                    traffic => isReadOnly ? default : traffic.Writes,
                    snapshot
                ),
                reads.Advance(window, traffic => Classify(traffic).AnsweredReads, snapshot)
            );
        }
    }

    public ClusterSnapshot Snapshot { get; }

    /// <summary>The services whose requests can page.</summary>
    public ImmutableArray<AccessRecord> Counted { get; }

    /// <summary>The services whose requests are all this cluster's, and so make up its rates and totals.</summary>
    public ImmutableArray<AccessRecord> Measured => Counted.RemoveAll(access => access.IsShared);

    internal Dictionary<string, (RequestVerdict Writes, RequestVerdict Reads)> Verdicts { get; }

    /// <summary>The requests through all counted services, across their restarts.</summary>
    public TrafficWindow Window { get; }

    /// <summary>The requests that were counted for this cluster since the exporter started.</summary>
    public Traffic Total { get; }

    /// <summary>The deletions since the exporter started. Deletions count toward no verdict.</summary>
    public RequestCount Deletions { get; }

    public ClientLatency Latency { get; }

    public RequestVerdict Writes { get; }
    public RequestVerdict Reads { get; }

    /// <summary>The names of the access services that do not respond.</summary>
    public ImmutableArray<string> Dead { get; }

    /// <summary>False if neither a member nor a host answers, because the exporter's own network may be down.</summary>
    public bool IsAnyDead =>
        !Dead.IsEmpty
        && (
            !Snapshot.AreAllMembersDown
            || Snapshot.Access.All.Any(access => access.Probes.Verdict is ProbeOutcome.Refused or ProbeOutcome.Hung)
        );

    /// <summary>Never true for a sidecar that lists only the services of its own host, because other hosts have
    /// services too.</summary>
    public bool AreAllDead =>
        IsAnyDead
        && Snapshot.Access.All.All(access => Dead.Contains(access.Name))
        && !(Snapshot.Settings.Role is SidecarWithPeers && Snapshot.Access.All.All(access => access.Url.IsLoopback));

    /// <summary>Whether the counters of a listed service are used, or will be once the service answers.</summary>
    public bool CanMeasure =>
        Snapshot.Access.All.Any(access =>
            !access.IsCanary
            && GetState(access) is var state
            && (
                state is <= AccessState.Down or AccessState.Shared
                || (state == AccessState.Unmeasured && access.ReadFailure is null)
            )
        );

    /// <summary>Whether a listed service has not been counted yet.</summary>
    public bool IsStarting =>
        Snapshot.Access.All.Any(access =>
            access is { IsCanary: false, ReadFailure: null } && GetState(access) == AccessState.Unmeasured
        );

    public IEnumerable<AccessRecord> Get(AccessState state) =>
        Snapshot.Access.All.Where(access => GetState(access) == state);

    public (RequestVerdict Writes, RequestVerdict Reads) GetVerdicts(AccessRecord access) => Verdicts[access.Name];

    public AccessState GetState(AccessRecord access) =>
        access switch
        {
            { Probes.Verdict: ProbeOutcome.Unreachable } when Snapshot.IsCutOff => AccessState.Unmeasured,
            { Probes.Verdict: ProbeOutcome.Refused or ProbeOutcome.Hung or ProbeOutcome.Unreachable } =>
                AccessState.Down,
            _ when Snapshot.At - access.SwitchedAt < LoadBalancerRetention => AccessState.LoadBalancer,
            { CountsSuccesses: null } or { Window.Samples.IsEmpty: true } => AccessState.Unmeasured,
            { CountsSuccesses: false } => AccessState.Unusable,
            { ReadFailure: not null } when Snapshot.At - access.ReadAt > Thresholds.RequestsStaleAfter =>
                AccessState.Unmeasured,
            { Listing.Clusters: [_, ..] served } when Snapshot.ClusterId is { } id && !served.Contains(id) =>
                AccessState.OtherCluster,
            _ when GetVerdicts(access) is not ({ Fails: false }, { Fails: false }) => AccessState.Failing,
            _ => access.IsShared ? AccessState.Shared : AccessState.Healthy,
        };

    /// <summary>Whether all writes through this service fail, at least at times, while writes through another
    /// service work.</summary>
    public bool FailsAllWrites(AccessRecord access) =>
        GetVerdicts(access).Writes is { Fails: true } writes
        && (
            writes.Answer == ClientCan.No
            || access.Window.Samples.Any(sample =>
                Snapshot.At - sample.At < TrafficWindow.Minute
                && sample.Traffic.Writes is { Failed: >= 3, FailedShare: >= RequestVerdict.NearlyAll }
            )
        )
        && Counted.Any(other => GetVerdicts(other).Writes.IsFresh);

    /// <summary>Whether writes or reads fail through this service, while the other services together work. If the
    /// others fail too or are dead, one page covers all services.</summary>
    public bool FailsAlone(AccessRecord access)
    {
        if (Counted.All(other => other.Name == access.Name))
        {
            return false;
        }
        var (writes, reads) = GetVerdicts(access);
        return (writes.Fails && DoOthersWork(access, traffic => traffic.Writes))
            || (reads.Fails && DoOthersWork(access, traffic => Classify(traffic).AnsweredReads));
    }

    /// <summary>Null if no request has failed, or if the requests may be those of another cluster.</summary>
    internal int? GetFailedPercent(RequestCount count) =>
        count is { Failed: > 0, FailedShare: { } share } && !Counted.Any(access => access.IsShared)
            ? Math.Clamp((int)Math.Round(100 * share), 1, share < 1 ? 99 : 100)
            : null;

    /// <summary>The requests per second of the last minute or more.</summary>
    public double? GetRate(Func<Traffic, RequestCount> kind) =>
        Measured.IsEmpty
            ? null
            : Measured
                .Select(access =>
                    access.Window.Sum(
                        traffic => kind(Classify(traffic)),
                        Snapshot.At,
                        TrafficWindow.Minute,
                        TrafficWindow.EnoughRequests
                    )
                )
                .Sum(recent => recent.Count.All / Math.Max(1, recent.Length.TotalSeconds));

    /// <summary>The share of the requests that currently fails. Each service has its own period, so failures that
    /// move between them can count twice, or not at all. The share is therefore kept between the best and the worst
    /// reading of all services together.</summary>
    public double? GetFailedShare(Func<Traffic, RequestCount> kind)
    {
        var current = Measured
            .Select(access => access.Window.GetCurrent(Select, Snapshot.At, Snapshot.Settings.Paging.FailingShare))
            .ToList();
        if (CombineShares(current) is not { } share)
        {
            return null;
        }
        var longest = current.Max(period => period.Length);
        var readings = Measured
            .SelectMany(access => access.Window.Samples.Where(sample => access.Window.NewestAt - sample.At <= longest))
            .ToLookup(sample => sample.At, sample => (Select(sample.Traffic), sample.Length));
        // If a reading lacks a service, its share can be too high or too low, and cannot serve as a limit.
        return readings.All(reading => reading.Count() == Measured.Length)
            ? Math.Clamp(share, readings.Min(CombineShares) ?? 0, readings.Max(CombineShares) ?? 1)
            : share;

        RequestCount Select(Traffic traffic) => kind(Classify(traffic));
    }

    /// <summary>Returns when writes or reads last began and ceased to fail, through all services or one of them; null
    /// unless the requests still count as failing.</summary>
    public (DateTimeOffset From, DateTimeOffset To)? FindFailure(bool ofReads)
    {
        var failing = Counted
            .Select(access => (access.Window, Verdicts: GetVerdicts(access)))
            .Append((Window, Verdicts: (Writes, Reads)))
            .Where(source => (ofReads ? source.Verdicts.Reads : source.Verdicts.Writes).ForIncidents.Fails)
            .Select(source =>
                source.Window.FindLastFailure(
                    traffic => ofReads ? Classify(traffic).AnsweredReads : traffic.Writes,
                    Snapshot.Settings.Paging.FailingShare
                )
            )
            .OfType<(DateTimeOffset From, DateTimeOffset To)>()
            .ToList();
        return failing.Count == 0 ? null : (failing.Min(run => run.From), failing.Max(run => run.To));
    }

    /// <summary>Says why the requests of some or all services are not counted; null if all are.</summary>
    public Message? DescribeGap() =>
        Snapshot.Access.All.IsEmpty ? Messages.RequestsNotMeasured
        : Snapshot.Access.All.Where(access => !Measured.Contains(access)).ToList() is [var first, ..] others
            ? (others.Count == 1 ? DescribeGap(first) : Messages.AndOthers(DescribeGap(first), others.Count - 1))
        : null;

    internal Message DescribeGap(AccessRecord access) =>
        GetState(access) switch
        {
            AccessState.Down => Messages.IsDown(access.Name),
            AccessState.LoadBalancer => Messages.AccessIsBalanced(access.Name),
            AccessState.Unusable => access switch
            {
                { Counters.HidesApi: true } => Messages.AccessHidesApi(access.Name),
                { Listing.Clusters: [] } => Messages.AccessIsForeign(access.Name),
                _ => Messages.AccessHidesSuccesses(access.Name),
            },
            AccessState.Shared or AccessState.Failing when access.Listing is null => Messages.AccessMayBeShared(
                access.Name
            ),
            AccessState.Shared or AccessState.Failing => Messages.AccessIsShared(access.Name),
            AccessState.OtherCluster => Messages.AccessOfOtherCluster(access.Name),
            _ => access.ReadFailure is { } failure
                ? Message.Verbatim($"{access.Name}: {failure}")
                : Messages.AccessNotMeasuredYet(access.Name),
        };

    /// <summary>Weighs the services by their rates, because their periods differ in length.</summary>
    private static double? CombineShares(IEnumerable<(RequestCount Count, TimeSpan Length)> services)
    {
        var (all, failed) = (0.0, 0.0);
        foreach (var (count, length) in services)
        {
            all += count.All / Math.Max(1, length.TotalSeconds);
            failed += count.Failed / Math.Max(1, length.TotalSeconds);
        }
        return all > 0 ? failed / all : null;
    }

    /// <summary>Compares the moments of the service's newest failures, because a fault can come in waves.</summary>
    private bool DoOthersWork(AccessRecord access, Func<Traffic, RequestCount> kind)
    {
        const int Moments = 4;
        var share = Snapshot.Settings.Paging.FailingShare;
        var others = (
            from own in access.Window.Samples
            join all in Window.Samples on own.At equals all.At
            select (HasFailed: kind(own.Traffic).ShowsFault(share), Count: kind(all.Traffic).Since(kind(own.Traffic)))
        )
            .ToList()
            .FindAll(sample => sample.Count.All > 0);
        var compared = others.Exists(sample => sample.HasFailed) ? others.FindAll(sample => sample.HasFailed) : others;
        var sum = default(RequestCount);
        for (var age = 1; age <= compared.Count && (age <= Moments || sum.All < TrafficWindow.EnoughRequests); age++)
        {
            sum = sum.Add(compared[^age].Count);
        }
        return sum.FailedShare < share;
    }

    /// <summary>Reads that ended early count as failed only if something else shows a fault.</summary>
    private Traffic Classify(Traffic traffic) =>
        _mayReadsFail
        || (traffic.Writes.FailedShare >= RequestVerdict.NearlyAll && traffic.CutShort > traffic.Reads.Succeeded)
            ? new(traffic.Writes, traffic.Reads.Add(new RequestCount(0, traffic.CutShort)), 0)
            : traffic;
}
