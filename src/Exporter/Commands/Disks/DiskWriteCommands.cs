using Clustermgr.Admin.Disks;
using Clustermgr.Formatting;
using ClustermgrExporter.Commands.Admin;

namespace ClustermgrExporter.Commands.Disks;

/// <summary>The commands that change a disk's state: broken, readonly and drop.</summary>
internal static class DiskWriteCommands
{
    private const string Source = "--config.file=exporter.yaml --cluster=prod-z0";

    public static Command Broken() =>
        Create(
            "broken",
            DiskChange.Broken,
            $"""
            Mark a failing or offline disk as broken, or all disks of a host that is lost for good.
            This cannot be undone. Their units are rebuilt from the others. Their volumes are checked first: enough
            units must be left, and free space to rebuild them.

            {ExitCodes.ChangeHelp}

            Example: clustermgr-exporter disk broken --host=10.1.0.1:8889 {Source}
            """
        );

    public static Command Readonly() =>
        new("readonly", "Stop or allow new data on disks.")
        {
            Create(
                "on",
                DiskChange.Readonly,
                $"""
                Stop new writes to a disk, or to all disks of a host. Clients can still read it.

                {ExitCodes.ChangeHelp}

                Example: clustermgr-exporter disk readonly on 5 {Source}
                """
            ),
            Create(
                "off",
                DiskChange.Writable,
                $"""
                Make a disk, or all disks of a host, writable again.

                {ExitCodes.ChangeHelp}

                Example: clustermgr-exporter disk readonly off 5 {Source}
                """
            ),
        };

    public static Command Drop() =>
        Create(
            "drop",
            DiskChange.Drop,
            $"""
            Empty a healthy, read-only disk, or all disks of a host, so that it can be pulled. This cannot be undone.
            All volumes are scanned first: each unit needs a target disk.

            {ExitCodes.ChangeHelp}

            Example: clustermgr-exporter disk drop 5 {Source}
            """
        );

    private static Command Create(string name, DiskChange change, string description)
    {
        var disk = Flag.OptionalArgument("DISK", "Id of the disk, as disk list shows it. Example: 5");
        var host = Flag.Text("--host=HOST", "All disks of this host, in place of DISK. Example: --host=10.1.0.1:8889");
        var nodeType = Flag.Word(
            "--node-type=TYPE",
            "blobnode or shardnode, which number their disks separately; required if the ID is ambiguous. Example: "
                + "--node-type=shardnode",
            ["blobnode", "shardnode"]
        );
        var lost = Flag.Text(
            "--lose-volumes=IDS",
            "With --force: volumes whose data may be lost for good. Example: --lose-volumes=7,9"
        );
        var isBroken = change == DiskChange.Broken;
        return AdminCommand.CreateWrite(
            name,
            description,
            isBroken ? [disk, host, nodeType, lost] : [disk, host],
            (values, printProgress) =>
            {
                var (id, address) = (values.Parse.GetValue(disk), values.Text(host)?.Text ?? "");
                if (id is null == (address.Length == 0))
                {
                    values.Errors.Add("name either one disk, such as 5, or a host, such as --host=10.1.0.1:8889");
                }
                var order = new DiskChangeRequest(change, id is null ? null : DiskCommand.ReadId(values, id), address)
                {
                    IsOfShardnode = isBroken && values.Word(nodeType) is { } type ? type == "shardnode" : null,
                    IsForced = values.Parse.GetValue<bool>(WriteFlags.Force),
                    LostVolumes = isBroken ? ReadVolumes(values, lost) : [],
                };
                var planner = new DiskPlanner(
                    order,
                    subcommand => AdminCommand.Call(values.Parse, subcommand),
                    printProgress
                );
                return new RequestedChange(order.Task, NeedsList: false, planner.PlanAsync);
            }
        );
    }

    private static ImmutableHashSet<ulong> ReadVolumes(FlagValues values, Option<string> flag) =>
        [
            .. (values.Text(flag)?.Text.Split(',') ?? [])
                .Select(text =>
                    values.Id(text, $"{flag.Name}: {Quoted.From(text)} is not a volume id; write numbers, such as 7,9")
                )
                .OfType<ulong>(),
        ];
}
