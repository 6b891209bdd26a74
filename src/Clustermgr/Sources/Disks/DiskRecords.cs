using Clustermgr.Formatting;

namespace Clustermgr.Sources.Disks;

/// <summary>The disks that are not normal, merged from the latest list of each state.</summary>
public sealed record DiskRecords : ISourceRecord
{
    public static readonly DiskRecords None = new();

    public ImmutableSortedDictionary<DiskState, DiskList> Lists
    {
        get;
        init
        {
            field = value;
            ReadAt = Has(DiskState.Broken) && Has(DiskState.Repairing) ? value.Values.Max(list => list.ReadAt) : null;
        }
    } = ImmutableSortedDictionary<DiskState, DiskList>.Empty;

    public ImmutableArray<DiskRecord> All { get; private init; } = [];

    public ILookup<string, DiskRecord> ByHost { get; private init; } =
        Array.Empty<DiskRecord>().ToLookup(record => record.Disk.Host);

    /// <summary>When each disk was seen to fail, by ID; null if it was repaired before the exporter started.</summary>
    public ImmutableDictionary<ulong, DateTimeOffset?> FailedAt { get; private init; } = [];

    /// <summary>Outlasts the lists, because even a stale list can be newer than the statistics in /stat.</summary>
    public ImmutableDictionary<DiskState, ListedCounts> Counts { get; private init; } = [];

    /// <summary>The states whose lists were read completely at least once.</summary>
    private ImmutableHashSet<DiskState> OnceWhole { get; init; } = [];

    /// <summary>The disks that are displayed and tracked: at most <see cref="Thresholds.MaxDiskRows"/>.</summary>
    public ImmutableArray<DiskRecord> Disks { get; init; } = [];

    /// <summary>The most severe state whose disks may be incomplete, because of a row limit or a truncated list. Null
    /// if no disk is missing.</summary>
    public DiskState? FirstCut { get; init; }

    public bool Truncated => FirstCut is not null;

    /// <summary>When each disk was first seen in its state. Entries survive stale lists, so that an outage does not
    /// reset them, and are removed once a fresh list lacks the disk.</summary>
    public ImmutableDictionary<(ulong Id, DiskState State), DateTimeOffset> FirstSeen { get; init; } = [];

    /// <summary>For each repaired disk, by ID: whether a newer disk is registered at the same host and path. A disk has
    /// no entry while that is unknown.</summary>
    public ImmutableDictionary<ulong, bool> Replaced { get; init; } = [];

    /// <summary>The progress of repairs and drops, by disk ID, for the disks whose units were counted.</summary>
    public ImmutableDictionary<ulong, DiskProgress> Progress { get; init; } = [];

    /// <summary>When the newest list was read. Null unless both the broken and the repairing list are known, so that
    /// missing data does not look like a healthy cluster.</summary>
    public DateTimeOffset? ReadAt { get; private init; }

    /// <summary>When a round last read every list; null if none has.</summary>
    public DateTimeOffset? ListedAt { get; private init; }

    /// <summary>The first of the rounds since then, in each of which a list has failed; null without one.</summary>
    public DateTimeOffset? UnreadSince { get; private init; }

    /// <summary>The time from the first to the last of those rounds.</summary>
    public TimeSpan UnreadFor { get; private init; }

    /// <summary>Whether <see cref="FailedAt"/> has every disk that has failed so far.</summary>
    public bool KnowsAllFailures => OnceWhole.Contains(DiskState.Repairing) && OnceWhole.Contains(DiskState.Repaired);

    /// <summary>Starts from the failures that an earlier process knew.</summary>
    /// <param name="isRecent">Whether any other failure is new, even if its disk is repaired already.</param>
    public static DiskRecords Restore(ImmutableDictionary<ulong, DateTimeOffset?> failedAt, bool isRecent) =>
        new() { FailedAt = failedAt, OnceWhole = isRecent ? [.. DiskStates.Listed] : [] };

    /// <summary>Counts the running repairs as old: a one-off check has not seen them begin.</summary>
    internal DiskRecords WithOldRepairs() =>
        this with
        {
            FailedAt = FailedAt.SetItems(
                All.Where(disk => disk.State == DiskState.Repairing)
                    .Select(disk => KeyValuePair.Create(disk.Disk.Id, (DateTimeOffset?)DateTimeOffset.MinValue))
            ),
        };

    public bool Has(DiskState kind) => Lists.ContainsKey(kind);

