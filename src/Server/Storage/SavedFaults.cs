namespace ClustermgrExporter.Storage;

/// <summary>The faults of a cluster that a new process could not find again. Times are wall-clock times.</summary>
internal sealed record SavedFaults(string Cluster, ImmutableArray<SavedDisk> Disks)
{
    /// <returns>Null if there is nothing to save.</returns>
    public static SavedFaults? From(ClusterAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        ImmutableArray<SavedDisk> disks =
        [
            .. from host in snapshot.DiskIo.ByHost
            from io in host.Value
            where (io.Damage is not null || DiskHealthRules.IsHung(io)) && !snapshot.Disks.HasLeftService(io.Id)
            select new SavedDisk(
                host.Key,
                io.Id,
                io.ReadAt,
                DiskHealthRules.IsHung(io) ? io.Stalls : [],
                io.Damage
            ).Shift(snapshot.WallClockOffset),
        ];
        return disks.IsEmpty ? null : new(snapshot.Cluster, disks);
    }

    /// <summary>Adds the faults to the first analysis of a process, whose two clocks still agree.</summary>
    public ClusterAnalysis Restore(ClusterAnalysis start) =>
        new()
        {
            Snapshot = start.Snapshot with
            {
                DiskIo = Disks
                    .Where(_ => start.Snapshot.Settings.MeasuresDisks)
                    .Aggregate(
                        DiskIoRecords.None,
                        (records, disk) =>
                            records.Adopt(
                                disk.Host,
                                new(disk.Id, disk.ReadAt) { Stalls = disk.Stalls, Damage = disk.Damage }
                            )
                    ),
            },
        };
}

internal sealed record SavedDisk(
    string Host,
    ulong Id,
    DateTimeOffset ReadAt,
    ImmutableArray<IoStall> Stalls,
    DiskDamage? Damage
)
{
    public SavedDisk Shift(TimeSpan offset) =>
        this with
        {
            ReadAt = ReadAt + offset,
            Stalls = [.. Stalls.Select(stall => stall with { Since = stall.Since + offset })],
            Damage = Damage is null ? null : Damage with { ReportedAt = Damage.ReportedAt + offset },
        };
}
