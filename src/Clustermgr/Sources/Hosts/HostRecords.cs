namespace Clustermgr.Sources.Hosts;

/// <summary>What the probes of one process have shown.</summary>
public sealed record ProbeHistory
{
    public static readonly ProbeHistory None = new();

    /// <summary>Of the last probe; null before the first.</summary>
    public ProbeOutcome? Last { get; private init; }

    /// <summary>Two failures in a row decide; one answer does.</summary>
    public ProbeOutcome? Verdict { get; private init; }

    /// <summary>Since when the verdict has been an answer, or has been a failure.</summary>
    public DateTimeOffset Since { get; private init; }

    public bool HasAnswered { get; private init; }

    public Latency Latency { get; private init; }

    /// <summary>Disks that clustermgr lists as normal, and that the blobnode has not loaded.</summary>
    public ImmutableArray<DiskChunks> MissingDisks { get; private init; } = [];

    /// <summary>Disks that clustermgr lists as normal, and that the blobnode reports as broken.</summary>
    public ImmutableArray<DiskChunks> FailedDisks { get; private init; } = [];

    /// <summary>When the blobnode last rejected a request for /stat.</summary>
    public DateTimeOffset? RejectedAt { get; private init; }

    /// <inheritdoc cref="ProbeResult.LocalReason"/>
    public string? LocalReason { get; private init; }

    /// <summary>Whether the next probe decides.</summary>
    public bool IsUndecided => Last is not (null or ProbeOutcome.Answers) && Verdict is null or ProbeOutcome.Answers;

    /// <param name="expected">The disks that clustermgr listed as normal before the probe was sent.</param>
    public ProbeHistory Add(ProbeResult result, ImmutableArray<DiskChunks> expected, DateTimeOffset at)
    {
        if (result.Outcome == ProbeOutcome.Answers)
        {
            var missing = expected.RemoveAll(disk => result.Disks?.Any(loaded => loaded.Id == disk.Id) is not false);
            var failed = expected.RemoveAll(disk =>
                result.Disks?.Any(loaded => loaded.Id == disk.Id && loaded.IsBroken) is not true
            );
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

/// <summary>A registered blobnode, proxy or scheduler.</summary>
/// <param name="Service">As in <see cref="ServiceRecord"/>.</param>
public record HostRecord(string Service, string Url, string Idc)
{
    /// <summary>Since when clustermgr's list has had its heartbeat expired; null while it is live.</summary>
    public DateTimeOffset? ExpiredSince { get; init; }

    /// <summary>Whether it was ever live. Otherwise it may have been retired long ago.</summary>
    public bool WasLive { get; init; }

    public ProbeHistory Probes { get; init; } = ProbeHistory.None;

    /// <summary>host:port.</summary>
    public string Name => Url.Split("://")[^1];

    public bool IsBlobnode => Service == ServiceRecord.Blobnode;
}

/// <summary>The registered blobnodes, proxies and schedulers. They are kept while the list of services cannot be
/// read.</summary>
public sealed class HostRecords(ImmutableArray<HostRecord> all, ImmutableDictionary<string, DateTimeOffset> listedAt)
{
    public static readonly HostRecords None = new([], ImmutableDictionary<string, DateTimeOffset>.Empty);

    /// <summary>By service, then live ones first.</summary>
    public ImmutableArray<HostRecord> All => all;

    /// <summary>By service, when its heartbeats were last read.</summary>
    public ImmutableDictionary<string, DateTimeOffset> ListedAt => listedAt;

    /// <summary>The hosts of which a heartbeat or a probe shows anything unusual. Few hosts are, so the analysis of
    /// each poll looks only at these.</summary>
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

    /// <summary>The services and IDCs from which a probe has been answered. If no blobnode answers any more, a new
    /// firewall is likelier than the loss of all of them, and blobnodes are left out.</summary>
    public IReadOnlySet<(string Service, string Idc)> Reached => field ??= FindReached();

    public HostRecord? Find(string url) => all.FirstOrDefault(host => host.Url == url);

    /// <summary>Returns this instance if nothing changes.</summary>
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
