using Clustermgr.Admin;
using Clustermgr.Admin.Disks;
using Clustermgr.Analysis.Disks;
using Clustermgr.Collection;
using Clustermgr.Formatting;
using ClustermgrExporter.Commands.Admin;

namespace ClustermgrExporter.Commands.Disks;

/// <summary>The command disk with its subcommand list, and the reading of all disks that disk show uses too.</summary>
internal static class DiskCommand
{
    private const int DisksPerLine = 2000;

    public static Command Create() =>
        new Command("disk", "Show the disks of a cluster, and take them out of use.")
        {
            List(),
            DiskShowCommand.Create(),
            DiskWriteCommands.Broken(),
            DiskWriteCommands.Readonly(),
            DiskWriteCommands.Drop(),
        };

    public static ulong ReadId(FlagValues values, string text) =>
        values.Id(text, $"{Quoted.From(text)} is not a disk id; write a number, such as 5") ?? 0;

    private static Command List()
    {
        var flags = new DiskListFlags();
        return AdminCommand.CreateRead(
            "list",
            $"""
            Show all disks of the blobnodes as a tree of IDCs, racks and hosts: how full they are, in bytes and in
            chunks, and the difference from their IDC's average. A new unit needs a free chunk, not only free bytes.

            With more than {DiskListFlags.MaxDisks} disks only hosts are shown, unless a filter or --disks is given.

            {ExitCodes.DescribeList("no member answers, or the list does not end")}

            Example: clustermgr-exporter disk list --config.file=exporter.yaml --cluster=prod-z0 --idc=z1 --sort=used
            """,
            flags.All,
            values =>
            {
                var options = flags.Read(values);
                return async (session, view, json, ct) =>
                {
                    if (await ReadAsync(session, view, options.States, ct) is not { } inventory)
                    {
                        return ExitCodes.Undetermined;
                    }

                    var listing = new DiskListing(view.Cluster.Name, inventory, options);
                    session.Out.Write(json ? listing.ToJson() : listing.ToText());
                    return ExitCodes.Done;
                };
            }
        );
    }

    /// <summary>Lists all disks, with their health from a running exporter or else measured directly. Prints an error
    /// and returns null if the disks cannot be listed.</summary>
    /// <param name="states">The states that a listing selects: hung and slow take time to measure. Null for a
    /// simulated removal, which is urgent, and needs its own measurements.</param>
    public static async Task<DiskInventory?> ReadAsync(
        AdminSession session,
        ClusterView view,
        IEnumerable<string>? states,
        CancellationToken ct
    )
    {
        var linesPrinted = 0;
        var reader = new OneOffReader(view.Collector)
        {
            Share = states is null ? ScanShare.Urgent : ScanShare.Interactive,
            OnListed = listed =>
            {
                if (listed / DisksPerLine > linesPrinted)
                {
                    linesPrinted = listed / DisksPerLine;
                    session.WriteError($"{view.Cluster.Name}: {listed} disks listed");
                }
            },
        };
        await reader.ReadAsync([Source.NormalDisks], ct);
        if (reader.Inventory is not { } inventory)
        {
            session.Fail(
                $"{view.Cluster.Name}: the disks cannot be listed: no quorum answers, or the list does not end"
            );
            return null;
        }
        if (!inventory.IsComplete)
        {
            session.WriteError($"{view.Cluster.Name}: not all broken, repaired or dropped disks could be listed");
        }
        var exporter = await view.QueryExporterAsync(view.Cluster, ct);
        view.Collector.State.AdoptDamage(exporter);
        if (exporter?.Disks is null || states is null)
        {
            await MeasureAsync(session, view, states ?? [], ct);
        }
        return inventory.WithHealth(
            exporter?.Disks is { } known
                ? disk => known.GetValueOrDefault($"{disk.Id}")
                : view.Analysis.Storage.Health.Measure
        );
    }

    private static async Task MeasureAsync(
        AdminSession session,
        ClusterView view,
        IEnumerable<string> states,
        CancellationToken ct
    )
    {
        if (view.Collector is { Probes: null } or { DiskIo: null })
        {
            return;
        }
        var needsLatency = states.Contains("slow");
        if (needsLatency)
        {
            session.WriteError(
                "measuring latencies for 2 minutes; to skip this, query a running exporter: --exporter=URL"
            );
        }
        var reader = new OneOffReader(view.Collector)
        {
            MeasureFor = needsLatency ? DiskHealthRules.SlowAfter : TimeSpan.Zero,
            NeedsProof = _ => states.Contains("hung"),
            Progress = session.WriteError,
        };
        await reader.ReadAsync([Source.Hosts, Source.DiskIo], ct);
    }
}
