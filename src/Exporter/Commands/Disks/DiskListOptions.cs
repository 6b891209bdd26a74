using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Volumes;
using Clustermgr.Formatting;
using Clustermgr.Sources.Disks;

namespace ClustermgrExporter.Commands.Disks;

/// <param name="Order">The value of --sort; null to sort by name.</param>
internal sealed record DiskListOptions(
    ImmutableArray<string> Idcs,
    ImmutableArray<string> Hosts,
    ImmutableArray<string> States,
    string? Order,
    bool ShowsDisks
)
{
    public bool HasFilter => !Idcs.IsEmpty || !Hosts.IsEmpty || !States.IsEmpty;

    public ImmutableArray<ListedDisk> Select(DiskInventory inventory) =>
        [
            .. inventory.Disks.Where(listed =>
                (Idcs.IsEmpty || Idcs.Contains(listed.Disk.Idc))
                && (Hosts.IsEmpty || Hosts.Any(host => RemovalImpact.IsHost(listed.Disk.Host, host)))
                && (
                    States.IsEmpty
                    || States.Contains(listed.IsExpired ? "silent" : listed.State.Name)
                    || States.Contains(listed.State.Name)
                    || States.Contains(LabelNames.ToLabel(listed.Measured.Health))
                )
            ),
        ];
}
