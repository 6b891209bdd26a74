using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Volumes;
using ClustermgrExporter.Web.Html;

namespace ClustermgrExporter.Web.Hosts;

/// <summary>Finds hosts by address, and disks by id or path, in what the exporter has polled.</summary>
internal static partial class HostSearch
{
    /// <summary>Each word must match the host or the disk. Parts of addresses and paths count only if no whole one
    /// matches, so that 10.1.0.1 does not find 10.1.0.10. The id of a disk never matches a part.</summary>
    /// <returns>The hosts by address, each with the disks that match.</returns>
    public static (List<(ShownHost Host, List<ShownDisk> Disks)> Hosts, bool IsPartial) Find(
        DiskAnalysis analysis,
        string text
    )
    {
        var words = Split(text);
        if (words.Count == 0)
        {
            return ([], false);
        }
        var whole = Match(RemovalImpact.IsHost, (path, word) =>
            $"/{path.Trim('/')}".EndsWith($"/{word.Trim('/')}", StringComparison.OrdinalIgnoreCase)
        );
        return whole.Count > 0 ? (whole, false) : (Match(Contains, Contains), true);

        List<(ShownHost, List<ShownDisk>)> Match(
            Func<string, string, bool> isHost,
            Func<string, string, bool> isPath
        ) =>
            [
                .. from host in ShownHost.List(analysis)
                let rest = words.FindAll(word => !isHost(host.Url.ToLowerInvariant(), word) && !IsNamed(host, word))
                let disks = host
                    .Disks.Where(disk =>
                        rest.TrueForAll(word =>
                            IsId(disk, word)
                            || (!word.StartsWith('#') && !word.All(char.IsAsciiDigit) && isPath(disk.Path, word))
                        )
                    )
                    .ToList()
                where rest.Count == 0 || disks.Count > 0
                orderby SortValue.GetKey(RemovalImpact.NormalizeHost(host.Url))
                select (host, disks),
            ];
    }

    /// <summary>Whether the text asks for a disk by its id.</summary>
    public static bool NamesDisk(string text) => Split(text).Exists(word => word.StartsWith('#'));

    /// <summary>Normalizes the text as people type and paste it. An id that is marked as one begins with "#".</summary>
    private static List<string> Split(string text)
    {
        const int FullWidth = '！' - '!';
        var narrow = string.Concat(
            text.Select(letter => letter is >= '！' and <= '～' ? (char)(letter - FullWidth) : letter)
        );
        return
        [
            .. Separator()
                .Split(DiskId().Replace(narrow.ToLowerInvariant(), " #$1 "))
                .Select(word => word.TrimEnd('.', ':'))
                .Where(word => word is not ("" or "disk" or "host" or "on" or "of" or "in" or "at"))
                .Distinct(),
        ];
    }

    private static bool IsNamed(ShownHost host, string word) =>
        word.Equals(host.Idc, StringComparison.OrdinalIgnoreCase)
        || word.Equals(host.Service, StringComparison.OrdinalIgnoreCase);

    private static bool IsId(ShownDisk disk, string word) =>
        ulong.TryParse(word.TrimStart('#'), NumberStyles.None, CultureInfo.InvariantCulture, out var id)
        && id == disk.Id;

    private static bool Contains(string text, string word) => text.Contains(word, StringComparison.OrdinalIgnoreCase);

    [GeneratedRegex(@"(?:(?<![\w/])disk(?:\s+|\s*#|_id=)|磁盘\s*#?|#)\s*""?([0-9]+)(?![0-9]|\.[0-9])")]
    private static partial Regex DiskId();

    /// <summary>Matches spaces, punctuation, Chinese words, and the place between a host and a path.</summary>
    [GeneratedRegex(@"[\s,;()""“”、。\p{IsCJKUnifiedIdeographs}]+|:(?=/(?!/))|(?<=:[0-9]+)(?=/\w)")]
    private static partial Regex Separator();
}
