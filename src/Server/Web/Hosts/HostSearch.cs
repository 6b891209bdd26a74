using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Volumes;
using ClustermgrExporter.Web.Html;

namespace ClustermgrExporter.Web.Hosts;

/// <summary>Finds hosts by address, and disks by id or path, in what the exporter has polled.</summary>
internal static class HostSearch
{
    /// <summary>Each word must match the host or the disk. Parts of addresses and paths count only if no whole one
    /// matches, so that 10.1.0.1 does not find 10.1.0.10.</summary>
    /// <returns>The hosts by address, each with the disks that match.</returns>
    public static List<(ShownHost Host, List<ShownDisk> Disks)> Find(DiskAnalysis analysis, string text)
    {
        var words = text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)
            .Where(word => !word.Equals("disk", StringComparison.OrdinalIgnoreCase))
            .Distinct()
            .ToList();
        if (words.Count == 0)
        {
            return [];
        }
        var whole = Match(RemovalImpact.IsHost, (path, word) => path.TrimEnd('/') == word.TrimEnd('/'));
        return whole.Count > 0 ? whole : Match(Contains, Contains);

        List<(ShownHost, List<ShownDisk>)> Match(
            Func<string, string, bool> isHost,
            Func<string, string, bool> isPath
        ) =>
            [
                .. from host in ShownHost.List(analysis)
                let rest = words.FindAll(word => !isHost(host.Url, word))
                let disks = host
                    .Disks.Where(disk => rest.TrueForAll(word => IsId(disk, word) || isPath(disk.Path, word)))
                    .ToList()
                where rest.Count == 0 || disks.Count > 0
                orderby SortValue.GetKey(RemovalImpact.NormalizeHost(host.Url))
                select (host, disks),
            ];
    }

    private static bool IsId(ShownDisk disk, string word) =>
        ulong.TryParse(word, NumberStyles.None, CultureInfo.InvariantCulture, out var id) && id == disk.Id;

    private static bool Contains(string text, string word) => text.Contains(word, StringComparison.OrdinalIgnoreCase);
}