    /// <summary>Whether a disk is broken, repairing, repaired or dropped. The list of normal disks may still contain
    /// such a disk for five minutes.</summary>
    public bool HasLeftService(ulong disk)
    {
        foreach (var state in FirstSeen.IsEmpty ? [] : DiskStates.Listed)
        {
            if (state != DiskState.Dropping && FirstSeen.ContainsKey((disk, state)))
            {
                return true;
            }
        }
        return false;
    }

    public bool IsWhole(DiskState kind) => Lists.GetValueOrDefault(kind) is { Truncated: false };

    /// <summary>Whether to count a disk's units again. An empty disk is checked once more, because a volume that was
    /// being created during the repair or drop can still place a unit there.</summary>
    public bool HasToBeRead(DiskRecord record, DateTimeOffset now) =>
        record.IsUnderWay
        || Progress.GetValueOrDefault(record.Disk.Id) is not { IsDone: true, ReadAt: var readAt }
        || (readAt < record.SettledAt && now >= record.SettledAt);

    /// <summary>Describes a disk's state briefly, such as "repaired, 3 units left".</summary>
    public Message Describe(DiskRecord record)
    {
        var state = Message.ForState(record.State.Name);
        // Omit the progress of ongoing repairs and drops, which is shown in a separate table.
        var more =
            record.IsUnderWay ? null
            : Replaced.GetValueOrDefault(record.Disk.Id) ? Message.ForState("replaced")
            : Progress.GetValueOrDefault(record.Disk.Id) is { } progress
                ? (
                    progress.IsDone
                        ? Message.ForState("empty")
                        : Messages.Left(
                            Message.ForCount(progress.Left, "unit", Pluralizer.Count(progress.Left, "unit"))
                        )
                )
            : record.IsRepaired ? Message.ForState("not replaced")
            : null;
        return more is null ? state : Messages.List(state, more);
    }

    /// <summary>
    /// Applies the lists of one round. Broken and repairing disks are applied together or not at all, so that a disk
    /// that moves between the two lists does not disappear.
    /// </summary>
    public DiskRecords Apply(
        IReadOnlyDictionary<DiskState, DiskList> round,
        DateTimeOffset at,
        HostChunks? normal = null
    )
    {
        var both = round.ContainsKey(DiskState.Broken) && round.ContainsKey(DiskState.Repairing);
        var next = WithLists(
            Lists.SetItems(round.Where(list => both || list.Key is not (DiskState.Broken or DiskState.Repairing))),
            at,
            normal
        );
        var failed = next
            .All.Where(disk => disk.State is DiskState.Broken or DiskState.Repairing or DiskState.Repaired)
            .ToList();
        var hasFailed = round.Count < DiskStates.Listed.Length;
        var known = hasFailed
            ? FailedAt
            : FailedAt.RemoveRange(FailedAt.Keys.Except(failed.Select(disk => disk.Disk.Id)));
        return next with
        {
            FailedAt = known.AddRange(
                from disk in failed
                where !known.ContainsKey(disk.Disk.Id)
                let isNew = disk.State != DiskState.Repaired || OnceWhole.Contains(disk.State)
                select KeyValuePair.Create(disk.Disk.Id, isNew ? at : (DateTimeOffset?)null)
            ),
            ListedAt = hasFailed ? ListedAt : at,
            UnreadSince = hasFailed ? UnreadSince ?? at : null,
            UnreadFor = hasFailed ? at - (UnreadSince ?? at) : default,
            OnceWhole = OnceWhole.Union(next.Lists.Keys.Where(next.IsWhole)),
            Counts = Counts
                .RemoveRange(next.Lists.Keys)
                .AddRange(next.Lists.Keys.Where(next.IsWhole).ToDictionary(state => state, next.Count)),
        };
    }

    private ListedCounts Count(DiskState state) =>
        new(
            Lists[state].ReadAt,
            All.Where(disk => disk.State == state).CountBy(disk => disk.Disk.Idc).ToImmutableDictionary()
        );

