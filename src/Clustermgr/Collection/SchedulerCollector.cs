using System.Collections.Concurrent;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Client;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Hosts;
using Clustermgr.Sources.Scheduler;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Stat;
using Clustermgr.Sources.Switches;
using Clustermgr.Timing;

namespace Clustermgr.Collection;

/// <summary>Polls the leading scheduler for the state of the background tasks. Hosts come from the configuration or the
/// service list, and are tried in turn, with backoff while none responds. Each scheduler counts only its own errors, so
/// the other schedulers are polled too.</summary>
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
    private static readonly TimeSpan MaxPause = TimeSpan.FromMinutes(1);

    private ImmutableArray<Uri> _hosts = [];
    private ImmutableHashSet<string> _offline = [];
    private DateTimeOffset _notBefore;
    private DateTimeOffset _workNotBefore;
    private int _failures;

    /// <summary>The outcome of each request of this round that has reached a running scheduler.</summary>
    private readonly ConcurrentQueue<(string Path, Outcome Outcome)> _round = [];
    private SchedulerClient? _last;

    private readonly TaskErrorCounter _errors = new(state.Snapshot.Scheduler.Errors);

    /// <summary>Called with the URL of each scheduler that responds successfully and is not slow.</summary>
    public Action<Uri>? OnAnswer { get; init; }

    /// <summary>Whether a scheduler has gone down or recovered since the last round.</summary>
    public bool HasAnyChanged => !_hosts.IsEmpty && !_offline.SetEquals(Offline);

    private IEnumerable<string> Offline =>
        state
            .Analysis.Services.Hosts.Unhealthy.Where(host =>
                host.Service == ServiceRecord.Scheduler
                && (host.Liveness.IsUnavailable || host.Liveness == Liveness.NotAccepting)
            )
            .Select(host => host.Url);

    /// <summary>Polls the schedulers, unless backing off after failures. Returns false if no host is known.</summary>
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
        _round.Clear();
        var failed = await PollAsync(hosts, ct);
        NoteRound();
        if (failed is { } failure)
        {
            state.Apply(before => before.ApplySchedulerFailure(failure.Outcome, failure.Detail, failure.At));
            // Back off only after StaleAfter failures, so that a single failure does not make the data stale.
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

    private void NoteRound()
    {
        foreach (var path in _round.GroupBy(read => read.Path, read => read.Outcome))
        {
            var failures = path.Where(outcome => outcome != Outcome.Ok).ToList();
            var reason = UnreadSource.AreMany(failures.Count, path.Count()) ? LabelNames.ToLabel(failures[0]) : null;
            if (reason is not null || !state.Snapshot.Reads.Unread.IsEmpty)
            {
                state.Apply(before =>
                    before.NoteRead(
                        LabelNames.ToLabel(Endpoint.Scheduler),
                        $"{path.Key} of the schedulers",
                        reason,
                        clock.Now
                    )
                );
            }
        }
    }

    /// <summary>Returns a failure if no scheduler responds, and null otherwise.</summary>
    private async Task<Answer<SchedulerReading>?> PollAsync(ImmutableArray<Uri> hosts, CancellationToken ct)
    {
        Answer<SchedulerReading>? failure = null;
        List<(Uri Host, SchedulerReading? Reading)> followers = [];
        // Try the previous leader first, since it usually still leads.
        foreach (var host in hosts.OrderBy(host => host != _last?.Url))
        {
            var client = _last?.Url == host ? _last : connect(host);
            var answer = Complete(client, await client.GetStatsAsync(ct));
            if (answer.Value is { IsFromLeader: true } reading)
            {
                _last = client;
                var others = hosts.Where(other => other != host).Select(other => ReadAsync(connect(other), ct));
                CountErrors([(host, reading), .. await Task.WhenAll(others)]);
                Apply(client, reading, isForwarded: false, answer.At);
                await ReadWorkAsync(client, ct);
                return null;
            }
            if (answer.Value is null)
            {
                // Prefer reporting a rejected token: it is more useful than another host being down.
                failure = failure?.Outcome == Outcome.Auth ? failure : answer;
            }
            else
            {
                followers.Add((host, await AddErrorsAsync(client, answer.Value, ct)));
            }
        }
        if (followers.Count == 0)
        {
            return failure;
        }
        // The leader may be neither registered nor configured, so query it through a follower.
        var follower = connect(followers[0].Host);
        var forwarded = Complete(follower, await follower.GetLeaderStatsAsync(ct));
        var leaderReading = forwarded.Value is { IsFromLeader: true } ? forwarded.Value : null;
        CountErrors([.. followers, (null, leaderReading)]);
        if (leaderReading is not null)
        {
            Apply(follower, leaderReading, isForwarded: true, forwarded.At);
        }
        else
        {
            state.Apply(before =>
                before.ApplySchedulerFailure(
                    forwarded.Value is null ? forwarded.Outcome : Outcome.Invalid,
                    "the leading scheduler is not responding",
                    forwarded.At,
                    leaderAnswers: false
                )
            );
        }
        return null;
    }

    private async Task<(Uri, SchedulerReading?)> ReadAsync(SchedulerClient client, CancellationToken ct) =>
        (client.Url, await AddErrorsAsync(client, Complete(client, await client.GetStatsAsync(ct)).Value, ct));

    private async Task<SchedulerReading?> AddErrorsAsync(
        SchedulerClient client,
        SchedulerReading? stats,
        CancellationToken ct
    ) => stats is { Tasks.IsEmpty: true } ? Complete(client, await client.GetMetricsAsync(ct)).Value : stats;

    /// <summary>No verdict needs this answer, so a failure only leaves its series absent.</summary>
    private async Task ReadWorkAsync(SchedulerClient leader, CancellationToken ct)
    {
        if (clock.Now < _workNotBefore)
        {
            return;
        }
        _workNotBefore = clock.Now + SchedulerWork.Interval;
        if (Complete(leader, await leader.GetWorkAsync(ct)) is { Value: { } work, At: var at })
        {
            state.Apply(before =>
                before with
                {
                    Scheduler = before.Scheduler with
                    {
                        Work = work.After(before.Scheduler.Work, at) with { Host = before.Scheduler.Host },
                    },
                }
            );
        }
    }

    private void CountErrors(IEnumerable<(Uri? Host, SchedulerReading? Reading)> round)
    {
        var total = _errors.Add(
            [.. from read in round where read.Reading is not null select (read.Host, read.Reading)],
            clock.Now
        );
        state.Apply(before => before with { Scheduler = before.Scheduler with { Errors = total } });
    }

    private void Apply(SchedulerClient client, SchedulerReading reading, bool isForwarded, DateTimeOffset at) =>
        state.Apply(before => before.Apply(reading, client.Url.GetLeftPart(UriPartial.Authority), isForwarded, at));

    /// <param name="reason">Explains an empty result; has no final period.</param>
    private ImmutableArray<Uri> Hosts(out string reason)
    {
        reason = "";
        if (!cluster.Schedulers.IsDefaultOrEmpty)
        {
            return cluster.Schedulers;
        }
        var services = state.Snapshot.Services.Services;
        // Listing services needs a quorum. Without one, keep polling the known hosts.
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
        var selected = registered
            .Hosts.GroupBy(host => host.Idc)
            .SelectMany(idc => idc.Take(Thresholds.MaxPolledHosts));
        foreach (var host in registered.Hosts.Intersect(selected))
        {
            if (MemberUrl.ParseAddress(host.Host).Result is not { } address)
            {
                reason = "no registered scheduler has a valid address";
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

    /// <summary>Notifies the observers of a completed request, and stamps the response with monotonic time.</summary>
    private Answer<T> Complete<T>(SchedulerClient client, Answer<T> answer)
        where T : class
    {
        if (answer.Outcome == Outcome.Ok && answer.Took <= Latency.SlowAbove)
        {
            OnAnswer?.Invoke(client.Url);
        }
        // A dead scheduler, a firewall and a missing secret are reported as such, also if a proxy answers for them.
        var probe = state.Snapshot.Hosts.Find(client.Url.GetLeftPart(UriPartial.Authority))?.Probes.Last;
        var runs = answer.Outcome switch
        {
            Outcome.Ok or Outcome.Invalid or Outcome.TooLarge => true,
            Outcome.HttpError => cluster.Proxy is null || probe is null or ProbeOutcome.Answers,
            Outcome.Timeout => probe == ProbeOutcome.Answers,
            _ => false,
        };
        if (runs && answer.Request.Length > 0)
        {
            _round.Enqueue((answer.Request, answer.Outcome));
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
