namespace Clustermgr.Sources.Hosts;

public sealed record ProbeHistory
{
    public static readonly ProbeHistory None = new();

    public ProbeOutcome? Last { get; private init; }

    /// <summary>The confirmed outcome. A failure needs two consecutive probes; a success needs only one.</summary>
    public ProbeOutcome? Verdict { get; private init; }

    /// <summary>When the verdict last changed between success and failure.</summary>
    public DateTimeOffset Since { get; private init; }

    public bool HasAnswered { get; private init; }

    public Latency Latency { get; private init; }

    /// <summary>Disks that clustermgr lists as normal, and that the blobnode has not loaded.</summary>
    public ImmutableArray<DiskChunks> MissingDisks { get; private init; } = [];

    /// <summary>Disks that clustermgr lists as normal, and that the blobnode reports as broken.</summary>
    public ImmutableArray<DiskChunks> FailedDisks { get; private init; } = [];

    /// <summary>When the blobnode last rejected a request for /stat.</summary>
    public DateTimeOffset? RejectedAt { get; private init; }

    public string? LocalReason { get; private init; }

    /// <summary>True after a first failed probe, until the next probe confirms or clears the failure.</summary>
    public bool IsUndecided => Last is not (null or ProbeOutcome.Answers) && Verdict is null or ProbeOutcome.Answers;

    /// <param name="expected">The disks that clustermgr listed as normal before the probe was sent.</param>
    public ProbeHistory Add(ProbeResult result, ImmutableArray<DiskChunks> expected, DateTimeOffset at)
    {
        if (result.Outcome == ProbeOutcome.Answers)
        {
            var missing = expected.RemoveAll(disk => result.Disks?.Any(loaded => loaded.Id == disk.Id) is not false);
            var failed = result.Disks is null
                ? FailedDisks
                : expected.RemoveAll(disk => !result.Disks.Any(loaded => loaded.Id == disk.Id && loaded.IsBroken));
            return new()
            {
                Last = result.Outcome,
                Verdict = result.Outcome,
                Since = Verdict == ProbeOutcome.Answers ? Since : at,
                HasAnswered = true,
                Latency = Latency.Add(result.Took, result.WasLate),
                MissingDisks = missing.SequenceEqual(MissingDisks) ? MissingDisks : missing,
                FailedDisks = failed.SequenceEqual(FailedDisks) ? FailedDisks : failed,
                RejectedAt = result.IsRejected ? at : RejectedAt,
            };
        }
        if (Last is null or ProbeOutcome.Answers)
        {
            return this with { Last = result.Outcome };
        }
        // A hung process stops accepting connections once its backlog is full.
        var isStillHung = Verdict == ProbeOutcome.Hung && result.Outcome == ProbeOutcome.Unreachable;
        return this with
        {
            Last = result.Outcome,
            Verdict = isStillHung ? ProbeOutcome.Hung : result.Outcome,
            Since = IsUndecided ? at : Since,
            LocalReason = result.LocalReason,
            Latency = result.Outcome == ProbeOutcome.Refused ? default : Latency,
        };
    }
}

public record HostRecord(string Service, string Url, string Idc)
{
    /// <summary>When clustermgr first reported the host's heartbeat as expired; null while it is live.</summary>
    public DateTimeOffset? ExpiredSince { get; init; }

    /// <summary>Whether the exporter ever saw the host live. If not, it may have been retired long ago.</summary>
    public bool WasLive { get; init; }

    public ProbeHistory Probes { get; init; } = ProbeHistory.None;

    public string Name => Url.Split("://")[^1];

    public bool IsBlobnode => Service == ServiceRecord.Blobnode;
}

/// <summary>The registered blobnodes, proxies and schedulers. They are kept while the list of services cannot be
/// read.</summary>
public sealed class HostRecords(ImmutableArray<HostRecord> all, ImmutableDictionary<string, DateTimeOffset> listedAt)
{
    public static readonly HostRecords None = new([], []);

    /// <summary>Sorted by service, with live hosts first.</summary>
    public ImmutableArray<HostRecord> All => all;

    /// <summary>When the heartbeats of each service were last read.</summary>
    public ImmutableDictionary<string, DateTimeOffset> ListedAt => listedAt;

    /// <summary>The hosts with an abnormal heartbeat or probe result. The analysis examines only these few hosts at
    /// each poll.</summary>
    public ImmutableArray<HostRecord> Suspects { get; } =
        all.RemoveAll(host =>
            host
                is {
                    ExpiredSince: null,
                    Probes:
                    {
                        Verdict: null or ProbeOutcome.Answers,
                        Latency.IsSlow: false,
                        MissingDisks.IsEmpty: true,
                        FailedDisks.IsEmpty: true
                    }
                }
        );

    /// <summary>The services and IDCs that probes have reached. Blobnodes are excluded if none responds any more,
    /// because a new firewall is more likely than the loss of all blobnodes.</summary>
    public IReadOnlySet<(string Service, string Idc)> Reached => field ??= FindReached();

    public HostRecord? Find(string url) => all.FirstOrDefault(host => host.Url == url);

    /// <summary>Applies an update to every host. Returns the same instance if no host changes.</summary>
    public HostRecords Select(Func<HostRecord, HostRecord> update) =>
        ImmutableArray.CreateRange(all, update) is var next && next.SequenceEqual(all) ? this : new(next, listedAt);

    private HashSet<(string, string)> FindReached()
    {
        var isAnyBlobnodeReached = all.Any(host => host is { IsBlobnode: true, Probes.Verdict: ProbeOutcome.Answers });
        return
        [
            .. all.Where(host => host.Probes.HasAnswered && (isAnyBlobnodeReached || !host.IsBlobnode))
                .Select(host => (host.Service, host.Idc)),
        ];
    }
}
