using Clustermgr.Configuration;
using Clustermgr.Formatting;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.Polling;
using ClustermgrExporter.Status.Verdicts;
using ClustermgrExporter.Web.Html;
using Markdig;
using Markdig.Extensions.AutoIdentifiers;
using Markdig.Renderers;
using Markdig.Renderers.Html;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;
using MarkdownTable = Markdig.Extensions.Tables.Table;

namespace ClustermgrExporter.Web;

/// <summary>Serves a file from docs/ as HTML. The runbooks have the anchors that alerts link to. They and the
/// procedures are also available in Chinese. ?cluster=NAME fills that cluster's name and addresses into the
/// commands.</summary>
internal sealed partial class ManualEndpoint(string file, string telemetryPath, ClusterRegistry registry)
{
    private readonly Lazy<string> _html = new(() => Render(EmbeddedFile.Read(file)));

    private readonly Lazy<string> _chinese = new(() =>
        AddEnglishAnchors(Render(RunbookText.ReadChinese(file)), Render(EmbeddedFile.Read(file)))
    );

    private bool HasCommands => file is WebPaths.RunbooksFile or WebPaths.OperationsFile;

    public Task ServeAsync(HttpContext context)
    {
        var query = context.Request.Query;
        var isChinese = LanguageChoice.Negotiate(context) == Language.Chinese && HasCommands;
        var clusterName = query["cluster"].ToString();
        var kept = QueryString.Create(
            query.Where(pair => pair.Key is "cluster" or "member" || RunbookSubject.Parameters.Contains(pair.Key))
        );
        var language = isChinese ? Language.Chinese : Language.English;
        var html = (isChinese ? _chinese : _html).Value;
        var poller = HasCommands ? registry.Find(clusterName) : null;
        var status = poller?.Publication.Status;
        var note =
            status is not null ? Fill(status, poller!.Cluster, query, ref html)
            : clusterName.Length == 0 || !HasCommands ? null
            : Tag.Paragraph("quiet", UiMessages.ClusterNotConfigured(Quoted.From(clusterName)), ".");
        if (clusterName.Length > 0)
        {
            html = DocumentLink().Replace(html, link => link.Value + WebUtility.HtmlEncode(kept.Value));
        }
        if (status is not null && file == WebPaths.RunbooksFile)
        {
            html = RunbookIncidents.Insert(html, status, language);
        }
        return new HtmlLayout(telemetryPath)
        {
            Title = GetTitle(file),
            Language = language,
            Main = Markup.Join([Links(isChinese, clusterName, kept), note, Markup.FromHtml(html)]),
            Class = file == WebPaths.RunbooksFile ? "runbooks entries" : "runbooks",
            Script = "runbooks.js",
            Cluster = clusterName.Length > 0 ? clusterName : null,
        }.WriteAsync(context);
    }

    private static Message GetTitle(string file) =>
        file switch
        {
            WebPaths.RunbooksFile => UiMessages.Runbooks,
            WebPaths.OperationsFile => UiMessages.Operations,
            "alerting.md" => UiMessages.Alerting,
            "alerting-reference.md" => UiMessages.AlertingReference,
            "sidecars.md" => UiMessages.SidecarManual,
            "upgrading.md" => UiMessages.Upgrading,
            "limits.md" => UiMessages.Limits,
            _ => UiMessages.MetricsReference,
        };

    /// <summary>Renders the links to the cluster's page, and to the other pages of the manual. The runbooks link to all
    /// their entries and to the other language instead.</summary>
    private Markup Links(bool isChinese, string cluster, QueryString kept)
    {
        var (language, name, whole) = isChinese
            ? ("en", "English", "全部条目")
            : (Language.Chinese.Code, "中文", "All entries");
        var other = Tag.Create(
            "a",
            [
                ("class", "other"),
                ("href", $"{file}{new QueryString($"?lang={language}").Add(kept)}"),
                ("lang", language),
            ],
            name
        );
        var query = $"cluster={Uri.EscapeDataString(cluster)}";
        var back =
            HasCommands && registry.Find(cluster) is not null
                ? Markup.Join([Tag.Link($"./?{query}", cluster), " "])
                : null;
        if (file != WebPaths.RunbooksFile)
        {
            var pages =
                from page in WebPaths.Documents
                let url = cluster.Length > 0 ? $"{page}?{query}" : page
                select Tag.Plain(
                    "li",
                    Tag.Create(
                        "a",
                        [("href", url), ("aria-current", page == file ? "page" : null)],
                        GetTitle(page),
                        RunbookText.IsTranslated(page) ? null : UiMessages.InEnglish
                    )
                );
            return Markup.Join([
                HasCommands ? Tag.Paragraph("up", back, other) : null,
                Tag.Create(
                    "nav",
                    [("class", "manual"), ("aria-label", UiMessages.Manual)],
                    Tag.Plain("ul", [.. pages])
                ),
            ]);
        }
        return Tag.Paragraph(
            "up",
            back,
            Tag.Create("a", [("class", "whole"), ("href", "#entries")], whole),
            " ",
            other
        );
    }

