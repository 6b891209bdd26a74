namespace Clustermgr.Sources.Disks;

/// <summary>One list as one member answered it.</summary>
public sealed record DiskList(DateTimeOffset ReadAt, ImmutableArray<DiskReading> Rows, bool Truncated)
{
    /// <summary>Number of rows left out and texts shortened because they exceed a limit.</summary>
    public int Cuts { get; init; }
}

/// <summary>The disks that are not normal, from the newest answer of each list.</summary>
public sealed record DiskRecords
{
    public static readonly DiskRecords None = new();

    public ImmutableSortedDictionary<DiskState, DiskList> Lists { get; init; } =
        ImmutableSortedDictionary<DiskState, DiskList>.Empty;

    /// <summary>By ascending id, one row a disk.</summary>
    public ImmutableArray<DiskRecord> All { get; private init; } = [];

    /// <summary>The same, by the URL of their blobnode.</summary>
    public ILookup<string, DiskRecord> ByHost { get; private init; } =
        Array.Empty<DiskRecord>().ToLookup(record => record.Disk.Host);

    /// <summary>By id, when this exporter saw a disk fail; null if its repair had begun before the exporter's
    /// start.</summary>
    public ImmutableDictionary<ulong, DateTimeOffset?> FailedAt { get; private init; } = [];

    /// <summary>The lists that were read to their end at least once.</summary>
    private ImmutableHashSet<DiskState> OnceWhole { get; init; } = [];

    /// <summary>Those that are shown and followed: at most <see cref="Thresholds.MaxDiskRows"/>.</summary>
    public ImmutableArray<DiskRecord> Disks { get; init; } = [];

    /// <summary>The first list of which disks may be missing: there were more than the limit, or it did not end. Null
    /// if none are missing.</summary>
    public DiskState? FirstCut { get; init; }

    public bool Truncated => FirstCut is not null;

    /// <summary>When this exporter first saw a disk in a state. Kept while lists are stale, so that an outage does not
    /// reset it; removed when a list was read that does not contain the disk.</summary>
    public ImmutableDictionary<(ulong Id, DiskState State), DateTimeOffset> FirstSeen { get; init; } =
        ImmutableDictionary<(ulong Id, DiskState State), DateTimeOffset>.Empty;

    /// <summary>For repaired disks, by id: whether a newer disk is registered at the same path of the same host. Disks
    /// of which that is not known are absent.</summary>
    public ImmutableDictionary<ulong, bool> Replaced { get; init; } = ImmutableDictionary<ulong, bool>.Empty;

    /// <summary>The units that are left on each of these disks, by id, as far as they were read.</summary>
    public ImmutableDictionary<ulong, DiskProgress> Progress { get; init; } =
        ImmutableDictionary<ulong, DiskProgress>.Empty;

    /// <summary>When the newest list was read; null unless both the broken and the repairing disks are known, since an
    /// empty table would otherwise say that nothing is wrong.</summary>
    public DateTimeOffset? ReadAt =>
        Has(DiskState.Broken) && Has(DiskState.Repairing) ? Lists.Values.Max(list => list.ReadAt) : null;

    public bool Has(DiskState kind) => Lists.ContainsKey(kind);

    /// <summary>Whether a disk is broken, in repair, repaired or dropped. The list of normal disks may be five minutes
    /// older.</summary>
    public bool HasLeftService(string host, ulong disk) =>
        ByHost[host].Any(record => record.Disk.Id == disk && !record.IsDropping);

    /// <summary>Whether <see cref="All"/> has every disk in that state.</summary>
    public bool IsWhole(DiskState kind) => Lists.GetValueOrDefault(kind) is { Truncated: false };

    /// <summary>Whether the units on a disk are to be read again: a volume that was being created when the disk was
    /// repaired or dropped can have one there afterwards.</summary>
    public bool HasToBeRead(DiskRecord record, DateTimeOffset now) =>
        record.IsUnderWay
        || Progress.GetValueOrDefault(record.Disk.Id) is not { IsDone: true, ReadAt: var readAt }
        || (readAt < record.SettledAt && now >= record.SettledAt);

