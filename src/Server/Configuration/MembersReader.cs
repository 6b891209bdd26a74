using Clustermgr.Configuration;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Configuration;

/// <summary>Reads the members of a cluster. A member may belong to only one cluster, or its statistics would be counted
/// twice.</summary>
/// <param name="machineName">The host name, used to name a sidecar's member that has a loopback address.</param>
internal sealed class MembersReader(ConfigSection cluster, NameRegistry usedNames, string machineName)
{
    private const string Beside = "beside";
    private const string MembersHint = "list the URL of each, such as http://10.0.0.1:9998";

    private readonly Dictionary<string, string> _labels = new(StringComparer.Ordinal);
    private readonly ImmutableArray<MemberConfig>.Builder _members = ImmutableArray.CreateBuilder<MemberConfig>();
    private readonly ImmutableArray<MemberSource>.Builder _sources = ImmutableArray.CreateBuilder<MemberSource>();

    /// <summary>Whether the cluster is configured in sidecar mode: one member is given, and the others are
    /// discovered.</summary>
    public bool IsSidecar => cluster.Has(Beside);

    /// <summary>Returns the members given by URL, and the DNS names that resolve to more members.</summary>
    public (ImmutableArray<MemberConfig> Members, ImmutableArray<MemberSource> Sources) Read()
    {
        var nodes = cluster.List("members");
        if (cluster.Node(Beside) is { } own)
        {
            ReadOwnMember(own, nodes);
            return (_members.ToImmutable(), []);
        }
        cluster.Require("members", MembersHint);
        if (nodes?.Count == 0)
        {
            cluster.Error("members", $"is empty; {MembersHint}");
        }
        foreach (var (i, node) in (nodes ?? []).Index())
        {
            ReadMember(node, node.Origin ?? $"{cluster.GetPath("members")}[{i}]");
        }
        return (_members.ToImmutable(), _sources.ToImmutable());
    }

    private void ReadOwnMember(YamlNode node, IReadOnlyList<YamlNode>? given)
    {
        var path = node.Origin ?? cluster.GetPath(Beside);
        if (given is not null)
        {
            cluster.Error(
                Beside,
                "is for a cluster without members: the exporter finds the others; keep one of the two"
            );
        }
        if (usedNames.TryClaim(Beside, "", new(cluster.Problems.Source, path, node.Line)) is { } first)
        {
            cluster.Error(Beside, $"is already given by {first}; a sidecar has one member");
        }
        ReadMember(node, path);
        if (_sources.Count > 0)
        {
            cluster.Error(
                Beside,
                "is the URL of one member, and a DNS name can resolve to several; list it in members"
            );
        }
    }

    private void ReadMember(YamlNode node, string path)
    {
        var section = node.Kind == YamlKind.Map ? ConfigSection.Open(node, path, cluster.Problems) : null;
        var name = section?.Name("name");
        section?.Require("url", "add it, such as http://10.0.0.1:9998");
        var (given, givenPath) = section is null ? (node, path) : (section.Node("url"), section.GetPath("url"));
        if (given is null || cluster.ReadText(given, givenPath) is not { } text)
        {
            return;
        }
        var position = new ConfigPosition(cluster.Problems.Source, givenPath, given.Line);
        var parsed = MemberSource.IsMatch(text) ? MemberSource.Parse(text).Value : MemberUrl.Parse(text).Value;
        var error = (parsed as Invalid)?.Reason ?? "";
        if (parsed is MemberSource source)
        {
            error = name is null
                ? Claim($"{source}", position)
                : $"{source} can resolve to several members, so it cannot have a name; remove the name";
            _sources.Add(source);
        }
        else if (parsed is MemberUrl url && (error = Claim(url.Address, position)).Length == 0)
        {
            var label = name ?? GetLabel(url);
            if (!_labels.TryAdd(label, path))
            {
                cluster.Problems.Error(
                    node.Line,
                    $"{path} has the name {Quoted.From(label)} of {_labels[label]}; give each member its own"
                );
            }
            _members.Add(new(label, url.Url));
        }
        cluster.Problems.Report(given.Line, givenPath, error);
    }

    /// <summary>Every sidecar polls 127.0.0.1, so a loopback member is named after the machine instead.</summary>
    private string GetLabel(MemberUrl url) =>
        IsSidecar && url.IsLoopback && ClusterReader.ValidateName(machineName).Length == 0
            ? $"{machineName}:{url.Url.Port}"
            : url.Label;

    /// <summary>Registers a member address. Returns an error message for a duplicate, or else an empty
    /// string.</summary>
    private string Claim(string address, ConfigPosition position) =>
        usedNames.TryClaim("member", address, position) is { } first
            ? $"{address} is already {first}; remove one of the two"
            : "";
}
