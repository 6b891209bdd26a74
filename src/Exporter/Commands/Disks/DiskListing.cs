using Clustermgr.Analysis.Disks;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.Status.Reports;
using ClustermgrExporter.Terminal;

namespace ClustermgrExporter.Commands.Disks;

/// <summary>Formats the output of disk list.</summary>
internal sealed class DiskListing(string cluster, DiskInventory inventory, DiskListOptions options)
{
    private readonly ImmutableArray<ListedDisk> _disks = options.Select(inventory);

    private bool ShowsDisks => options.ShowsDisks || options.HasFilter || _disks.Length <= DiskListFlags.MaxDisks;

    public string ToText()
    {
        if (_disks.IsEmpty)
        {
            return new PlainLines().Add($"{cluster}: no disk{(options.HasFilter ? " that fits" : "")}").ToString();
        }
        var text = new PlainLines()
            .AddTable([
                ["", "DISKS", "STATE", "SIZE", "USED", "OFF AVERAGE", "CHUNKS USED", "FREE", "OFF AVERAGE"],
                .. Order(_disks, listed => listed.Disk.Idc).SelectMany(DescribeIdc),
            ])
            .Add(Summarize());
        if (!ShowsDisks)
        {
            text.Add($"{_disks.Length} disks; --disks, --idc, --host or --state shows individual disks");
        }
        return text.ToString();
    }

    public string ToJson() =>
        CommandJson.Format(
            new DiskListDocument(CommandJson.AdminVersion, cluster, _disks.Select(disk => new ListedDiskDocument(disk)))
        );

    private IEnumerable<ImmutableArray<string>> DescribeIdc(IGrouping<string, ListedDisk> idc)
    {
        var average = DiskUse.Of(inventory.Disks.Where(listed => listed.Disk.Idc == idc.Key));
        yield return GroupRow("", idc, null);
        foreach (var rack in Order(idc, listed => listed.Disk.Rack))
        {
            yield return GroupRow("  ", rack, average);
            foreach (var host in Order(rack, listed => listed.Disk.Host))
            {
                yield return GroupRow("    ", host, average);
                foreach (
                    var disk in ShowsDisks
                        ? Order(host, listed => $"{listed.Disk.Id, 20}").SelectMany(group => group)
                        : []
                )
                {
                    yield return Row(
                        $"      {disk.Disk.Id} {disk.Disk.Path}",
                        "",
                        disk.Condition,
                        DiskUse.Of([disk]),
                        average
                    );
                }
            }
        }
    }

    private static ImmutableArray<string> GroupRow(string indent, IGrouping<string, ListedDisk> group, DiskUse? average)
    {
        var use = DiskUse.Of(group);
        var name = group.Key.Length > 0 ? group.Key : ReportCell.Unknown;
        return Row(indent + name, $"{use.Disks}", DescribeStates([.. group]), use, average);
    }

    private IEnumerable<IGrouping<string, ListedDisk>> Order(
        IEnumerable<ListedDisk> disks,
        Func<ListedDisk, string> key
    ) =>
        disks
            .GroupBy(key, StringComparer.Ordinal)
            .OrderByDescending(group =>
                options.Order switch
                {
                    "used" => DiskUse.Of(group).Share ?? 0,
                    "chunks" => DiskUse.Of(group).ChunkShare ?? 0,
                    _ => 0,
                }
            )
            .ThenBy(group => group.Key, StringComparer.Ordinal);

    /// <param name="average">The average usage of the IDC, for comparison; null in the IDC's own row.</param>
    private static ImmutableArray<string> Row(string name, string disks, string state, DiskUse use, DiskUse? average) =>
        [
            name,
            disks,
            state,
            use.Size is > 0 and var size ? ByteSizeText.Format((long)size) : ReportCell.Unknown,
            use.Share is { } share ? Percent(share) : ReportCell.Unknown,
            Points(use.Share - average?.Share),
            use.ChunkShare is null ? ReportCell.Unknown : Number(use.UsedChunks!.Value),
            use.ChunkShare is null ? ReportCell.Unknown : Number(use.UsableChunks!.Value),
            Points(use.ChunkShare - average?.ChunkShare),
        ];

    private static string Points(double? off) =>
        off is { } points ? (100 * points).ToString("+0.0;-0.0;0.0", CultureInfo.InvariantCulture) : "";

    /// <summary>Counts disks by state, such as "14 normal, 1 broken", after any note about expired
    /// heartbeats.</summary>
    private static string DescribeStates(List<ListedDisk> disks)
    {
        var expiredHosts = disks
            .Where(listed => listed.IsExpired)
            .Select(listed => listed.Disk.Host)
            .Distinct()
            .Count();
        var states = disks.GroupBy(listed => listed.Condition).OrderByDescending(state => state.Count()).ToList();
        var words = states is [var only]
            ? only.Key
            : string.Join(", ", states.Select(state => $"{state.Count()} {state.Key}"));
        var hosts = disks.DistinctBy(listed => listed.Disk.Host).Count();
        return expiredHosts == 0 ? words
            : hosts == 1 ? $"silent; {words}"
            : $"{expiredHosts} of {hosts} hosts expired; {words}";
    }

    /// <summary>Names the emptiest and fullest disk of each IDC, and the hosts that are low on free chunks.</summary>
    private IEnumerable<string> Summarize()
    {
        foreach (
            var idc in _disks
                .GroupBy(listed => listed.Disk.Idc, StringComparer.Ordinal)
                .OrderBy(idc => idc.Key, StringComparer.Ordinal)
        )
        {
            var byUse = idc.Where(listed => listed.Disk.Size > 0)
                .OrderBy(listed => DiskUse.Of([listed]).Share)
                .ToList();
            if (byUse is [var emptiest, .., var fullest])
            {
                yield return $"{idc.Key}: from {Describe(emptiest)} to {Describe(fullest)}";
            }
        }
        foreach (var host in inventory.Hosts.Sparse.Where(host => _disks.Any(listed => listed.Disk.Host == host.Host)))
        {
            yield return $"{host.Host} in {host.Idc} is short of chunks: {Number(host.Free)} free, the median host has "
                + $"{Number(inventory.Hosts.Median ?? 0)}";
        }

        static string Describe(ListedDisk listed) =>
            $"{Percent(DiskUse.Of([listed]).Share ?? 0)} of disk {listed.Disk.Id} on {listed.Disk.Host}";
    }

    private static string Percent(double share) => (100 * share).ToString("0.0", CultureInfo.InvariantCulture) + "%";

    private static string Number(double number) => number.ToString("#,0", CultureInfo.InvariantCulture);
}