    /// <summary>The state of a disk in a few words: "repaired, 3 units left".</summary>
    public Message Describe(DiskRecord record)
    {
        var state = Message.ForState(record.State.Name);
        // The progress of those under way has a separate table.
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
        var known =
            round.Count < DiskStates.Listed.Length
                ? FailedAt
                : FailedAt.RemoveRange(FailedAt.Keys.Except(failed.Select(disk => disk.Disk.Id)));
        return next with
        {
            FailedAt = known.AddRange(
                from disk in failed
                where !known.ContainsKey(disk.Disk.Id)
                let isNew = disk.State == DiskState.Broken || OnceWhole.Contains(disk.State)
                select KeyValuePair.Create(disk.Disk.Id, isNew ? at : (DateTimeOffset?)null)
            ),
            OnceWhole = OnceWhole.Union(next.Lists.Keys.Where(next.IsWhole)),
        };
    }

    /// <summary>Finds out which repaired disks were replaced. One that was registered later at the same place is the
    /// replacement, whatever its state is now.</summary>
    /// <param name="added">Disks that were registered after those were listed.</param>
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

    /// <summary>Merges the lists. A disk in several lists (it moved between two requests, or is also dropping) gets the
    /// state that was read last; dropping is a flag, so any status takes precedence.</summary>
    /// <param name="normal">If there are more disks than are shown, those that it has replaced are left out
    /// first.</param>
    public DiskRecords WithLists(
        ImmutableSortedDictionary<DiskState, DiskList> lists,
        DateTimeOffset at,
        HostChunks? normal
    )
    {
        var states = new SortedDictionary<ulong, (DiskReading Disk, DiskState Kind)>();

        foreach (var (kind, list) in lists)
        {
            foreach (var disk in list.Rows)
            {
                var seen = states.TryGetValue(disk.Id, out var other);
                if (seen && kind == DiskState.Dropping)
                {
                    continue;
                }
                if (seen && other.Kind != DiskState.Dropping && lists[other.Kind].ReadAt > list.ReadAt)
                {
                    continue;
                }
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
                        .OrderBy(disk => disk.State),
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

            // Kept while a list is unknown, so that an outage does not reset how long a disk has stood still.
            Progress = unread.Count > 0 ? Progress : Progress.RemoveRange(Progress.Keys.Except(states.Keys)),
        };
    }
}

/// <param name="Since">When this exporter first saw that state.</param>
public sealed record DiskRecord(DiskReading Disk, DiskState State, DateTimeOffset Since)
{
    public bool IsRepaired => State == DiskState.Repaired;

    public bool IsDropping => State == DiskState.Dropping;

    /// <summary>Whether its units are to move elsewhere: it waits for its repair or drop, or is in it.</summary>
    public bool IsUnderWay => State is DiskState.Broken or DiskState.Repairing or DiskState.Dropping;

    /// <summary>When no volume can be under way any more that was to be placed there before its state
    /// changed.</summary>
    public DateTimeOffset SettledAt => Since + TimeSpan.FromMinutes(10);

    /// <summary>The task that empties it.</summary>
    public string Task =>
        State is DiskState.Dropping or DiskState.Dropped ? TaskReading.DiskDrop : TaskReading.DiskRepair;
}

/// <summary>One row of /disk/list or /disk/droppinglist.</summary>
public sealed record DiskReading(ulong Id, string Host, string Path, string Idc, string Rack, bool Readonly)
{
    /// <summary>Null when it was not requested, like the next.</summary>
    public long? FreeChunks { get; init; }

    /// <summary>With chunk_oversold_ratio, of master only.</summary>
    public long? OversoldFreeChunks { get; init; }

    /// <summary>Those that can take a unit: clustermgr places units by the larger count.</summary>
    public long? UsableChunks =>
        Readonly ? 0
        : OversoldFreeChunks > FreeChunks ? OversoldFreeChunks
        : FreeChunks;

    public long? UsedChunks { get; init; }

    /// <summary>In bytes, like the next.</summary>
    public long? Size { get; init; }

    public long? Used { get; init; }
}

/// <summary>One batch of disks. An empty batch is the last one, whatever its marker.</summary>
/// <param name="Marker">Where the next batch starts.</param>
public sealed record DiskBatch(ImmutableArray<DiskReading> Disks, ulong Marker) : IListBatch
{
    public bool IsEmpty => Disks.IsEmpty;

    /// <summary>Number of rows left out and texts shortened because they exceed a limit.</summary>
    public int Cuts { get; init; }
}
