using Clustermgr.Sources.Disks;

namespace Clustermgr.Sources.Hosts;

/// <summary>What the recent probes of one process have shown.</summary>
public sealed record ProbeHistory
{
    public static readonly ProbeHistory None = new();

    public static readonly ProbeHistory AnsweredEarlier = new() { HasAnswered = true };

    public ProbeOutcome? Last { get; private init; }

    /// <summary>The confirmed outcome. A failure needs two consecutive probes; a success needs only one.</summary>
    public ProbeOutcome? Verdict { get; private init; }

    /// <summary>When the verdict last changed between success and failure.</summary>
    public DateTimeOffset Since { get; private init; }

    public bool HasAnswered { get; private init; }

    /// <summary>When the probes began to fail; null unless they do.</summary>
    public DateTimeOffset? FailingSince => Verdict is null or ProbeOutcome.Answers ? null : Since;

    public Latency Latency { get; private init; }

    /// <summary>The ids of the working disks that the blobnode listed in its answer to the last probe.</summary>
    public ImmutableArray<ulong> LoadedDisks { get; private init; } = [];

    /// <summary>Disks that clustermgr lists as normal, and that the blobnode has not loaded.</summary>
    public ImmutableArray<DiskChunks> MissingDisks { get; private init; } = [];

    /// <summary>Disks that clustermgr lists as normal, and that the blobnode reports as broken.</summary>
    public ImmutableArray<DiskChunks> FailedDisks { get; private init; } = [];

    /// <summary>Working disks that the blobnode has loaded, and that clustermgr did not list as normal.</summary>
    public ImmutableArray<LoadedDisk> UnlistedDisks { get; private init; } = [];

    public DateTimeOffset UnlistedSince { get; private init; }

    /// <summary>When the blobnode last rejected a request for /stat.</summary>
    public DateTimeOffset? RejectedAt { get; private init; }

    public string? LocalReason { get; private init; }

    /// <summary>Whether a probe since the last response timed out behind the proxy of proxy_url.</summary>
    public bool MayBeHung { get; private init; }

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
            ImmutableArray<ulong> working =
            [
                .. from disk in result.Disks ?? [] where !disk.IsBroken orderby disk.Id select disk.Id,
            ];
            ImmutableArray<LoadedDisk> unlisted =
            [
                .. from disk in result.Disks ?? []
                where !disk.IsBroken && !expected.IsEmpty && !expected.Any(known => known.Id == disk.Id)
                orderby disk.Id
                select disk,
            ];
            var isUnlistedSame = unlisted.SequenceEqual(UnlistedDisks);
            return new()
            {
                UnlistedDisks = isUnlistedSame ? UnlistedDisks : unlisted,
                UnlistedSince = isUnlistedSame ? UnlistedSince : at,
                LoadedDisks = working.SequenceEqual(LoadedDisks) ? LoadedDisks : working,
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
            return this with { Last = result.Outcome, MayBeHung = result.MayBeHung, LoadedDisks = [] };
        }
        // A hung process stops accepting connections once its backlog is full.
        var isStillHung = Verdict == ProbeOutcome.Hung && result.Outcome == ProbeOutcome.Unreachable;
        return this with
        {
            Last = result.Outcome,
            Verdict = isStillHung ? ProbeOutcome.Hung : result.Outcome,
            Since = IsUndecided ? at : Since,
            MayBeHung = MayBeHung || result.MayBeHung,
            LocalReason = result.LocalReason,
            Latency = result.Outcome == ProbeOutcome.Refused ? default : Latency,
        };
    }
}
