using Clustermgr.Formatting;
using ClustermgrExporter.Alerting.Rules.Editing;

namespace ClustermgrExporter.Commands.RulesAndDashboards;

/// <summary>The flags by which the commands rules and dashboards adapt the shipped files.</summary>
internal sealed partial class ShippedFlags(string[] formats, string formatHelp)
{
    private static readonly string[] KnownSeverities = ["page", "ticket", "none", "critical", "warning"];

    private readonly Option<string> _format = Flag.Text($"--format={string.Join('|', formats)}", formatHelp);

    private readonly Option<string[]> _selector = Flag.Texts(
        "--selector=MATCHERS",
        "Matchers to add to every selector of the exporter's series, as in PromQL. Example: "
            + "--selector='job=\"clustermgr\"'"
    );

    private readonly Option<string[]> _severity = Flag.Texts(
        "--severity=OLD=NEW[,OLD=NEW]",
        "Your severities for page (default: critical), ticket (warning) and none. Example: --severity=page=p1,ticket=p3"
    );

    private readonly Option<string> _namespace = Flag.Text("--namespace=NAME", "Namespace of the Kubernetes objects.");

    private readonly Option<string[]> _labels = Flag.Texts(
        "--label=KEY=VALUE",
        "Label of the Kubernetes objects; may be repeated. Example: --label=release=kube-prometheus-stack"
    );

    public IReadOnlyList<Option> All => [_format, _selector, _severity, _namespace, _labels];

    /// <summary>Reads the flags from the command line only. Environment variables are ignored, because a flag such as
    /// --output has a different meaning in other commands.</summary>
    public ShippedOptions Read(FlagValues values)
    {
        var (parse, errors) = (values.Parse, values.Errors);
        var format = parse.GetValue(_format) ?? formats[0];
        if (!formats.Contains(format))
        {
            errors.Add($"--format is {Quoted.From(format)}{WordSuggestion.Hint(format, formats)}");
        }
        var selector = parse.GetValue(_selector) is [_, ..] matchers ? SelectorText.Parse(matchers, errors) : null;
        var isKubernetes = format != formats[0];
        var @namespace = parse.GetValue(_namespace);
        var labels = parse.GetValue(_labels) ?? [];
        if (!isKubernetes && (@namespace is not null || labels.Length > 0))
        {
            errors.Add($"--namespace and --label apply only to Kubernetes objects; give --format={formats[1]} too");
        }
        if (@namespace is not null && !Name().IsMatch(@namespace))
        {
            errors.Add(
                $"--namespace {Quoted.From(@namespace)} is not a namespace name: lowercase letters, digits and hyphens"
            );
        }
        return new ShippedOptions(
            isKubernetes ? new KubernetesObjects(@namespace, Labels(labels, errors)) : null,
            selector,
            Severities(string.Join(',', parse.GetValue(_severity) ?? []), errors)
        );
    }

    private static ImmutableDictionary<string, string> Severities(string text, List<string> errors)
    {
        var severities = ImmutableDictionary.CreateBuilder<string, string>(StringComparer.Ordinal);
        foreach (var pair in text.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries))
        {
            if (pair.Split('=') is not [var old, var @new] || !RuleEditor.IsSeverity(@new))
            {
                errors.Add($"--severity {Quoted.From(pair)} is not an OLD=NEW; write page=critical");
            }
            else if (!KnownSeverities.Contains(old))
            {
                errors.Add(
                    $"--severity {Quoted.From(old)} is not a severity of the "
                        + $"rules{WordSuggestion.Hint(old, KnownSeverities)}"
                );
            }
            else
            {
                severities[ShippedOptions.GetRole(old)] = @new;
            }
        }
        return severities.ToImmutable();
    }

    private static ImmutableArray<KeyValuePair<string, string>> Labels(string[] labels, List<string> errors)
    {
        var read = new OrderedDictionary<string, string>();
        foreach (var label in labels)
        {
            var (key, value) = label.Split('=', 2) is [var before, var after] ? (before, after) : ("", "");
            if (!LabelKey().IsMatch(key) || !LabelValue().IsMatch(value))
            {
                errors.Add($"--label {Quoted.From(label)} is not a valid Kubernetes label; write release=prometheus");
            }
            else if (KubernetesObjects.BuiltInLabels.Contains(key) || !read.TryAdd(key, value))
            {
                errors.Add($"--label {key} is there already");
            }
        }
        return [.. read];
    }

    [GeneratedRegex("^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$")]
    private static partial Regex Name();

    [GeneratedRegex("^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?$")]
    private static partial Regex LabelKey();

    [GeneratedRegex("^([A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?)?$")]
    private static partial Regex LabelValue();
}
