namespace ClustermgrSimulator.Storage;

/// <summary>Builds the space_stat and shard_node_space_stat objects of /stat.</summary>
internal static class SpaceStat
{
    private const int ShardsPerDisk = 4000;

    /// <summary>Computes the statistics as clustermgr does: space counts only normal disks, "available" includes
    /// expired disks, and "total" and the chunk counts include every disk that was ever registered.</summary>
    /// <param name="member">A member that has applied nothing yet knows no disk.</param>
    /// <param name="shardnodes">True for shardnode disks, false for blobnode disks.</param>
    /// <param name="expired">Whether the reporting member considers a disk's heartbeat expired.</param>
    /// <param name="chunkError">The number of used chunks that this member miscounts as free.</param>
    public static JsonObject Create(
        SimulationState state,
        Member member,
        bool shardnodes,
        Func<Disk, bool> expired,
        long chunkError
    )
    {
        var (options, inventory) = (state.Options, state.Inventory);
        var omitsEmpty = options.Has(Difference.Shardnodes);
        var disks =
            member.LastIndex == 0 ? []
            : shardnodes ? inventory.ShardnodeDisks.FindAll(disk => disk.Status != SimulatedDiskStatus.Repaired)
            : inventory.Disks.FindAll(disk => !IsLeftOut(disk));
        var normal = disks.FindAll(disk => disk.Status == SimulatedDiskStatus.Normal);
        var available = normal.FindAll(disk => !disk.Readonly);
        var live = available.FindAll(disk => !expired(disk));
        var free = available.Sum(disk => disk.Free);
        var space = new JsonObject
        {
            ["total_space"] = normal.Sum(disk => disk.Size),
            ["free_space"] = free,
            ["readonly_space"] = options.Has(Difference.ReadonlySpace) ? normal.Sum(disk => disk.Free) - free : null,
            ["used_space"] = normal.Sum(disk => disk.Used),
            ["reserved_space"] = options.Has(Difference.ReservedSpace) ? 0 : null,
            ["writable_space"] = shardnodes ? free : CountWritable(live, options.Idcs.Count, inventory),
            [shardnodes ? "total_shard_node" : "total_blob_node"] = Count(
                shardnodes || member.LastIndex == 0 ? disks.Count : inventory.Blobnodes.Count
            ),
            ["total_disk"] = disks.Count,
        }.OmitNulls();
        // Without any disks, versions with shardnodes return null, and older ones a row of zeros per IDC.
        space["disk_stat_infos"] =
            omitsEmpty && disks.Count == 0 ? null : new JsonArray([.. options.Idcs.Select(CreateRow)]);
        return space;

        // CubeFS v3.5.1 to v3.5.3 omit dropping, dropped and repaired disks from the statistics.
        bool IsLeftOut(Disk disk) =>
            options.Has(Difference.UncountedRetiredDisks)
            && (disk.Dropping || disk.Status is SimulatedDiskStatus.Repaired or SimulatedDiskStatus.Dropped);

        bool HasFreeChunks(Disk disk) =>
            !options.Has(Difference.FreeChunksOfNormalDisksOnly) || disk.Status == SimulatedDiskStatus.Normal;

        // Versions with shardnodes omit these counts when they are 0.
        JsonNode? Count(long value) => omitsEmpty && value == 0 ? null : value;

        JsonObject CreateRow(string idc)
        {
            var here = disks.FindAll(disk => disk.Host.Idc == idc);
            var availableHere = available.Count(disk => disk.Host.Idc == idc);
            var (unit, units) = shardnodes
                ? ("shard", here.Count * ShardsPerDisk)
                : ("chunk", here.Sum(disk => disk.MaxChunks));
            var freeUnits = shardnodes
                ? units * 3 / 4
                : Math.Clamp(here.Where(HasFreeChunks).Sum(disk => disk.FreeChunks) + chunkError, 0, units);
            return new JsonObject
            {
                ["idc"] = idc,
                ["total"] = here.Count,
                [$"total_{unit}"] = Count(units),
                [$"total_free_{unit}"] = Count(freeUnits),
                ["total_oversold_free_chunk"] =
                    options.Has(Difference.OversoldChunks) && !shardnodes ? Count(freeUnits) : null,
                ["available"] = availableHere,
                ["readonly"] = here.Count(disk => disk.Readonly),
                ["expired"] = availableHere - live.Count(disk => disk.Host.Idc == idc),
                ["broken"] = here.Count(disk => disk.Status == SimulatedDiskStatus.Broken),
                ["repairing"] = here.Count(disk => disk.Status == SimulatedDiskStatus.Repairing),
                ["repaired"] = here.Count(disk => disk.Status == SimulatedDiskStatus.Repaired),
                ["dropping"] = here.Count(disk => disk.Dropping),
                ["dropped"] = here.Count(disk => disk.Status == SimulatedDiskStatus.Dropped),
            }.OmitNulls();
        }
    }

    /// <summary>Computes writable_space. As in clustermgr, an IDC without live disks is ignored, so losing a whole IDC
    /// does not reduce the value.</summary>
    private static long CountWritable(IEnumerable<Disk> live, int idcs, DiskInventory inventory) =>
        live.GroupBy(disk => disk.Host.Idc)
            .Select(idc => CountStripes(idc, 2 * inventory.DataUnits / idcs, inventory.IsHostAware))
            .DefaultIfEmpty(0)
            .Min()
        * inventory.DataUnits
        * DiskInventory.ChunkSize;

    /// <summary>Counts the stripes that fit into an IDC. With host_aware, clustermgr counts in tens, so the writable
    /// space changes in steps.</summary>
    private static long CountStripes(IEnumerable<Disk> disks, int units, bool isHostAware)
    {
        const int Step = 10;
        var free = disks
            .GroupBy(disk => disk.Host)
            .Select(host => host.Sum(disk => disk.Free) / DiskInventory.ChunkSize)
            .ToList();
        if (!isHostAware)
        {
            return free.Sum() / units;
        }
        if (free.Count < units)
        {
            return 0;
        }
        // Binary search for the largest stripe count at which no host holds two units of a stripe.
        var (fits, most) = (0L, free.Sum() / units / Step);
        while (fits < most)
        {
            var stripes = (fits + most + 1) / 2;
            var fit = free.Sum(chunks => Math.Min(chunks, stripes * Step)) >= stripes * Step * units;
            (fits, most) = fit ? (stripes, most) : (fits, stripes - 1);
        }
        return fits * Step;
    }
}
