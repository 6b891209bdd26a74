namespace Clustermgr.Collection;

/// <summary>
/// Reads the background tasks from the scheduler that leads and folds them into the state of the cluster. The
/// schedulers' hosts come from the cluster's list of services or from the configuration. One host is asked at a time;
/// while none answers, attempts become less frequent. Errors are counted by each scheduler for itself, so all are
/// asked.
/// </summary>
/// <param name="connect">Creates a client that never sends clustermgr's token.</param>
public sealed class SchedulerCollector(
    ClusterConfig cluster,
    ExporterConfig config,
    Func<Uri, SchedulerClient> connect,
    ClusterState state,
    SteadyClock clock,
    RequestObserver? requestObserver = null
)
{
    /// <summary>Maximum pause between rounds while no host answers.</summary>
    private static readonly TimeSpan MaxPause = TimeSpan.FromMinutes(1);

    private ImmutableArray<Uri> _hosts = [];
    private ImmutableHashSet<string> _offline = [];
    private DateTimeOffset _notBefore;
    private int _failures;
    private SchedulerClient? _last;

    private const string LostBlobs = "lost blobs";

    /// <summary>By host and counter, as last read.</summary>
    private readonly Dictionary<(Uri Host, string Task), long> _errors = [];

    /// <summary>By counter, of all hosts. A sum that fell, when one of them restarts or is missing, would look like a
    /// restart of all: Prometheus would count every error again.</summary>
    private readonly Dictionary<string, long> _allErrors = (state.Snapshot.Scheduler.Reading?.Tasks ?? [])
        .SelectMany(GetCounters)
        .ToDictionary();

    /// <summary>Called with each scheduler that answers in time.</summary>
    public Action<Uri>? OnAnswer { get; init; }

    /// <summary>Whether a scheduler has failed or returned since the last round.</summary>
    public bool HasAnyChanged => !_hosts.IsEmpty && !_offline.SetEquals(Offline);

    private IEnumerable<string> Offline =>
        state
            .Analysis.Hosts.Unhealthy.Where(host =>
                host.Service == ServiceRecord.Scheduler
                && (host.Liveness.IsOut || host.Liveness == Liveness.NotAccepting)
            )
            .Select(host => host.Url);

    /// <summary>Runs one round; does nothing while it waits after failures.</summary>
    /// <returns>False when no host is known.</returns>
    public async Task<bool> CollectAsync(CancellationToken ct)
    {
        if (Hosts(out var reason) is not { Length: > 0 } hosts)
        {
            _hosts = [];
            if (state.Snapshot.Scheduler is not { Outcome: null } known || known.Detail != reason)
            {
                state.Apply(before => before.ApplySchedulerFailure(null, reason, clock.Now));
            }
            return false;
        }
        if (!hosts.SequenceEqual(_hosts) || HasAnyChanged)
        {
            (_hosts, _offline) = (hosts, [.. Offline]);
            _failures = 0;
            _notBefore = default;
        }
        if (clock.Now < _notBefore)
        {
            return true;
        }
        if (await AskAsync(hosts, ct) is { } failure)
        {
            state.Apply(before => before.ApplySchedulerFailure(failure.Outcome, failure.Detail, failure.At));
            // What is known must not go stale for a single failure.
            var pause = config.SchedulerInterval * Math.Pow(2, Math.Clamp(++_failures - config.StaleAfter, 0, 16));
            _notBefore = clock.Now + (pause < MaxPause ? pause : MaxPause) - (config.SchedulerInterval / 2);
        }
        else
        {
            _failures = 0;
            _notBefore = default;
        }
        return true;
    }

    /// <returns>The last failure when no host answers; null when one does.</returns>
    private async Task<Answer<SchedulerReading>?> AskAsync(ImmutableArray<Uri> hosts, CancellationToken ct)
    {
        Answer<SchedulerReading>? failure = null;
        SchedulerClient? follower = null;
        // The host that led last is asked first: normally the only request.
        foreach (var host in hosts.OrderBy(host => host != _last?.Url))
        {
            var client = _last?.Url == host ? _last : connect(host);
            var answer = Complete(client, await client.GetStatsAsync(ct));
            if (answer.Value is { IsLeaders: true } reading)
            {
                _last = client;
                var others = hosts.Where(other => other != host).Select(other => ReadAsync(connect(other), ct));
                var read = await Task.WhenAll(others);
                var isFirst = _allErrors.Count == 0;
                foreach (var (from, known) in read.Prepend((host, reading)))
                {
                    Count(from, known, isFirst);
                }
                Apply(client, WithAllErrors(reading), isForwarded: false, answer.At);
                return null;
            }
            if (answer.Value is null)
            {
                // A refused token says more than another host that is down.
                failure = failure?.Outcome == Outcome.Auth ? failure : answer;
            }
            else
            {
                follower ??= client;
            }
        }
        if (follower is null)
        {
            return failure;
        }
        // Whoever leads may be neither registered nor configured: the others forward to it.
        var forwarded = Complete(follower, await follower.GetLeaderStatsAsync(ct));
        if (forwarded.Value is { } leaders)
        {
            Apply(follower, WithAllErrors(leaders), isForwarded: true, forwarded.At);
        }
        else
        {
            state.Apply(before =>
                before.ApplySchedulerFailure(
                    forwarded.Outcome,
                    "the scheduler that leads does not answer",
                    forwarded.At,
                    leaderAnswers: false
                )
            );
        }
        return null;
    }

    private async Task<(Uri, SchedulerReading?)> ReadAsync(SchedulerClient client, CancellationToken ct) =>
        (client.Url, Complete(client, await client.GetStatsAsync(ct)).Value);

    /// <param name="isFirst">In the first round all errors count; later those of a new host are old.</param>
    private void Count(Uri host, SchedulerReading? reading, bool isFirst)
    {
        foreach (var (name, errors) in (reading?.Tasks ?? []).SelectMany(GetCounters))
        {
            var last = _errors.GetValueOrDefault((host, name), isFirst ? 0 : errors);
            _errors[(host, name)] = errors;
            _allErrors[name] = _allErrors.GetValueOrDefault(name) + (errors >= last ? errors - last : errors);
        }
    }

    private static IEnumerable<(string Name, long Errors)> GetCounters(TaskReading task) =>
        from counter in new[] { (Name: task.Task, task.Errors), (Name: LostBlobs, Errors: task.LostBlobErrors) }
        where counter.Errors is not null
        select (counter.Name, counter.Errors!.Value);

    private SchedulerReading WithAllErrors(SchedulerReading reading) =>
        new([
            .. reading.Tasks.Select(task =>
                task with
                {
                    Errors = GetSum(task.Task, task.Errors),
                    LostBlobErrors = GetSum(LostBlobs, task.LostBlobErrors),
                }
            ),
        ]);

    private long? GetSum(string name, long? own) =>
        own is { } errors ? _allErrors.GetValueOrDefault(name, errors) : null;

    private void Apply(SchedulerClient client, SchedulerReading reading, bool isForwarded, DateTimeOffset at) =>
        state.Apply(before => before.Apply(reading, client.Url.GetLeftPart(UriPartial.Authority), isForwarded, at));

    /// <param name="reason">Why there is no host, as a sentence without its full stop.</param>
    private ImmutableArray<Uri> Hosts(out string reason)
    {
        reason = "";
        if (!cluster.Schedulers.IsDefaultOrEmpty)
        {
            return cluster.Schedulers;
        }
        var services = state.Snapshot.Services.Services;
        // The list of services needs a quorum; without one the known hosts are still asked.
        if (services.IsEmpty && !_hosts.IsEmpty)
        {
            return _hosts;
        }
        if (!services.TryGetValue(ServiceRecord.Scheduler, out var registered))
        {
            reason = "no scheduler is registered";
            return [];
        }
        var hosts = ImmutableArray.CreateBuilder<Uri>();
        var asked = registered.Hosts.GroupBy(host => host.Idc).SelectMany(idc => idc.Take(Thresholds.MaxAskedHosts));
        foreach (var host in registered.Hosts.Intersect(asked))
        {
            if (MemberUrl.ParseAddress(host.Host, out _) is not { } address)
            {
                reason = "no registered scheduler has an address that can be asked";
            }
            else if (!cluster.CanReach(address))
            {
                reason = "the registered schedulers have loopback addresses; list them as schedulers";
            }
            else
            {
                hosts.Add(address.Url);
            }
        }
        return hosts.ToImmutable();
    }

    /// <summary>Reports a request, and gives its answer the steady time.</summary>
    private Answer<SchedulerReading> Complete(SchedulerClient client, Answer<SchedulerReading> answer)
    {
        if (answer.Outcome == Outcome.Ok && answer.Took <= Latency.SlowAbove)
        {
            OnAnswer?.Invoke(client.Url);
        }
        requestObserver?.Invoke(
            new CompletedRequest(
                cluster.Name,
                client.Url.Authority,
                Endpoint.Scheduler,
                answer.Outcome,
                answer.Took,
                answer.Detail
            )
        );
        return answer with { At = clock.Now };
    }
}
