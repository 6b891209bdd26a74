using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Commands.Rehearse;

internal sealed record AlertRoute(
    ImmutableArray<string> Matchers,
    ImmutableArray<string> GroupBy,
    TimeSpan Wait,
    TimeSpan Interval
);

/// <summary>The routes and inhibition rules of an Alertmanager, used to predict notifications.</summary>
/// <param name="Routes">The first route that matches applies. The last one matches every alert.</param>
internal sealed record AlertmanagerRouting(ImmutableArray<AlertRoute> Routes, ImmutableArray<Inhibition> Inhibitions)
{
    private const string File = "alertmanager.example.yaml";

    /// <summary>An Alertmanager with the default delays, which knows nothing of our alerts.</summary>
    public static readonly AlertmanagerRouting Stock = new(
        [new([], ["alertname", "cluster"], TimeSpan.FromSeconds(30), TimeSpan.FromMinutes(5))],
        []
    );

    public static AlertmanagerRouting LoadShipped() => Parse(EmbeddedFile.Read(File, typeof(AlertmanagerRouting)));

    public static AlertmanagerRouting Parse(string text)
    {
        var file = TrustedYaml.Parse(text, File);
        var ours = file.Get("route").Get("routes").Items[0];
        return new(
            [.. ours.Get("routes").Items.Select(ParseRoute), ParseRoute(ours) with { Matchers = [] }],
            [
                .. file.Get("inhibit_rules")
                    .Items.Select(rule => new Inhibition(
                        GetTexts(rule.Get("source_matchers")),
                        GetTexts(rule.Get("target_matchers")),
                        GetTexts(rule.Get("equal"))
                    )),
            ]
        );

        AlertRoute ParseRoute(YamlNode route) =>
            new(
                GetTexts(route.Get("matchers")),
                GetTexts(route.Find("group_by") ?? ours.Get("group_by")),
                route.Get("group_wait").ToDuration(),
                route.Get("group_interval").ToDuration()
            );
    }

    public AlertRoute GetRoute(AlertLabels alert) => Routes.First(route => Matches(route.Matchers, alert));

    public bool Inhibits(AlertLabels source, AlertLabels target) =>
        Inhibitions.Any(rule =>
            Matches(rule.Source, source)
            && Matches(rule.Target, target)
            && rule.Equal.All(label => source(label) == target(label))
        );

    private static ImmutableArray<string> GetTexts(YamlNode list) => [.. list.Items.Select(item => item.Text)];

    /// <summary>Supports only the operators in the example file: =, =~ and !~.</summary>
    private static bool Matches(ImmutableArray<string> matchers, AlertLabels alert) =>
        matchers
            .Select(matcher => matcher.Split(' ', 3))
            .All(parts => Regex.IsMatch(alert(parts[0]), $"^(?:{parts[2].Trim('"')})$") == (parts[1] != "!~"));
}

internal sealed record Inhibition(
    ImmutableArray<string> Source,
    ImmutableArray<string> Target,
    ImmutableArray<string> Equal
);
