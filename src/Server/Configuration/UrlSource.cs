using Clustermgr.Configuration;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Configuration;

/// <summary>A cluster configured by flags instead of a file. A single URL selects sidecar mode; several URLs are the
/// members of one cluster.</summary>
internal sealed record UrlSource(ImmutableArray<FlagValue> Urls, string MachineName)
{
    public const string DefaultCluster = "clustermgr";

    /// <summary>All settings except the URLs, in the order of --help, by configuration key (such as tls.ca_file). The
    /// keys "cluster" and "member" hold the names of the cluster and of its only member.</summary>
    public OrderedDictionary<string, FlagValue> Settings { get; init; } = [];

    public ConfigResult Load(IReadOnlyDictionary<string, string> environment)
    {
        var context = new ConfigContext("", environment, new(""))
        {
            MachineName = MachineName,
            CommandFlags = _ => FormatFlags(),
        };
        return RootReader.Read(CreateRoot(context.Problems), context) with { Reload = () => Load(environment) };
    }

    /// <summary>Converts the flags to the YAML tree of an equivalent file, so that the same reader handles
    /// both.</summary>
    private YamlNode CreateRoot(ConfigProblems problems)
    {
        var isSidecar = Urls is [var only] && !MemberSource.IsMatch(only.Text);
        var name = CreateText(Settings.GetValueOrDefault("member"));
        if (name is not null && !isSidecar)
        {
            problems.Error(
                0,
                Urls.Length > 1
                    ? $"{name.Origin} names one member, but there are {Urls.Length} URLs; give names in a file"
                    : $"{name.Origin} names one member, and a DNS name can resolve to several; remove it"
            );
        }
        var members = Urls.Select(url =>
            name is not null && isSidecar ? CreateMap(("name", name), ("url", CreateText(url))) : CreateText(url)!
        );
        var cluster = CreateMap(
            ("name", CreateText(Settings.GetValueOrDefault("cluster")) ?? CreateText(DefaultCluster)),
            isSidecar ? ("beside", members.First()) : ("members", CreateList(members)),
            ("discover_peers", CreateText(Settings.GetValueOrDefault("discover_peers"))),
            (
                "access",
                Settings.GetValueOrDefault("access") is { } access
                    ? CreateList(
                        access
                            .Text.Split(',', StringSplitOptions.TrimEntries)
                            .Select(url => CreateText(access with { Text = url })!)
                    )
                    : null
            ),
            ("auth", CreateSection("auth.")),
            ("tls", CreateSection("tls."))
        );
        return CreateMap(
            ("poll_interval", CreateText(Settings.GetValueOrDefault("poll_interval"))),
            ("timeout", CreateText(Settings.GetValueOrDefault("timeout"))),
            ("clusters", CreateList([cluster]))
        );
    }

    /// <summary>Builds a mapping from the settings with this key prefix; returns null if there are none.</summary>
    private YamlNode? CreateSection(string prefix)
    {
        var given = Settings.Where(setting => setting.Key.StartsWith(prefix, StringComparison.Ordinal)).ToList();
        return given.Count == 0
            ? null
            : CreateMap([.. given.Select(setting => (setting.Key[prefix.Length..], CreateText(setting.Value)))]) with
            {
                Origin = given[0].Value.Origin,
            };
    }

    private static YamlNode CreateMap(params (string Key, YamlNode? Value)[] entries) =>
        new(YamlKind.Map, 0)
        {
            Entries =
            [
                .. entries
                    .Where(entry => entry.Value is not null)
                    .Select(entry => KeyValuePair.Create(CreateText(entry.Key), entry.Value!)),
            ],
        };

    private static YamlNode CreateList(IEnumerable<YamlNode> items) => new(YamlKind.List, 0) { Items = [.. items] };

    private static YamlNode CreateText(string text) => new(YamlKind.Text, 0, text);

    private static YamlNode? CreateText(FlagValue? value) =>
        value is null ? null : CreateText(value.Text) with { Origin = value.Origin };

    /// <summary>Formats the flags that select this cluster, for the commands that the exporter suggests.</summary>
    private string FormatFlags() =>
        string.Join(
            ' ',
            Urls.Select(url => $"--clustermgr.url={ShellText.Quote(url.Text)}")
                .Concat(
                    Settings
                        .Where(setting =>
                            setting.Key is not ("poll_interval" or "timeout" or "discover_peers" or "access")
                        )
                        .Select(setting =>
                            $"--clustermgr.{setting.Key.Replace('_', '-')}="
                            + ShellText.Quote(
                                setting.Key.EndsWith("_file", StringComparison.Ordinal)
                                    ? Path.Combine(Environment.CurrentDirectory, setting.Value.Text)
                                    : setting.Value.Text
                            )
                        )
                )
        );
}
