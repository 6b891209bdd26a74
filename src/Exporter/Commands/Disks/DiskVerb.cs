namespace ClustermgrExporter.Commands.Disks;

internal static class DiskVerb
{
    /// <summary>A progress line is printed each time this many more disks have been listed.</summary>
    private const int DisksPerLine = 2000;

    public static Command Create() =>
        new Command("disk", "Show the disks of a cluster, and take them out of use.")
        {
            List(),
            DiskShowVerb.Create(),
            DiskWriteVerbs.Broken(),
            DiskWriteVerbs.Readonly(),
            DiskWriteVerbs.Drop(),
        };

    public static ulong ReadId(FlagValues values, string text)
    {
        if (!ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var disk))
        {
            values.Errors.Add($"{Quoted.From(text)} is no disk; write its id, such as 5");
        }
        return disk;
    }

    private static Command List()
    {
        var flags = new DiskListFlags();
        return AdminCommand.CreateRead(
            "list",
            $"""
            Show all disks of the blobnodes as a tree of IDCs, racks and hosts: how full they are, in bytes and in
            chunks, and how many points from the average of their IDC. A unit needs a free chunk, whatever the bytes.

            With more than {DiskListFlags.MaxDisks} disks it ends at the hosts, unless a filter or --disks is given.

            {ExitCodes.DescribeList("no member answers, or the list does not end")}

            Example: clustermgr-exporter disk list --config.file=exporter.yaml --cluster=prod-z0 --idc=z1 --sort=used
            """,
            flags.All,
            values =>
            {
                var options = flags.Read(values);
                return async (session, view, json, ct) =>
                {
                    if (await ReadAsync(session, view, ScanShare.Patient, ct) is not { } inventory)
                    {
                        return ExitCodes.CannotTell;
                    }
                    inventory = await AddHealthAsync(
                        inventory,
                        session,
                        view,
                        needsLatency: options.States.Contains("slow"),
                        ct
                    );
                    var listing = new DiskListing(view.Cluster.Name, inventory, options);
                    session.Out.Write(json ? listing.ToJson() : listing.ToText());
                    return ExitCodes.Done;
                };
            }
        );
    }

    /// <summary>Adds disk health from a running exporter, or else measures it directly. Measuring latency takes
    /// minutes, so it is done only on request.</summary>
    public static async Task<DiskInventory> AddHealthAsync(
        DiskInventory inventory,
        AdminSession session,
        ClusterView view,
        bool needsLatency,
        CancellationToken ct
    )
    {
        if (await view.AskExporterAsync(view.Cluster, ct) is { Disks: { } known })
        {
            return inventory.WithHealth(disk => known.GetValueOrDefault($"{disk.Id}"));
        }
        if (view.Collector is not { Probes: { } probes, DiskIo: { } io })
        {
            return inventory;
        }
        if (needsLatency)
        {
            session.WriteError("measuring latencies for 2 minutes; a running exporter knows them: --exporter=URL");
        }
        await probes.SweepAsync(ct);
        await io.MeasureAsync(needsLatency ? DiskHealthRules.SlowAfter : TimeSpan.Zero, session.WriteError, ct);
        return inventory.WithHealth(view.Analysis.Health.Measure);
    }

    /// <summary>Lists all disks. Prints an error and returns null if they cannot be listed.</summary>
    public static async Task<DiskInventory?> ReadAsync(
        AdminSession session,
        ClusterView view,
        double share,
        CancellationToken ct
    )
    {
        var linesPrinted = 0;
        var inventory = await view.Collector.NormalDisks.ListDisksAsync(
            share,
            listed =>
            {
                if (listed / DisksPerLine > linesPrinted)
                {
                    linesPrinted = listed / DisksPerLine;
                    session.WriteError($"{view.Cluster.Name}: {listed} disks listed");
                }
            },
            ct
        );
        if (inventory is null)
        {
            session.Fail(
                $"{view.Cluster.Name}: the disks cannot be listed: no quorum answers, or the list does not end"
            );
        }
        else if (!inventory.IsComplete)
        {
            session.WriteError($"{view.Cluster.Name}: not all broken, repaired or dropped disks could be listed");
        }
        return inventory;
    }
}
