using ClustermgrExporter.Configuration;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Commands.Rehearse;

/// <summary>The routes and inhibition rules of an Alertmanager, used to predict notifications.</summary>
/// <param name="Route">The route that all our alerts reach.</param>
internal sealed record AlertmanagerRouting(AlertRoute Route, ImmutableArray<Inhibition> Inhibitions)
{
    private const string File = "alertmanager.example.yaml";

    /// <summary>An Alertmanager with the default delays, which knows nothing of our alerts.</summary>
    public static readonly AlertmanagerRouting Stock = Parse("route: { routes: [{ group_by: [alertname, cluster] }] }");

    public static AlertmanagerRouting LoadShipped() => Parse(EmbeddedFile.Read(File, typeof(AlertmanagerRouting)));

    public static AlertmanagerRouting Parse(string text)
    {
        var file = TrustedYaml.Parse(text, File);
        return new(
            new AlertRoute(file.Get("route")).Children[0],
            [
                .. from rule in file.Find("inhibit_rules")?.Items ?? []
                select new Inhibition(
                    rule.GetTexts("source_matchers"),
                    rule.GetTexts("target_matchers"),
                    rule.GetTexts("equal")
                ),
            ]
        );
    }

    public AlertRoute GetRoute(AlertLabels alert) => Route.Match(alert)[0];

    public bool Inhibits(AlertLabels source, AlertLabels target) =>
        Inhibitions.Any(rule =>
            Matches(rule.Source, source)
            && Matches(rule.Target, target)
            && rule.Equal.All(label => source(label) == target(label))
        );

    private static bool Matches(ImmutableArray<string> matchers, AlertLabels alert) =>
        matchers.All(matcher => AlertMatcher.Parse(matcher).Matches(alert));
}

internal sealed record Inhibition(
    ImmutableArray<string> Source,
    ImmutableArray<string> Target,
    ImmutableArray<string> Equal
);
