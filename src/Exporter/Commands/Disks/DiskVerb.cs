namespace ClustermgrExporter.Commands.Disks;

internal static class DiskVerb
{
    /// <summary>Disks from one line of progress to the next.</summary>
    private const int DisksPerLine = 2000;

    public static Command Create() =>
        new Command("disk", "Show the disks of a cluster, and take them out of use.")
        {
            List(),
            Show(),
            DiskWriteVerbs.Broken(),
            DiskWriteVerbs.Readonly(),
            DiskWriteVerbs.Drop(),
        };

    /// <summary>Adds an error if the text is no id.</summary>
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
                    if (await ReadAsync(session, view, ct) is not { } inventory)
                    {
                        return ExitCodes.CannotTell;
                    }
                    var listing = new DiskListing(view.Cluster.Name, inventory, options);
                    session.Out.Write(json ? listing.ToJson() : listing.ToText());
                    return ExitCodes.Done;
                };
            }
        );
    }

    private static Command Show()
    {
        var id = new Argument<string>("ID") { Description = "Id of the disk, as disk list shows it. Example: 5" };
        var watch = Flag.Switch("--watch", "Follow its repair or drop until it is empty, or until Ctrl-C");
        return AdminCommand.CreateRead(
            "show",
            $"""
            Show one disk: where it is, what is still on it, and whether it may be pulled out.

            Exit code: 0 it may be pulled out, 1 it may not, 2 unknown (no member answers, there is no such disk, or the
            command line or the file is invalid).

            Example: clustermgr-exporter disk show 5 --config.file=exporter.yaml --cluster=prod-z0
            """,
            [id, watch],
            values =>
            {
                var disk = ReadId(values, values.Parse.GetValue(id) ?? "");
                var watches = values.IsGiven(watch) && values.IsSet(watch);
                return async (session, view, json, ct) =>
                {
                    if (watches && !await new DiskWatch(session, view, disk).WaitAsync(ct))
                    {
                        return ExitCodes.Findings;
                    }
                    if (await ReadAsync(session, view, ct) is not { } inventory)
                    {
                        return ExitCodes.CannotTell;
                    }
                    if (inventory.Disks.FirstOrDefault(listed => listed.Disk.Id == disk) is not { } found)
                    {
                        return session.Fail(
                            inventory.IsComplete
                                ? $"{view.Cluster.Name} has no disk {disk}; disk list shows all"
                                : $"{view.Cluster.Name}: disk {disk} is none of those that could be listed"
                        );
                    }
                    var newer = inventory
                        .Disks.Where(one =>
                            one.Disk.Id > disk && (one.Disk.Host, one.Disk.Path) == (found.Disk.Host, found.Disk.Path)
                        )
                        .MaxBy(one => one.Disk.Id);
                    var report = await DiskReport.CreateAsync(found, newer, view.Collector, session.WriteError, ct);
                    session.Out.Write(json ? CommandJson.Format(report) : report.ToText());
                    return report.MayBePulled switch
                    {
                        true => ExitCodes.Done,
                        false => ExitCodes.Findings,
                        null => ExitCodes.CannotTell,
                    };
                };
            }
        );
    }

    /// <summary>Returns null after saying why the disks are not known.</summary>
    private static async Task<DiskInventory?> ReadAsync(AdminSession session, ClusterView view, CancellationToken ct)
    {
        var said = 0;
        var inventory = await view.Collector.NormalDisks.ListDisksAsync(
            listed =>
            {
                if (listed / DisksPerLine > said)
                {
                    said = listed / DisksPerLine;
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