    /// <summary>Determines which repaired disks were replaced: a disk registered later at the same host and path is the
    /// replacement, whatever its state.</summary>
    /// <param name="added">Disks registered after the normal disks were last listed.</param>
    public DiskRecords WithReplaced(HostChunks? normal, IEnumerable<DiskReading>? added = null)
    {
        var newest = All.Select(disk => disk.Disk)
            .Concat(added ?? [])
            .GroupBy(disk => (disk.Host, disk.Path))
            .ToDictionary(place => place.Key, place => place.Max(disk => disk.Id));
        return this with
        {
            Replaced = Disks
                .Where(disk => disk.IsRepaired)
                .Select(disk =>
                    (
                        disk.Disk.Id,
                        IsReplaced: newest[(disk.Disk.Host, disk.Disk.Path)] > disk.Disk.Id
                        || Replaced.GetValueOrDefault(disk.Disk.Id)
                            ? true
                            : normal?.HasReplaced(disk.Disk)
                                ?? (Replaced.TryGetValue(disk.Disk.Id, out var before) ? before : null)
                    )
                )
                .Where(disk => disk.IsReplaced is not null)
                .ToImmutableDictionary(disk => disk.Id, disk => disk.IsReplaced!.Value),
        };
    }

    /// <summary>Merges the lists. A disk that changed state between two requests gets the state that was read last.
    /// Dropping is only a flag in clustermgr, so any other state overrides it.</summary>
    /// <param name="normal">Used to hide replaced disks first if there are too many disks to display.</param>
    public DiskRecords WithLists(
        ImmutableSortedDictionary<DiskState, DiskList> lists,
        DateTimeOffset at,
        HostChunks? normal
    )
    {
        var states = new SortedDictionary<ulong, (DiskReading Disk, DiskState Kind)>();
        foreach (var (kind, list) in lists.OrderBy(list => (list.Key != DiskState.Dropping, list.Value.ReadAt)))
        {
            foreach (var disk in list.Rows)
            {
                states[disk.Id] = (disk, kind);
            }
        }
        DiskRecord[] disks =
        [
            .. states.Values.Select(entry => new DiskRecord(
                entry.Disk,
                entry.Kind,
                FirstSeen.TryGetValue((entry.Disk.Id, entry.Kind), out var since) ? since : at
            )),
        ];
        var wanted =
            disks.Length <= Thresholds.MaxDiskRows
                ? disks
                :
                [
                    .. disks
                        .Where(disk => disk.IsUnderWay || normal?.HasReplaced(disk.Disk) is not true)
                        .OrderBy(disk => disk.State)
                        // A disk that has just been emptied may be pulled soon, and can still hold units.
                        .ThenByDescending(disk =>
                            disk.IsUnderWay ? default : (disk.Since, disk.Disk.ChangedAt, disk.Disk.Id)
                        ),
                ];
        var unread = DiskStates.Listed.Where(kind => !lists.ContainsKey(kind)).ToHashSet();
        var remembered = FirstSeen
            .Where(seen => unread.Contains(seen.Key.State))
            .Concat(disks.Select(disk => KeyValuePair.Create((disk.Disk.Id, disk.State), disk.Since)));
        return this with
        {
            Lists = lists,
            All = [.. disks],
            ByHost = disks.ToLookup(record => record.Disk.Host),
            Disks = [.. wanted.Take(Thresholds.MaxDiskRows).OrderBy(disk => disk.Disk.Id)],
            FirstCut = lists
                .Where(list => list.Value.Truncated)
                .Select(list => (DiskState?)list.Key)
                .Append(wanted.ElementAtOrDefault(Thresholds.MaxDiskRows)?.State)
                .Min(),
            FirstSeen = remembered.ToImmutableDictionary(),

            // Keep all progress while a list is missing, so that an outage does not reset stall durations.
            Progress = unread.Count > 0 ? Progress : Progress.RemoveRange(Progress.Keys.Except(states.Keys)),
        };
    }

    static ClusterSnapshot ISourceRecord.DropStale(ClusterSnapshot snapshot)
    {
        var lists = snapshot.Disks.Lists;
        var stale = lists
            .Keys.Where(state => snapshot.IsStale(lists[state].ReadAt, snapshot.Settings.DiskInterval))
            .ToList();
        return stale.Count == 0
            ? snapshot
            : snapshot with
            {
                Disks = snapshot.Disks.WithLists(lists.RemoveRange(stale), snapshot.At, snapshot.HostChunks),
            };
    }

    static ClusterSnapshot ISourceRecord.CarryOver(ClusterSnapshot snapshot, ClusterSnapshot initial) => snapshot;
}

/// <summary>The number of disks in each IDC, by the last complete list of one state.</summary>
public sealed record ListedCounts(DateTimeOffset ReadAt, ImmutableDictionary<string, int> ByIdc);
