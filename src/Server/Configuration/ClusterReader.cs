using Clustermgr.Configuration;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Configuration;

/// <param name="usedNames">The cluster names and member addresses seen so far, to detect duplicates.</param>
internal sealed class ClusterReader(ConfigContext context, NameRegistry usedNames)
{
    private const int MaxNameCharacters = 200;

    /// <summary>Reads one cluster. Returns null if its name is invalid; after other errors the result is
    /// incomplete.</summary>
    public ClusterConfig? Read(ConfigSection section)
    {
        var name = ReadName(section);
        var reader = new MembersReader(section, usedNames, context.MachineName);
        var (members, sources) = reader.Read();
        var labels = LabelsReader.Read(section);
        var secret = AuthReader.Read(section, context);
        var tls = TlsReader.Read(section, context);
        var (access, accessSources) = AccessReader.Read(section);
        var cluster = new ClusterConfig
        {
            Name = name ?? "",
            Members = members,
            Sources = sources,
            Role = reader.IsSidecar ? new LoneSidecar() : new CentralExporter(),
            DiscoversPeers = section.Flag("discover_peers") ?? true,
            Secret = secret,
            Tls = tls,
            Labels = labels,
            Tasks = TasksReader.Read(section),
            Proxy = LoginReader.ReadProxy(section, context, tls),
            Schedulers = section.ParseEach("schedulers", ParseScheduler),
            SchedulerSecret = AuthReader.Read(section, context, "scheduler_auth"),
            Access = access,
            AccessSources = accessSources,
            Canary = CanaryReader.Read(section, context),
            CommandFlags = context.CommandFlags?.Invoke(name ?? "") ?? "",
        };
        if (!cluster.DiscoversPeers && cluster.Role is not LoneSidecar)
        {
            section.Warning("discover_peers", "has no effect: only a sidecar discovers members");
        }
        var schemes = members.Select(member => member.Url.Scheme).Concat(sources.Select(source => source.Scheme));
        if (tls is not null && schemes.Distinct().ToList() is ["http"])
        {
            section.Warning("tls", "has no effect: no member's URL begins with https://");
        }
        return name is null ? null : cluster;
    }

    /// <summary>Returns why a name cannot be a label value, or an empty string if it can.</summary>
    public static string ValidateName(string name)
    {
        if (string.IsNullOrWhiteSpace(name))
        {
            return "is blank; give it the name that dashboards and alerts will show";
        }
        if (name.Length > MaxNameCharacters)
        {
            return $"has {name.Length} characters; a name has at most {MaxNameCharacters}";
        }
        if (name != name.Trim())
        {
            return $"{Quoted.From(name)} begins or ends with whitespace; remove it";
        }
        return IsPrintable(name) ? "" : $"{Quoted.From(name)} contains a non-printable character; remove it";
    }

    /// <summary>Also accepts zero-width joiners and non-joiners, which Hindi, Persian and emoji need.</summary>
    public static bool IsPrintable(string text) =>
        text.EnumerateRunes().All(rune => Quoted.IsPrintable(rune) || rune.Value is 0x200C or 0x200D);

    private static Parsed<Uri> ParseScheduler(string text) => MemberUrl.ParseScheduler(text).Then<Uri>(url => url.Url);

    private string? ReadName(ConfigSection section)
    {
        section.Require("name", "add the name that dashboards and alerts will show");
        if (section.Name("name") is not { } name)
        {
            return null;
        }
        var position = new ConfigPosition(context.Problems.Source, section.Path, section.GetLine("name"));
        if (usedNames.TryClaim("cluster", name, position) is { } first)
        {
            section.Error("name", $"{Quoted.From(name)} is already the name of {first}; give each cluster its own");
        }
        return name;
    }
}
