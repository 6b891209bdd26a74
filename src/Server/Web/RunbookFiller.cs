namespace ClustermgrExporter.Web;

/// <summary>Fills into commands of the runbooks what is known of a cluster.</summary>
/// <param name="cluster">As configured.</param>
/// <param name="member">The label of the member that the alert is about; "" for none.</param>
internal sealed partial class RunbookFiller(ClusterAnalysis analysis, ClusterConfig cluster, string member)
{
    /// <summary>How the commands name a cluster.</summary>
    private const string Source = "--cluster=NAME";

    private readonly Dictionary<string, string?> _words = new(StringComparer.Ordinal)
    {
        ["NAME"] = cluster.Name,
        ["MEMBER"] =
            FindAddress(member, cluster.Members)
            ?? FindAddress(analysis.Snapshot.Members.FirstOrDefault(one => one.Up)?.Name, cluster.Members)
            ?? FindAddress(cluster.Members[0].Name, cluster.Members),
        ["SILENT"] =
            FindAddress(member, cluster.Members)
            ?? FindAddress(analysis.Snapshot.Members.FirstOrDefault(one => !one.Up)?.Name, cluster.Members),
        ["LEADER"] = FindAddress(analysis.DescribeLeader()?.Member, cluster.Members),
        ["SCHEDULER"] = FindAddress(analysis.Snapshot.Scheduler.Host.Split("//")[^1], []),
        // Only if there is no other that could be meant.
        ["DISK"] = GetOnly(
            analysis.Snapshot.Disks.Disks.Where(disk => disk.IsUnderWay).Select(disk => $"{disk.Disk.Id}")
        ),
        ["BLOBNODE"] = GetOnly(
            analysis.Hosts.GetOut(ServiceRecord.Blobnode).Select(one => RemovalImpact.NormalizeHost(one.Url))
        )
            is { } silent
            ? FindAddress(silent, [])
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

    /// <summary>Whether a shell and a query read the cluster's name as it is.</summary>
    public bool IsPlain => PlainName().IsMatch(cluster.Name);

    /// <summary>host:port of the leader; null if it is not known, or not reached by plain http without a
    /// path.</summary>
    public string? Leader => _words["LEADER"];

    /// <param name="commands">Without markup.</param>
    public string Fill(string commands)
    {
        var call = CommandText.AddCall(commands);
        return Placeholder()
            .Replace(
                cluster.CommandFlags.Length > 0
                    ? call.Replace(Source, cluster.CommandFlags, StringComparison.Ordinal)
                    : call,
                word => _words[word.Value] ?? word.Value
            );
    }

    private static string? GetOnly(IEnumerable<string> candidates) =>
        candidates.Take(2).ToList() is [var only] ? only : null;

    /// <summary>Host and port by which the commands reach a member; null where they would not.</summary>
    /// <param name="name">Its label, which a person may have chosen, or its host as a follower names it.</param>
    private static string? FindAddress(string? name, ImmutableArray<MemberConfig> members)
    {
        if (string.IsNullOrEmpty(name))
        {
            return null;
        }
        var address = members.FirstOrDefault(one => one.Name == name) is { Url: var url }
            ? url is { Scheme: "http", AbsolutePath: "/" }
                ? url.Authority
                : ""
            : name;
        return HostAndPort().IsMatch(address) ? address : null;
    }

    /// <summary>A name without characters that are special in a shell, in PromQL or in HTML.</summary>
    [GeneratedRegex(@"^[A-Za-z0-9][A-Za-z0-9._:-]*\z")]
    private static partial Regex PlainName();

    [GeneratedRegex(@"^[A-Za-z0-9][A-Za-z0-9.-]*:[0-9]{1,5}\z")]
    private static partial Regex HostAndPort();

    /// <summary>What a request writes, and which disk a verb changes, stays for the reader to choose.</summary>
    [GeneratedRegex(
        """\b(?:NAME|MEMBER|SILENT|LEADER|SCHEDULER|(?<=--host=)BLOBNODE"""
            + """|(?<!":"?|broken |drop |on |off )(?:DISK|KEY))\b"""
    )]
    private static partial Regex Placeholder();
}
