using Clustermgr.Analysis;
using Clustermgr.Analysis.Volumes;
using Clustermgr.Configuration;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Switches;
using ClustermgrExporter.Documents;

namespace ClustermgrExporter.Web;

/// <summary>Replaces the placeholders in runbook commands with a cluster's name, addresses and disks.</summary>
/// <param name="member">The name of the member that the alert is about; "" if there is no such member.</param>
internal sealed partial class RunbookFiller(ClusterAnalysis analysis, ClusterConfig cluster, string member)
{
    /// <summary>The flag with which runbook commands select a cluster.</summary>
    private const string Source = "--cluster=NAME";

    private readonly Dictionary<string, string?> _placeholders = new(StringComparer.Ordinal)
    {
        ["NAME"] = cluster.Name,
        ["MEMBER"] =
            FindAddress(member, cluster.Members)
            ?? FindAddress(analysis.Snapshot.Members.FirstOrDefault(polled => polled.Up)?.Name, cluster.Members)
            ?? FindAddress(cluster.Members[0].Name, cluster.Members),
        ["SILENT"] =
            FindAddress(member, cluster.Members)
            ?? FindAddress(analysis.Snapshot.Members.FirstOrDefault(polled => !polled.Up)?.Name, cluster.Members),
        ["LEADER"] = FindAddress(analysis.Raft.DescribeLeader()?.Member, cluster.Members),
        ["SCHEDULER"] = FindAddress(analysis.Snapshot.Scheduler.Host.Split("//")[^1], []),
        // The following placeholders are filled in only if there is exactly one candidate.
        ["DISK"] = GetOnly(
            analysis.Snapshot.Disks.Disks.Where(disk => disk.IsUnderWay).Select(disk => $"{disk.Disk.Id}")
        ),
        ["BLOBNODE"] = GetOnly(
            analysis
                .Services.Hosts.GetUnavailable(ServiceRecord.Blobnode)
                .Select(host => RemovalImpact.NormalizeHost(host.Url))
        )
            is { } unavailable
            ? FindAddress(unavailable, [])
            : null,
        ["KEY"] = GetOnly(
            TaskSwitches
                .GetPresent(analysis.Snapshot)
                .Where(entry =>
                    TaskSwitches.GetState(entry.Key, entry.Reading) is not (SwitchState.Enabled or SwitchState.Unknown)
                )
                .Select(entry => entry.Key)
        ),
    };

    /// <summary>Whether the cluster name is safe to use unquoted in a shell and in PromQL.</summary>
    public bool IsPlain => PlainName().IsMatch(cluster.Name);

    /// <summary>The leader's host:port; null if it is unknown, or its URL uses HTTPS or has a path.</summary>
    public string? Leader => _placeholders["LEADER"];

    /// <param name="commands">The commands as plain text, not HTML.</param>
    public string Fill(string commands)
    {
        var call = CommandText.AddInvocation(commands);
        return Placeholder()
            .Replace(
                cluster.CommandFlags.Length > 0
                    ? call.Replace(Source, cluster.CommandFlags, StringComparison.Ordinal)
                    : call,
                word => _placeholders[word.Value] ?? word.Value
            );
    }

    private static string? GetOnly(IEnumerable<string> candidates) =>
        candidates.Take(2).ToList() is [var only] ? only : null;

    /// <summary>Returns the host:port of a member, or null if a plain http://host:port URL would not reach
    /// it.</summary>
    /// <param name="name">The member's configured name, or its address as reported by a follower.</param>
    private static string? FindAddress(string? name, ImmutableArray<MemberConfig> members)
    {
        if (string.IsNullOrEmpty(name))
        {
            return null;
        }
        var address = members.FirstOrDefault(configured => configured.Name == name) is { Url: var url }
            ? url is { Scheme: "http", AbsolutePath: "/" }
                ? url.Authority
                : ""
            : name;
        return HostAndPort().IsMatch(address) ? address : null;
    }

    /// <summary>Matches a name without characters that are special in a shell, in PromQL or in HTML.</summary>
    [GeneratedRegex(@"^[A-Za-z0-9][A-Za-z0-9._:-]*\z")]
    private static partial Regex PlainName();

    [GeneratedRegex(@"^[A-Za-z0-9][A-Za-z0-9.-]*:[0-9]{1,5}\z")]
    private static partial Regex HostAndPort();

    /// <summary>Matches the placeholders to fill in. DISK and KEY stay in commands that modify the cluster, so that the
    /// operator chooses them deliberately.</summary>
    [GeneratedRegex(
        """\b(?:NAME|MEMBER|SILENT|LEADER|SCHEDULER|(?<=--host=)BLOBNODE"""
            + """|(?<!":"?|broken |drop |on |off )(?:DISK|KEY))\b"""
    )]
    private static partial Regex Placeholder();
}
