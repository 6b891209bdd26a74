using ClustermgrExporter.Alerting;

namespace ClustermgrExporter.Configuration;

/// <summary>Reads alert_relabel_configs, which has the same format as in Prometheus.</summary>
internal static class RelabelReader
{
    private static readonly Dictionary<string, string> RefusedKeys = new()
    {
        ["modulus"] = "is not supported here: hashmod would send some alerts, and others not",
    };

    public static ImmutableArray<AlertRelabeling> Read(ConfigSection alerting) =>
        [.. alerting.Sections("alert_relabel_configs", RefusedKeys).Select(ReadOne).OfType<AlertRelabeling>()];

    private static AlertRelabeling? ReadOne(ConfigSection one)
    {
        var action = (one.Text("action") ?? "replace").ToLowerInvariant();
        var target = one.Text("target_label") ?? "";
        var (sources, separator) = (one.Texts("source_labels"), one.Text("separator") ?? ";");
        var (regex, replacement) = (one.Text("regex") ?? "(.*)", one.Text("replacement") ?? "$1");
        if (!AlertRelabeling.Actions.Contains(action))
        {
            one.Error("action", $"is {Quoted.From(action)}; write one of {string.Join(", ", AlertRelabeling.Actions)}");
        }
        else if (target.Length == 0 && action is "replace" or "lowercase" or "uppercase" or "keepequal" or "dropequal")
        {
            one.Problems.Error(
                one.GetLine("target_label"),
                $"{one.Path} has no target_label, which {action} needs; add it"
            );
        }
        try
        {
            return new(action, sources, separator, new GoPattern(regex), target, replacement);
        }
        catch (FormatException e)
        {
            one.Problems.Error(one.GetLine("regex"), $"{one.GetPath("regex")}: {e.Message}");
            return null;
        }
    }
}
