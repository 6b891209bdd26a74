using ClustermgrExporter.Alerting.PromQl;
using ClustermgrExporter.Alerting.Templates;

namespace ClustermgrExporter.Alerting;

/// <summary>What the texts of all alerts of a site may name.</summary>
/// <param name="ExternalLabels">With docs_url, if the exporter has pages.</param>
/// <param name="Page">URL of this exporter, as others reach it; null for none.</param>
internal sealed record AlertSite(ImmutableSortedDictionary<string, string> ExternalLabels, Uri? Page)
{
    private const string DocsUrl = "docs_url";

    public static readonly AlertSite None = new(ImmutableSortedDictionary.Create<string, string>(), null);

    /// <param name="config">Null without alerting.</param>
    public static AlertSite Create(AlertingConfig? config, Uri? page)
    {
        var labels = config?.ExternalLabels ?? None.ExternalLabels;
        return new(
            page is null || labels.ContainsKey(DocsUrl) ? labels : labels.Add(DocsUrl, page.AbsoluteUri.TrimEnd('/')),
            page
        );
    }
}

/// <summary>The texts of an alert: the same on pages, on the command line and in what Alertmanager is sent.</summary>
/// <param name="Annotations">As the rule has them.</param>
internal sealed record AlertTexts(ImmutableArray<KeyValuePair<string, string>> Annotations)
{
    /// <summary>The description of an alert that goes on although its rule no longer holds: nobody must act on
    /// it.</summary>
    public const string Ending = "Recovered. The alert resolves within minutes unless the fault returns.";

    private const string CommandAnnotation = "command";
    private const string DescriptionAnnotation = "description";

    /// <summary>The annotation command, with labels quoted for a shell; "" if the rule has none.</summary>
    public string Command { get; private init; } = "";

    /// <summary>Why a text could not be rendered; null if all could.</summary>
    public string? Failure { get; private init; }

    public string Summary => Find("summary") ?? Sentence;

    private bool IsOver { get; init; }

    /// <summary>The description in one line; without one, the summary.</summary>
    public string Sentence =>
        IsOver
            ? Ending
            : string.Join(
                ' ',
                (Find(DescriptionAnnotation) ?? Find("summary") ?? "").Split(
                    (char[]?)null,
                    StringSplitOptions.RemoveEmptyEntries
                )
            );

    public static AlertTexts Render(ActiveAlert alert, Instant at, AlertSite site)
    {
        var context = CreateContext(alert.Labels.Pairs.ToDictionary(), alert.Value, at, site.ExternalLabels) with
        {
            ExternalUrl = site.Page?.AbsoluteUri.TrimEnd('/') ?? "",
        };
        var quoted = CreateContext(
            alert.Labels.Pairs.ToDictionary(label => label.Key, label => ShellText.Quote(label.Value)),
            alert.Value,
            at,
            site.ExternalLabels
        );
        var command = alert.Rule.Annotations.FirstOrDefault(text => text.Key == CommandAnnotation).Value;
        return new([
            .. alert.Rule.Annotations.Select(text =>
                KeyValuePair.Create(
                    text.Key,
                    // A link to the label instance of a series, which only Prometheus adds.
                    Render(text.Value, context)
                        .Replace("http:///", site.Page?.AbsoluteUri ?? "http:///", StringComparison.Ordinal)
                )
            ),
        ])
        {
            Command = command is null ? "" : Render(command, quoted),
            Failure = context.Failure,
        };
    }

    /// <summary>Any exception costs this text alone: an alert with half a text is better than none.</summary>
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

    /// <summary>The texts while the alert goes on although its rule no longer holds.</summary>
    public AlertTexts End() =>
        this with
        {
            IsOver = true,
            Command = "",
            Annotations =
            [
                .. Annotations
                    .Where(text => text.Key != CommandAnnotation)
                    .Select(text =>
                        text.Key switch
                        {
                            DescriptionAnnotation => new(text.Key, Ending),
                            "impact" => new(text.Key, "0"),
                            _ => text,
                        }
                    ),
            ],
        };

    private string? Find(string name) =>
        Annotations.FirstOrDefault(text => text.Key == name) is { Value: { } text } ? text : null;
}
