using Clustermgr.Formatting;
using ClustermgrExporter.RuleEngine;

namespace ClustermgrExporter.Configuration;

/// <summary>Reads alert_relabel_configs, which has the same format as in Prometheus.</summary>
internal static class RelabelReader
{
    private static readonly Dictionary<string, string> RefusedKeys = new()
    {
        ["modulus"] = "is not supported here: hashmod would send some alerts, and others not",
    };

    public static ImmutableArray<AlertRelabeling> Read(ConfigSection alerting) =>
        [.. alerting.Sections("alert_relabel_configs", RefusedKeys).Select(ReadRule).OfType<AlertRelabeling>()];

    private static AlertRelabeling? ReadRule(ConfigSection entry)
    {
        var action = (entry.Text("action") ?? "replace").ToLowerInvariant();
        var target = entry.Text("target_label") ?? "";
        var (sources, separator) = (entry.Texts("source_labels"), entry.Text("separator") ?? ";");
        var (regex, replacement) = (entry.Text("regex") ?? "(.*)", entry.Text("replacement") ?? "$1");
        if (!AlertRelabeling.Actions.Contains(action))
        {
            entry.Error(
                "action",
                $"is {Quoted.From(action)}; write one of {string.Join(", ", AlertRelabeling.Actions)}"
            );
        }
        else if (target.Length == 0 && action is "replace" or "lowercase" or "uppercase" or "keepequal" or "dropequal")
        {
            entry.Problems.Error(
                entry.GetLine("target_label"),
                $"{entry.Path} has no target_label, which {action} needs; add it"
            );
        }
        try
        {
            return new(action, sources, separator, new GoPattern(regex), target, replacement);
        }
        catch (FormatException e)
        {
            entry.Problems.Error(entry.GetLine("regex"), $"{entry.GetPath("regex")}: {e.Message}");
            return null;
        }
    }
}
