using Clustermgr.Analysis;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using Clustermgr.Sources.Switches;
using ClustermgrExporter.Status.Documents;

namespace ClustermgrExporter.Web;

/// <summary>Replaces the placeholders in runbook commands with a cluster's name, addresses and disks.</summary>
/// <param name="member">The name of the member that the alert is about; "" if there is no such member.</param>
/// <param name="subject">What the link to the runbook is about; null without a link.</param>
internal sealed partial class RunbookFiller(
    ClusterAnalysis analysis,
    ClusterConfig cluster,
    string member,
    RunbookSubject? subject = null
)
{
    /// <summary>The flag with which runbook commands select a cluster.</summary>
    private const string Source = "--cluster=NAME";

    /// <summary>Each of these replaces its placeholder together with the http:// before it.</summary>
    private readonly Dictionary<string, string?> _urls = new(StringComparer.Ordinal)
    {
        ["MEMBER"] = FindUrl(member, cluster.Members)
            ?? FindUrl(analysis.Snapshot.Members.FirstOrDefault(polled => polled.Up)?.Name, cluster.Members)
            ?? FindUrl(cluster.Members[0].Name, cluster.Members),
        ["SILENT"] = FindUrl(member, cluster.Members)
            ?? FindUrl(analysis.Snapshot.Members.FirstOrDefault(polled => !polled.Up)?.Name, cluster.Members),
        ["LEADER"] = FindUrl(analysis.Raft.DescribeLeader()?.Member, cluster.Members),
        ["SCHEDULER"] = FindUrl(analysis.Snapshot.Scheduler.Host.Split("//")[^1], []),
    };

    private readonly Dictionary<string, string?> _placeholders = new(StringComparer.Ordinal)
    {
        ["NAME"] = cluster.Name,
        ["DISK"] = subject?.Disk,
        ["BLOBNODE"] = subject?.Blobnode is { } host ? ShellText.Quote(host) : null,
        ["KEY"] = subject?.Task,
    };

    /// <summary>Whether the cluster name is safe to use unquoted in a shell and in PromQL.</summary>
    public bool IsPlain => PlainName().IsMatch(cluster.Name);

    /// <summary>The leader's address; null if it is unknown.</summary>
    public string? Leader => _urls["LEADER"]?.Split("//", 2)[1];

    /// <param name="commands">The commands as plain text, not HTML.</param>
    public string Fill(string commands)
    {
        var call = CommandText.AddInvocation(commands);
        call =
            cluster.CommandFlags.Length > 0
                ? call.Replace(Source, cluster.CommandFlags, StringComparison.Ordinal)
                : call;
        return UrlPlaceholder()
            .Replace(Placeholder().Replace(call, word => _placeholders[word.Value] ?? word.Value), FillUrl);
    }

    /// <summary>Quotes the URL if necessary: a shell reads the brackets of an IPv6 address as a pattern.</summary>
    private string FillUrl(Match found) =>
        _urls[found.Groups["name"].Value] is not { } url ? found.Value
        : found.Groups["quote"].Success ? $"'{url}{found.Groups["path"]}"
        : ShellText.Quote($"{url}{found.Groups["path"]}");

    /// <summary>Returns the URL of a member without a final slash; null if the name is no address.</summary>
    /// <param name="name">The member's configured name, or its address as reported by a follower.</param>
    private static string? FindUrl(string? name, ImmutableArray<MemberConfig> members)
    {
        if (members.FirstOrDefault(configured => configured.Name == name) is not { Url: var url })
        {
            return HostAndPort().IsMatch(name ?? "") ? $"http://{name}" : null;
        }
        // Only IdnHost keeps the zone of an IPv6 address.
        var host =
            url.HostNameType == UriHostNameType.IPv6
                ? $"[{url.IdnHost.Replace("%", "%25", StringComparison.Ordinal)}]"
                : url.IdnHost;
        var path = url.AbsolutePath.TrimEnd('/').Replace("'", "%27", StringComparison.Ordinal);
        return $"{url.Scheme}://{host}:{url.Port}{path}";
    }

    /// <summary>Matches a name without characters that are special in a shell, in PromQL or in HTML.</summary>
    [GeneratedRegex(@"^[A-Za-z0-9][A-Za-z0-9._:-]*\z")]
    private static partial Regex PlainName();

    [GeneratedRegex(@"^(?:[A-Za-z0-9_][A-Za-z0-9._-]*|\[[0-9A-Fa-f:.]+\]):[0-9]{1,5}\z")]
    internal static partial Regex HostAndPort();

    [GeneratedRegex(@"(?<quote>')?http://(?<name>MEMBER|SILENT|LEADER|SCHEDULER)\b(?<path>[\w/]*)")]
    private static partial Regex UrlPlaceholder();

    /// <summary>Matches the placeholders to fill in. DISK, BLOBNODE and KEY match only in commands that read, so that
    /// the operator chooses deliberately what to change.</summary>
    [GeneratedRegex(
        @"\b(?:NAME|(?<=(?:\b(?:disk (?:show|list)|status) |/(?:list|info|get)\?)[^\n]*)(?:DISK|BLOBNODE|KEY))\b"
    )]
    private static partial Regex Placeholder();
}
