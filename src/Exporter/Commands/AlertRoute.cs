using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Commands;

/// <summary>Returns the value of an alert's label; empty if the alert lacks it.</summary>
internal delegate string AlertLabels(string name);

/// <summary>A node of Alertmanager's routing tree, with the settings that it inherits.</summary>
internal sealed class AlertRoute(YamlNode node, AlertRoute? parent = null)
{
    public string Receiver => node.Find("receiver")?.Text ?? parent?.Receiver ?? "";

    public ImmutableArray<string> GroupBy =>
        node.Find("group_by") is null ? parent?.GroupBy ?? [] : node.GetTexts("group_by");

    public TimeSpan Wait => node.Find("group_wait")?.ToDuration() ?? parent?.Wait ?? TimeSpan.FromSeconds(30);

    public TimeSpan Interval =>
        node.Find("group_interval")?.ToDuration() ?? parent?.Interval ?? TimeSpan.FromMinutes(5);

    // Time intervals are not inherited.
    public ImmutableArray<string> MuteIntervals => node.GetTexts("mute_time_intervals");

    public ImmutableArray<string> ActiveIntervals => node.GetTexts("active_time_intervals");

    public List<AlertRoute> Children =>
        LazyInitializer.EnsureInitialized(ref field, () =>
            [.. (node.Find("routes")?.Items ?? []).Select(child => new AlertRoute(child, this))]
        );

    private bool Continues => node.Find("continue")?.Text == "true";

    private List<AlertMatcher> Matchers => field ??= AlertMatcher.Read(node, "");

    /// <summary>Returns the routes that notify about an alert which has reached this node; at least one.</summary>
    public List<AlertRoute> Match(AlertLabels alert)
    {
        List<AlertRoute> matched = [];
        foreach (var child in Children.Where(child => child.Matchers.All(matcher => matcher.Matches(alert))))
        {
            matched.AddRange(child.Match(alert));
            if (!child.Continues)
            {
                break;
            }
        }
        return matched.Count > 0 ? matched : [this];
    }
}

/// <summary>A condition on a label, in a route, an inhibition or a silence.</summary>
internal sealed record AlertMatcher(string Name, string Value, bool IsRegex = false, bool IsEqual = true)
{
    /// <param name="prefix">Empty for a route; source_ or target_ for an inhibition.</param>
    public static List<AlertMatcher> Read(YamlNode node, string prefix) =>
        [
            .. node.GetTexts($"{prefix}matchers").Select(Parse),
            .. from pair in node.Find($"{prefix}match")?.Entries ?? []
            select new AlertMatcher(pair.Key.Text, pair.Value.Text),
            .. from pair in node.Find($"{prefix}match_re")?.Entries ?? []
            select new AlertMatcher(pair.Key.Text, pair.Value.Text, IsRegex: true),
        ];

    /// <param name="text">One matcher, such as <c>severity =~ "page|critical"</c>.</param>
    public static AlertMatcher Parse(string text)
    {
        var parts = Regex.Match(text, """^"?(.*?)"? *(=~|!~|!=|=) *"?(.*?)"?$""").Groups;
        var (sign, value) = (parts[2].Value, Regex.Replace(parts[3].Value, """\\(["\\])""", "$1"));
        return new(parts[1].Value, value, sign.EndsWith('~'), sign.StartsWith('='));
    }

    public bool Matches(AlertLabels alert)
    {
        try
        {
            var isSame = IsRegex
                ? Regex.IsMatch(alert(Name), $"^(?:{Value})$", RegexOptions.None, TimeSpan.FromSeconds(1))
                : alert(Name) == Value;
            return isSame == IsEqual;
        }
        catch (Exception e) when (e is ArgumentException or RegexMatchTimeoutException)
        {
            // A pattern that only Go understands may match.
            return true;
        }
    }
}
