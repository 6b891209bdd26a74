using ClustermgrExporter.RuleEngine;

namespace ClustermgrExporter.Configuration;

/// <summary>One entry of alert_relabel_configs, with the same meaning as in Prometheus.</summary>
/// <param name="Sources">The labels whose values are joined with the separator and matched against the pattern.</param>
internal sealed record AlertRelabeling(
    string Action,
    ImmutableArray<string> Sources,
    string Separator,
    GoPattern Pattern,
    string Target,
    string Replacement
)
{
    public static readonly ImmutableArray<string> Actions =
    [
        "replace",
        "keep",
        "drop",
        "labeldrop",
        "labelkeep",
        "labelmap",
        "lowercase",
        "uppercase",
        "keepequal",
        "dropequal",
    ];

    /// <summary>Applies the rules in order and returns the resulting labels, or null if a rule drops the
    /// alert.</summary>
    public static ImmutableSortedDictionary<string, string>? Apply(
        IEnumerable<AlertRelabeling> rules,
        IEnumerable<KeyValuePair<string, string>> labels
    )
    {
        var changed = ImmutableSortedDictionary.CreateRange(StringComparer.Ordinal, labels).ToBuilder();
        return rules.All(rule => rule.Change(changed)) ? changed.ToImmutable() : null;
    }

    /// <summary>Applies this rule to the labels. Returns false if the alert is dropped.</summary>
    private bool Change(ImmutableSortedDictionary<string, string>.Builder labels)
    {
        var value = string.Join(Separator, Sources.Select(source => labels.GetValueOrDefault(source, "")));
        switch (Action)
        {
            case "keep":
                return Pattern.IsMatch(value);
            case "drop":
                return !Pattern.IsMatch(value);
            case "keepequal":
                return labels.GetValueOrDefault(Target, "") == value;
            case "dropequal":
                return labels.GetValueOrDefault(Target, "") != value;
            case "labeldrop":
                labels.RemoveRange(labels.Keys.Where(Pattern.IsMatch).ToList());
                break;
            case "labelkeep":
                labels.RemoveRange(labels.Keys.Where(name => !Pattern.IsMatch(name)).ToList());
                break;
            case "labelmap":
                foreach (var (name, old) in labels.ToList())
                {
                    if (Pattern.Replace(name, Replacement) is { Length: > 0 } mapped)
                    {
                        labels[mapped] = old;
                    }
                }
                break;
            case "lowercase":
                Set(labels, Target, value.ToLowerInvariant());
                break;
            case "uppercase":
                Set(labels, Target, value.ToUpperInvariant());
                break;
            default:
                if (Pattern.Replace(value, Replacement) is { } replaced)
                {
                    Set(labels, Pattern.Replace(value, Target)!, replaced);
                }
                break;
        }
        return true;
    }

    private static void Set(ImmutableSortedDictionary<string, string>.Builder labels, string name, string value)
    {
        if (value.Length == 0)
        {
            labels.Remove(name);
        }
        else
        {
            labels[name] = value;
        }
    }
}
