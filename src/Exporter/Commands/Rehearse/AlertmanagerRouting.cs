namespace ClustermgrExporter.Commands.Rehearse;

/// <summary>An Alertmanager route with its group_wait and group_interval. Each alert is assumed to form its own
/// group.</summary>
internal sealed record AlertRoute(ImmutableArray<string> Matchers, TimeSpan Wait, TimeSpan Interval);

/// <summary>The routes and inhibition rules of alerts/alertmanager.example.yaml, used to predict
/// notifications.</summary>
internal sealed record AlertmanagerRouting(
    ImmutableArray<AlertRoute> Pages,
    AlertRoute Tickets,
    ImmutableArray<Inhibition> Inhibitions
)
{
    private const string IsPage = "severity =~ \"page|critical\"";

    private const string File = "alertmanager.example.yaml";

    public static AlertmanagerRouting LoadShipped() => Parse(Assets.ReadText(File, typeof(AlertmanagerRouting)));

    public static AlertmanagerRouting Parse(string text)
    {
        var file = TrustedYaml.Parse(text, File);
        var ours = file.Get("route")
            .Get("routes")
            .Items.First(route =>
                Matchers(route.Get("matchers"))
                    .Any(match => match.Contains(DirectRules.Prefix, StringComparison.Ordinal))
            );
        var pages = ours.Get("routes").Items.Where(route => Matchers(route.Get("matchers")).Contains(IsPage));
        return new AlertmanagerRouting(
            [.. pages.Select(ParseRoute)],
            ParseRoute(ours),
            [
                .. file.Get("inhibit_rules")
                    .Items.Select(rule => new Inhibition(
                        Matchers(rule.Get("source_matchers")).Remove(IsPage),
                        Matchers(rule.Get("target_matchers"))
                    )),
            ]
        );
    }

    public AlertRoute GetRoute(string alert, bool isPage) =>
        isPage ? Pages.First(route => route.Matchers.All(matcher => Inhibition.Matches(matcher, alert))) : Tickets;

    private static ImmutableArray<string> Matchers(YamlNode list) => [.. list.Items.Select(item => item.Text)];

    private static AlertRoute ParseRoute(YamlNode route) =>
        new(
            Matchers(route.Get("matchers")).Remove(IsPage),
            route.Get("group_wait").ToDuration(),
            route.Get("group_interval").ToDuration()
        );
}

/// <summary>An Alertmanager inhibition rule: a firing source alert suppresses notifications for the target
/// alerts.</summary>
internal sealed record Inhibition(ImmutableArray<string> Source, ImmutableArray<string> Target)
{
    public bool Applies(string source, string target) =>
        Source.All(matcher => Matches(matcher, source)) && Target.All(matcher => Matches(matcher, target));

    /// <summary>Evaluates a matcher on alertname. Supports only the operators in the example file: =, =~ and
    /// !~.</summary>
    public static bool Matches(string matcher, string alert)
    {
        var parts = matcher.Split(' ', 3);
        return Regex.IsMatch(alert, $"^(?:{parts[2].Trim('"')})$") == (parts[1] != "!~");
    }
}
