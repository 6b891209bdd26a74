using Clustermgr.Client;
using Clustermgr.Formatting;
using Clustermgr.Parsing;
using Clustermgr.Sources;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Scheduler;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Stat;
using Clustermgr.Sources.Switches;
using Clustermgr.Timing;

namespace Clustermgr.Collection;

/// <summary>Sends the requests to one cluster's members, and holds the collector of each source.</summary>
public sealed class ClusterCollector(
    ImmutableArray<ClustermgrClient> clients,
    ClusterState state,
    SteadyClock clock,
    RequestObserver? requestObserver = null
)
{
    public ClusterState State => state;

    public SwitchCollector Switches => field ??= new(this);

    public DiskCollector Disks => field ??= new(this);

    public DiskQueries DiskQueries => field ??= new(this);

    public NormalDiskCollector NormalDisks => field ??= new(this);

    public ServiceCollector Services => field ??= new(this);

    public VolumeCollector Volumes => field ??= new(this);

    public UnitReader Units => field ??= new(this);

    public LostUnitCollector LostUnits => field ??= new(this);

    /// <summary>Null if polling of schedulers is disabled.</summary>
    public SchedulerCollector? Schedulers { get; init; }

    /// <summary>Null if probes are disabled.</summary>
    public ProbeCollector? Probes { get; init; }

    /// <summary>Null if reading of disk I/O counters is disabled.</summary>
    public DiskIoCollector? DiskIo { get; internal set; }

    /// <summary>Null if the cluster has no access service to read.</summary>
    public AccessCollector? Access { get; init; }

    public SteadyClock Clock => clock;

    public async Task CollectStatAsync(int member, CancellationToken ct)
    {
        try
        {
            var answer = WithSteadyTime(await clients[member].GetStatAsync(ct));
            if (state.Snapshot.Members is [{ Up: false }])
            {
                answer = await clients[member].RejectLoadBalancerAsync(answer, ct);
            }
            state.Apply(before => before.Apply(member, answer));
            // Report the outcome from the snapshot: a forwarded response is detected only when it is applied.
            var outcome = state.Snapshot.Members[member].Outcome ?? answer.Outcome;
            NotifyCompleted(member, Endpoint.Stat, answer with { Outcome = outcome });
        }
        catch (Exception e) when (!ct.IsCancellationRequested && !Heap.IsExhausted(e))
        {
            // Record an unexpected exception as a failed poll, so that the member's old values go stale. Lack of memory
            // says nothing about the member, and ends the process if it lasts.
            var failure = new Answer<StatReading>(Outcome.Invalid, null, "a bug in this program; see its log");
            state.Apply(before => before.Apply(member, failure with { At = before.At }));
            throw;
        }
    }

    /// <param name="apply">Applies the value in the same update that counts the request, since every update triggers an
    /// analysis. Null if the caller applies the value later.</param>
    internal async Task<Answer<T>> AskAsync<T>(
        int member,
        Endpoint endpoint,
        Func<ClustermgrClient, Task<Answer<T>>> send,
        Func<ClusterSnapshot, T, DateTimeOffset, ClusterSnapshot>? apply = null
    )
        where T : class
    {
        var answer = WithSteadyTime(await send(clients[member]));
        NotifyCompleted(member, endpoint, answer);
        state.Apply(before =>
        {
            // Without a quorum, every read fails, and the lost quorum is the finding.
            var hasFailed = answer.Outcome != Outcome.Ok && before.LinearizableReadUp is not false;
            var counted = before
                .CountRequest(member, endpoint, answer.Outcome, answer.At, answer.Took)
                .NoteRead(
                    LabelNames.ToLabel(endpoint),
                    answer.Request,
                    hasFailed ? LabelNames.ToLabel(answer.Outcome) : null,
                    answer.At
                );
            return answer.Value is { } value && apply is not null ? apply(counted, value, answer.At) : counted;
        });
        return answer;
    }

    /// <summary>Replaces the response's wall-clock timestamp with monotonic time, which is used for all ages.</summary>
    private Answer<T> WithSteadyTime<T>(Answer<T> answer)
        where T : class => answer with { At = clock.Now };

    private void NotifyCompleted<T>(int member, Endpoint endpoint, Answer<T> answer)
        where T : class =>
        requestObserver?.Invoke(
            new CompletedRequest(
                state.Snapshot.Cluster,
                state.Snapshot.Members[member].Name,
                endpoint,
                answer.Outcome,
                answer.Took,
                answer.Detail
            )
        );
}
