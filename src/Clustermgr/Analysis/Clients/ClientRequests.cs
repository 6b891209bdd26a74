using Clustermgr.Configuration;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Access;
using Clustermgr.Sources.Hosts;

namespace Clustermgr.Analysis.Clients;

/// <summary>What real clients get, from the counters of the access services.</summary>
public sealed class ClientRequests
{
    /// <summary>From this share on, all requests count as failing.</summary>
    internal const double NearlyAll = 0.9;

    private static readonly TimeSpan LoadBalancerRetention = TimeSpan.FromMinutes(15);

    private readonly ClusterSnapshot _snapshot;
    private readonly bool _doAnyWritesWork;

    public ClientRequests(ClusterSnapshot snapshot)
    {
        _snapshot = snapshot;
        _doAnyWritesWork = snapshot.Access.All.Any(access =>
            access is { ReadFailure: null, FailingSince: null, Recent.Writes.FailedShare: 0 }
        );
        Measured = snapshot.Access.All.RemoveAll(access => GetState(access) > AccessState.Failing);
        Recent = Traffic.Sum(Measured.Select(access => access.Recent));
    }

    public ImmutableArray<AccessRecord> Measured { get; }

    public Traffic Recent { get; }

    /// <summary>The services that have been down, or failing, for longer than a restart or a burst.</summary>
    public IEnumerable<AccessRecord> Faulty => _snapshot.Access.All.Where(IsFaulty);

    /// <summary>Whether a service is neither known to work nor to be faulty.</summary>
    public bool IsUndecided =>
        _snapshot.Access.All.Any(access =>
            !IsFaulty(access)
            && GetState(access) is var state
            && (
                state is AccessState.Down or AccessState.Failing
                || (
                    state == AccessState.Unmeasured
                    && (
                        access.FailingSince is not null
                        || access is { IsCanary: false, ReadFailure: null, Intervals.IsEmpty: true }
                    )
                )
            )
        );

    public IEnumerable<AccessRecord> Get(AccessState state) =>
        _snapshot.Access.All.Where(access => GetState(access) == state);

    public AccessState GetState(AccessRecord access) =>
        access switch
        {
            { Probes.Verdict: ProbeOutcome.Refused or ProbeOutcome.Hung or ProbeOutcome.Unreachable } =>
                AccessState.Down,
            _ when _snapshot.At - access.SwitchedAt < LoadBalancerRetention => AccessState.LoadBalancer,
            { Clusters: null } or { Intervals.IsEmpty: true } => AccessState.Unmeasured,
            { Counters.HasSuccesses: false } => AccessState.Unusable,
            { ReadFailure: not null } when _snapshot.At - access.ReadAt > Thresholds.RequestsStaleAfter =>
                AccessState.Unmeasured,
            { Clusters: [_, ..] served } when _snapshot.ClusterId is { } id && !served.Contains(id) =>
                AccessState.OtherCluster,
            { Clusters.Count: > 1 } when !FailsAlone(access) => AccessState.Shared,
            _ => access.FailingSince is null ? AccessState.Healthy : AccessState.Failing,
        };

    /// <summary>Whether every write through this service fails, while those through another one work.</summary>
    public bool FailsAlone(AccessRecord access) =>
        _doAnyWritesWork && access.FailingSince is not null && access.Recent.Writes.Fails(NearlyAll);

    /// <summary>Requests per second, and the share that fails. The windows of the services differ in length.</summary>
    public (double? PerSecond, double? FailedShare) GetRate(Func<Traffic, RequestCount> kind)
    {
        var all = Measured.Sum(access => access.GetRate(kind(access.Recent).All));
        return (
            Measured.IsEmpty ? null : all,
            all > 0 ? Measured.Sum(access => access.GetRate(kind(access.Recent).Failed)) / all : null
        );
    }

    /// <summary>Adds the measured failures to what the members and the canary show.</summary>
    internal ClientAnswer? AddTo(ClientAnswer? answer, Func<Traffic, RequestCount> kind)
    {
        var share = _snapshot.Settings.Paging.FailingPercent / 100.0;
        var isOnPurpose = answer is { Answer: ClientCan.No, Obstacle: WriteObstacle.ReadOnly };
        var failing = Faulty
            .Where(access => GetState(access) == AccessState.Down || (!isOnPurpose && kind(access.Recent).Fails(share)))
            .ToList();
        if (failing.Count == 0 || answer is { Failing.IsEmpty: false })
        {
            return answer;
        }
        var (_, failed) = GetRate(kind);
        var areAll = failing.Count == _snapshot.Access.All.Length && !(failed < NearlyAll);
        var known =
            answer is { Obstacle: not null } && !isOnPurpose
                ? answer
                : new(
                    default,
                    WriteObstacle.Canary,
                    failing.Count == _snapshot.Access.All.Length
                        ? []
                        : [.. failing.Select(access => access.Name).Take(5)]
                );
        return known with
        {
            Answer = areAll || known.Answer == ClientCan.No ? ClientCan.No : ClientCan.Sometimes,
            Failing =
            [
                .. failing.Select(access =>
                    (access.Name, GetState(access) == AccessState.Down ? "no response" : "server errors")
                ),
            ],
            IsLasting = true,
            // The clients of a service that is down are not counted anywhere.
            FailedPercent =
                Get(AccessState.Down).Any() || failed is null
                    ? null
                    : (int)Math.Ceiling(Math.Round(100 * failed.Value, 3)),
        };
    }

    /// <summary>Says why the requests of some or all services are not counted; null if all are.</summary>
    public Message? DescribeGap() =>
        _snapshot.Access.All.IsEmpty ? Messages.RequestsNotMeasured
        : _snapshot.Access.All.Where(access => !Measured.Contains(access)).ToList() is [var first, ..] others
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
                { Clusters: [] } => Messages.AccessIsForeign(access.Name),
                _ => Messages.AccessHidesSuccesses(access.Name),
            },
            AccessState.Shared => Messages.AccessIsShared(access.Name),
            AccessState.OtherCluster => Messages.AccessOfOtherCluster(access.Name),
            _ => access.ReadFailure is { } failure
                ? Message.Verbatim($"{access.Name}: {failure}")
                : Messages.AccessNotMeasuredYet(access.Name),
        };

    private bool IsFaulty(AccessRecord access) =>
        GetState(access) switch
        {
            AccessState.Down => !_snapshot.AreAllMembersDown
                && _snapshot.At - access.Probes.Since >= _snapshot.Settings.Paging.GetDelay(PageTrigger.AccessDown),
            AccessState.Failing => _snapshot.At - access.FailingSince
                >= _snapshot.Settings.Paging.GetDelay(PageTrigger.RequestsFail),
            _ => false,
        };
}