    /// <summary>Fills the cluster into the commands in the HTML. Returns the list of its incidents, and a note on what
    /// was filled in.</summary>
    private static Markup Fill(ClusterStatus status, ClusterConfig cluster, IQueryCollection query, ref string html)
    {
        var subject = RunbookSubject.Parse(query, status.Analysis, out var origin);
        var filler = new RunbookFiller(status.Analysis, cluster, query["member"].ToString(), subject);
        var members = string.Join(", ", cluster.Members.Select(configured => configured.Address));
        if (!filler.IsPlain)
        {
            return Tag.Paragraph("quiet", UiMessages.ReplaceName);
        }
        html = Command()
            .Replace(html, code =>
                code.Groups["open"].Value
                + WebUtility.HtmlEncode(filler.Fill(WebUtility.HtmlDecode(code.Groups["text"].Value)))
            );
        var ofLeader = filler.Leader is { } leader ? UiMessages.LeaderWhenLoaded(leader) : UiMessages.ReplaceLeader;
        var live = Tag.Link($"./?cluster={Uri.EscapeDataString(cluster.Name)}", UiMessages.SeeCurrentState);
        return Markup.Join([
            status.Incidents.IsEmpty
                ? null
                : Tag.Paragraph("notice", UiMessages.AsOf(TimeText.At(status.Snapshot.WallClockAt)), " ", live),
            RunbookIncidents.List(status, status.Incidents, "all", UiMessages.OpenIncidents),
            Tag.Paragraph("quiet", UiMessages.CommandsAreFor(cluster.Name, members), " ", ofLeader),
            origin is null ? null : Tag.Paragraph("notice origin", origin),
        ]);
    }

    /// <summary>Converts Markdown to HTML. Raw HTML is escaped, and links to files that are not served become
    /// text.</summary>
    public static string Render(string markdown)
    {
        // Generate heading IDs as GitHub does, so that the same links work in both places.
        var pipeline = new MarkdownPipelineBuilder()
            .DisableHtml()
            .UsePipeTables()
            .UseAutoIdentifiers(AutoIdentifierOptions.GitHub)
            .Build();
        var document = Markdown.Parse(markdown, pipeline);
        foreach (
            var link in document
                .Descendants<LinkInline>()
                .Where(link => link.IsImage || link.Url is not { } url || !IsServed(url))
                .ToList()
        )
        {
            link.ReplaceBy(new ContainerInline(), copyChildren: true);
        }
        // Remove gaps between heading levels, which screen reader users would take for missing headings.
        var level = 0;
        foreach (var heading in document.Descendants<HeadingBlock>())
        {
            level = heading.Level = Math.Min(heading.Level, level + 1);
        }
        // Make code blocks and tables focusable, so that they can be scrolled with the keyboard.
        foreach (var block in document.Descendants().Where(node => node is CodeBlock or MarkdownTable))
        {
            block.GetAttributes().AddProperty("tabindex", "0");
        }
        var html = new StringWriter(CultureInfo.InvariantCulture);
        var renderer = new HtmlRenderer(html);
        pipeline.Setup(renderer);
        renderer.ObjectRenderers.FindExact<CodeBlockRenderer>()!.OutputAttributesOnPre = true;
        renderer.Render(document);
        var parts = html.ToString()
            .Replace("</h1>\n", $"</h1>\n{Contents(document)}\n", StringComparison.Ordinal)
            .Split("<h2 ");
        return $"<div id=\"entries\">{parts[0]}</div>\n"
            + string.Concat(parts.Skip(1).Select(entry => $"<section><h2 {entry}</section>\n"));
    }

    /// <summary>Gives each translated heading the anchor of its English original too, which English texts link
    /// to.</summary>
    private static string AddEnglishAnchors(string translated, string english)
    {
        var ids = new Queue<string>(Heading().Matches(english).Select(heading => heading.Groups["id"].Value));
        return Heading()
            .Replace(translated, heading =>
                ids.TryDequeue(out var id) && !translated.Contains($" id=\"{id}\"", StringComparison.Ordinal)
                    ? $"{heading.Value}<span id=\"{id}\"></span>"
                    : heading.Value
            );
    }

    [GeneratedRegex("""<h[23] id="(?<id>[^"]+)">""")]
    private static partial Regex Heading();

    private static bool IsServed(string url) => url.StartsWith('#') || WebPaths.Documents.Contains(url.Split('#')[0]);

    private static Markup Contents(MarkdownDocument document) =>
        new ContentsTemplate
        {
            Headings =
                from heading in document.Descendants<HeadingBlock>()
                where heading.Level == 2
                select (heading.GetAttributes().Id, string.Concat(heading.Inline!.Descendants<LiteralInline>())),
        };

    [GeneratedRegex("""(?<=<a href=")[\w-]+\.md""")]
    private static partial Regex DocumentLink();

    /// <summary>Matches a code block, or inline code with several words. A single word is a term, not a
    /// command.</summary>
    [GeneratedRegex(@"(?<open><pre[^>]*><code[^>]*>|<code>(?=[^< ]+ ))(?<text>[^<]*)")]
    private static partial Regex Command();
}
