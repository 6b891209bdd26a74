using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Volumes;
using ClustermgrExporter.Web.Html;

namespace ClustermgrExporter.Web.Hosts;

/// <summary>Finds hosts by address, and disks by id or path, in what the exporter has polled.</summary>
internal static partial class HostSearch
{
    /// <summary>Each word must match the host or the disk. Parts of addresses and paths count only if no whole one
    /// matches, so that 10.1.0.1 does not find 10.1.0.10. The id of a disk never matches a part. If nothing matches, as
    /// for a pasted headline, each id that is marked as one finds its disk.</summary>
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
        var hosts = ShownHost.List(analysis).ToList();
        var whole = Match(RemovalImpact.IsHost, (path, word) =>
            $"/{path.Trim('/')}".EndsWith($"/{word.Trim('/')}", StringComparison.OrdinalIgnoreCase)
        );
        if (whole.Count > 0)
        {
            return (whole, false);
        }
        return Match(Contains, Contains) is [_, ..] partial ? (partial, true) : (MatchIds(), false);

        List<(ShownHost, List<ShownDisk>)> MatchIds() =>
            [
                .. from host in hosts
                let disks = host.Disks.Where(disk => words.Exists(word => IsMarked(word) && IsId(disk, word))).ToList()
                where disks.Count > 0
                orderby GetOrder(host)
                select (host, disks),
            ];

        List<(ShownHost, List<ShownDisk>)> Match(
            Func<string, string, bool> isHost,
            Func<string, string, bool> isPath
        ) =>
            [
                .. from host in hosts
                let rest = words.FindAll(word => !isHost(host.Url.ToLowerInvariant(), word) && !IsNamed(host, word))
                let disks = host
                    .Disks.Where(disk =>
                        rest.TrueForAll(word =>
                            IsId(disk, word)
                            || (!IsMarked(word) && !word.All(char.IsAsciiDigit) && isPath(disk.Path, word))
                        )
                    )
                    .ToList()
                where rest.Count == 0 || disks.Count > 0
                orderby GetOrder(host)
                select (host, disks),
            ];
    }

    /// <summary>Whether the text asks for a disk by its id.</summary>
    public static bool NamesDisk(string text) => Split(text).Exists(IsMarked);

    /// <summary>Returns the ids in the text that no disk has. A number that stands alone counts as an id.</summary>
    public static IEnumerable<string> FindUnknownIds(DiskAnalysis analysis, string text)
    {
        var words = Split(text);
        var disks = ShownHost.ListBlobnodes(analysis).SelectMany(host => host.Disks);
        return from word in words
            where IsMarked(word) || (words.Count == 1 && word.All(char.IsAsciiDigit))
            where analysis.Snapshot.HostChunks is not null && !disks.Any(disk => IsId(disk, word))
            select word.TrimStart('#');
    }

    private static bool IsMarked(string word) => word.StartsWith('#');

    private static string GetOrder(ShownHost host) => SortValue.GetKey(RemovalImpact.NormalizeHost(host.Url));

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
                .Where(word => word is not ("" or "disk" or "host" or "idc" or "path" or "on" or "of" or "in" or "at"))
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

    [GeneratedRegex(@"(?:(?<![\w/])disk(?:[ _]?id""?\s*[=:]?|\s+|\s*#)|磁盘\s*#?|#)\s*""?([0-9]+)(?![0-9]|\.[0-9])")]
    private static partial Regex DiskId();

    /// <summary>Matches spaces, punctuation, Chinese words, and the place between a host and a path.</summary>
    [GeneratedRegex(@"[\s,;=(){}`'""“”、。\p{IsCJKUnifiedIdeographs}]+|:(?=/(?!/))|(?<=:[0-9]+)(?=/\w)")]
    private static partial Regex Separator();
}
