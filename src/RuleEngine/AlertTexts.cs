using ClustermgrExporter.RuleEngine.PromQl;
using ClustermgrExporter.RuleEngine.Templates;

namespace ClustermgrExporter.RuleEngine;

/// <summary>The rendered annotations of an alert, shared by the web pages, the CLI and Alertmanager.</summary>
internal sealed record AlertTexts(ImmutableArray<KeyValuePair<string, string>> Annotations)
{
    /// <summary>The description of an alert that has recovered but still fires because of keep_firing_for.</summary>
    public const string RecoveredDescription = "Recovered. The alert resolves within minutes unless the fault returns.";

    private const string CommandAnnotation = "command";
    private const string DescriptionAnnotation = "description";

    /// <summary>The command annotation, with label values shell-quoted; empty if the rule has none.</summary>
    public string Command { get; init; } = "";

    /// <summary>The label title of the series that the description has read, if any.</summary>
    public string? IncidentTitle { get; init; }

    /// <summary>The metrics that the templates queried; null if the texts can change while these do not.</summary>
    public string[]? Inputs { get; private init; }

    /// <summary>Whether a template queried a range of samples.</summary>
    public bool HasRange { get; private init; }

    public string? Failure { get; init; }

    public string Summary => Find("summary") ?? Sentence;

    private bool IsRecovered { get; init; }

    /// <summary>The description on a single line, or the summary if there is no description.</summary>
    public string Sentence =>
        IsRecovered
            ? RecoveredDescription
            : field ??= string.Join(
                ' ',
                (Find(DescriptionAnnotation) ?? Find("summary") ?? "").Split(
                    (char[]?)null,
                    StringSplitOptions.RemoveEmptyEntries
                )
            );

    public static AlertTexts Render(ActiveAlert alert, Instant at, AlertTemplateGlobals site)
    {
        List<QueryRow> rows = [];
        List<Expression> parts = [];
        var context = CreateContext(alert.Labels.Pairs.ToDictionary(), alert.Value, at, site.ExternalLabels) with
        {
            Query = Query,
            ExternalUrl = site.Page?.AbsoluteUri.TrimEnd('/') ?? "",
        };
        var quoted = alert.Labels.Pairs.ToDictionary(label => label.Key, label => site.QuoteForShell(label.Value));
        var forShell = CreateContext(quoted, alert.Value, at, site.ExternalLabels) with
        {
            Query = text => RuleEvaluator.Query(quoted.Aggregate(text, Unquote), at),
        };
        string? title = null;
        var command = alert.Rule.Annotations.FirstOrDefault(text => text.Key == CommandAnnotation).Value;
        return new([
            .. alert.Rule.Annotations.Select(text =>
                KeyValuePair.Create(
                    text.Key,
                    // Links built from the instance label have no host here, because only Prometheus adds that label.
                    RenderAnnotation(text.Key, text.Value)
                        .Replace("http:///", site.Page?.AbsoluteUri ?? "http:///", StringComparison.Ordinal)
                )
            ),
        ])
        {
            Command = command is null ? "" : Render(command, forShell),
            Failure = context.Failure,
            IncidentTitle = title,
            HasRange = parts.Exists(part => part is RangeExpression),
            Inputs = parts.Exists(part =>
                part is TimeExpression or RangeExpression { NeedsHistory: true } or Selector { OffsetSeconds: > 0 }
            )
                ? null
                : [.. parts.OfType<Selector>().Select(selector => selector.Metric).Distinct()],
        };

        // A query must match the label's own value, not its form for the shell.
        string Unquote(string query, KeyValuePair<string, string> label) =>
            query.Replace(GoText.Quote(label.Value), GoText.Quote(alert.Labels[label.Key]), StringComparison.Ordinal);

        List<QueryRow> Query(string text)
        {
            var query = PromQlParser.Parse(text);
            parts.AddRange(query.All());
            return [.. rows = RuleEvaluator.Query(query, at)];
        }

        string RenderAnnotation(string name, AlertTemplate template)
        {
            rows.Clear();
            var text = Render(template, context);
            title = name == DescriptionAnnotation ? rows.FirstOrDefault()?.Labels.GetValueOrDefault("title") : title;
            return text;
        }
    }

    /// <summary>Renders a template. On any exception the error becomes the text, so the alert is still sent.</summary>
    public static string Render(AlertTemplate template, TemplateContext context)
    {
        try
        {
            return template.Render(context);
        }
        catch (Exception e)
        {
            context.Failure = e.Message;
            return AlertTemplate.DescribeError(e);
        }
    }

    public static TemplateContext CreateContext(
        Dictionary<string, string> labels,
        double value,
        Instant at,
        IReadOnlyDictionary<string, string> externalLabels
    ) => new(labels, externalLabels, value, text => RuleEvaluator.Query(text, at));

    /// <summary>Returns the texts for an alert that has recovered but still fires because of keep_firing_for.</summary>
    public AlertTexts End() =>
        this with
        {
            IsRecovered = true,
            IncidentTitle = null,
            Command = "",
            Annotations =
            [
                .. Annotations
                    .Where(text => text.Key != CommandAnnotation)
                    .Select(text =>
                        text.Key switch
                        {
                            DescriptionAnnotation => new(text.Key, RecoveredDescription),
                            "impact" => new(text.Key, "0"),
                            _ => text,
                        }
                    ),
            ],
        };

    private string? Find(string name) => Annotations.FirstOrDefault(text => text.Key == name).Value;
}
