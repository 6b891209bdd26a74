using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Hosts;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.History;

/// <summary>What tells that a blobnode, proxy, scheduler or access service has restarted, by its URL.</summary>
internal sealed class ProcessFacts
{
    public static readonly ProcessFacts None = new([], []);

    /// <summary>The start time that one process reports moves with its clock.</summary>
    private const double JitterSeconds = 5;

    /// <summary>Of each process that reports it. It is kept while the process is down.</summary>
    private readonly ImmutableDictionary<string, double> _startedAt;

    /// <summary>When each process that is down failed its first probe.</summary>
    private readonly ImmutableDictionary<string, DateTimeOffset> _downAt;

    private ProcessFacts(
        ImmutableDictionary<string, double> startedAt,
        ImmutableDictionary<string, DateTimeOffset> downAt
    ) => (_startedAt, _downAt) = (startedAt, downAt);

    public ProcessFacts Next(ClusterSnapshot old, ClusterSnapshot now)
    {
        var (startedAt, downAt) = (_startedAt, _downAt);
        foreach (var host in ReferenceEquals(old.Hosts, now.Hosts) ? [] : now.Hosts.All)
        {
            if (host.Probes.Last == ProbeOutcome.Answers)
            {
                downAt = downAt.IsEmpty || ReportsStart(host, now) ? downAt : downAt.Remove(host.Url);
            }
            else if (!downAt.ContainsKey(host.Url) && old.Hosts.Find(host.Url)?.Probes.Last == ProbeOutcome.Answers)
            {
                downAt = downAt.Add(host.Url, now.At);
            }
        }
        foreach (var start in ListNewStarts(old, now))
        {
            startedAt = startedAt.SetItem(start.Url, start.Seconds);
            downAt = downAt.TryGetValue(start.Url, out var at) && start.ReadAt > at ? downAt.Remove(start.Url) : downAt;
        }
        return (startedAt, downAt) == (_startedAt, _downAt) ? this : new(startedAt, downAt);
    }

    public void AddRestarts(ClusterSnapshot old, ClusterSnapshot now, List<ClusterChange> changes)
    {
        foreach (var start in ListNewStarts(old, now))
        {
            if (_startedAt.TryGetValue(start.Url, out var before) && start.Seconds > before + JitterSeconds)
            {
                Add(start.Url, DescribeRestart(start, old));
            }
        }
        // Without a start time, a restart looks like a firewall that was opened.
        foreach (var down in ReferenceEquals(old.Hosts, now.Hosts) ? [] : old.Hosts.All)
        {
            if (
                down.Probes.Last == ProbeOutcome.Refused
                && !ReportsStart(down, now)
                && now.Hosts.Find(down.Url)?.Probes.Last == ProbeOutcome.Answers
            )
            {
                var role = down.Service.ToLowerInvariant();
                Add(
                    down.Url,
                    _downAt.TryGetValue(down.Url, out var downAt)
                        ? UiMessages.AcceptsAgainSince(role, Format(downAt, now))
                        : UiMessages.AcceptsAgain(role)
                );
            }
        }
        foreach (var access in ReferenceEquals(old.Access, now.Access) ? [] : now.Access.All)
        {
            if (
                access.RestartedAt is { } at
                && old.Access.All.FirstOrDefault(known => known.Url == access.Url && known.RestartedAt != at)
                    is { } earlier
            )
            {
                Add(access.Name, UiMessages.RestartedAfter("access", Format(earlier.ReadAt, now)));
            }
        }

        void Add(string address, Message words) =>
            changes.Add(new(EventType.Restart, address.Split("://")[^1], false, words));
    }

    /// <summary>Each text of a restart, also a stored one, begins with the kind of process.</summary>
    public static string GetRole(ClusterChange restart) => $"{restart.Text.Arguments.FirstOrDefault()}";

    private static string Format(DateTimeOffset at, ClusterSnapshot snapshot) =>
        IncidentMarkdown.FormatTime(snapshot.ToWallClock(at));

    private static IEnumerable<Start> ListNewStarts(ClusterSnapshot old, ClusterSnapshot now) =>
        ReferenceEquals(old.DiskIo.Shards, now.DiskIo.Shards) && ReferenceEquals(old.Scheduler.Work, now.Scheduler.Work)
            ? []
            : ListStarts(now);

    private static IEnumerable<Start> ListStarts(ClusterSnapshot snapshot)
    {
        foreach (var (url, host) in snapshot.DiskIo.Shards)
        {
            if (host.Activity is { StartedAt: > 0 } activity)
            {
                yield return new(url, "blobnode", activity.StartedAt, activity.Shards.At);
            }
        }
        if (snapshot.Scheduler.Work is { StartedAt: > 0 } work)
        {
            yield return new(work.Host, "scheduler", work.StartedAt, work.ReadAt);
        }
    }

    private Message DescribeRestart(Start start, ClusterSnapshot old) =>
        _downAt.TryGetValue(start.Url, out var downAt) ? UiMessages.RestartedAt(start.Role, Format(downAt, old))
        : ListStarts(old).Where(known => known.Url == start.Url).ToList() is [var last, ..]
            ? UiMessages.RestartedAfter(start.Role, Format(last.ReadAt, old))
        : UiMessages.HasRestarted(start.Role);

    /// <summary>Of the schedulers, only the leading one is asked.</summary>
    private bool ReportsStart(HostRecord host, ClusterSnapshot now) =>
        _startedAt.ContainsKey(host.Url) && (host.IsBlobnode || host.Url == now.Scheduler.Host);

    /// <param name="Seconds">Unix time, by the clock of the process.</param>
    private readonly record struct Start(string Url, string Role, double Seconds, DateTimeOffset ReadAt);
}
