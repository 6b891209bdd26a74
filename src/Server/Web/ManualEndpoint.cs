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

/// <summary>Serves a file from docs/ as HTML. The runbooks have the anchors that alerts link to, and are also available
/// in Chinese. ?cluster=NAME fills that cluster's name and addresses into the commands.</summary>
internal sealed partial class ManualEndpoint(string file, string telemetryPath, ClusterRegistry registry)
{
    private readonly Lazy<string> _html = new(() => Render(EmbeddedFile.Read(file)));

    private readonly Lazy<string> _chinese = new(() => Render(RunbookText.Read(isChinese: true)));

    private bool HasCommands => file is WebPaths.RunbooksFile or WebPaths.OperationsFile;

    public Task ServeAsync(HttpContext context)
    {
        var query = context.Request.Query;
        var isChinese = LanguageChoice.Negotiate(context) == Language.Chinese && file == WebPaths.RunbooksFile;
        var clusterName = query["cluster"].ToString();
        var member = query["member"].ToString();
        var html = (isChinese ? _chinese : _html).Value;
        var note =
            clusterName.Length == 0 || !HasCommands ? null
            : registry.Find(clusterName) is { } poller
                ? Fill(poller.Publication.Status, poller.Cluster, member, ref html)
            : Tag.Paragraph("quiet", UiMessages.ClusterNotConfigured(Quoted.From(clusterName)), ".");
        if (clusterName.Length > 0)
        {
            var kept = QueryString.Create(query.Where(pair => pair.Key is "cluster" or "member"));
            html = DocumentLink().Replace(html, link => link.Value + WebUtility.HtmlEncode(kept.Value));
        }
        return new HtmlLayout(telemetryPath)
        {
            Title = GetTitle(file),
            Language = isChinese ? Language.Chinese : Language.English,
            Main = Markup.Join([Links(isChinese, clusterName, member), note, Markup.FromHtml(html)]),
            Class = file == WebPaths.RunbooksFile ? "runbooks entries" : "runbooks",
            Script = "runbooks.js",
        }.WriteAsync(context);
    }

    private static Message GetTitle(string file) =>
        file switch
        {
            WebPaths.RunbooksFile => UiMessages.Runbooks,
            WebPaths.OperationsFile => Message.Verbatim("Operations"),
            "alerting.md" => UiMessages.Alerting,
            "alerting-reference.md" => Message.Verbatim("Alerting reference"),
            "sidecars.md" => Message.Verbatim("Sidecars"),
            "upgrading.md" => Message.Verbatim("Upgrading"),
            "limits.md" => Message.Verbatim("Limits"),
            _ => Message.Verbatim("Metrics reference"),
        };

    /// <summary>Renders the links to the cluster's page, and to the other pages of the manual. The runbooks link to all
    /// their entries and to the other language instead.</summary>
    private Markup Links(bool isChinese, string cluster, string member)
    {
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
                    Tag.Create("a", [("href", url), ("aria-current", page == file ? "page" : null)], GetTitle(page))
                );
            return Markup.Join([
                back is null ? null : Tag.Paragraph("up", back),
                Tag.Create(
                    "nav",
                    [("class", "manual"), ("aria-label", UiMessages.Manual)],
                    Tag.Plain("ul", [.. pages])
                ),
            ]);
        }
        var (language, name, whole) = isChinese
            ? ("en", "English", "全部条目")
            : (Language.Chinese.Code, "中文", "All entries");
        var other = $"runbooks.md?lang={language}&{query}&member={Uri.EscapeDataString(member)}";
        return Tag.Paragraph(
            "up",
            back,
            Tag.Create("a", [("class", "whole"), ("href", "#entries")], whole),
            " ",
            Tag.Create("a", [("class", "other"), ("href", other), ("lang", language)], name)
        );
    }

    /// <summary>Fills the cluster into the commands in the HTML. Returns its incidents and a note on what was filled
    /// in.</summary>
    private static Markup Fill(ClusterStatus status, ClusterConfig cluster, string member, ref string html)
    {
        var filler = new RunbookFiller(status.Analysis, cluster, member);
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
            .. status.Incidents.Select(incident => IncidentView.RenderAlone(status, incident)),
            Tag.Paragraph("quiet", UiMessages.CommandsAreFor(cluster.Name, members), " ", ofLeader),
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
