using ClustermgrExporter.Formatting;
using ClustermgrExporter.History;
using ClustermgrExporter.Web.Html;

namespace ClustermgrExporter.Tests.Web;

public sealed partial class ChinesePagesTests
{
    /// <summary>Names of programs and terms that Chinese operators use as they are.</summary>
    private static readonly string[] Terms =
    [
        "clustermgr-exporter history --changes",
        "clustermgr-exporter",
        "disk show",
        "blobnode",
        "shardnode",
        "proxy",
        "scheduler",
        "access",
        "exporter",
        "follower",
        "learner",
        "raft",
        "Raft",
        "chunk",
        "sidecar",
        "worker",
        "Kafka",
        "Grafana",
    ];

    public static TheoryData<string> Scenarios => [.. Scenario.All.Select(scenario => scenario.Name).SampleEvery(8)];

    [Theory]
    [MemberData(nameof(Scenarios))]
    public async Task NoPageHasAnEnglishSentence(string name)
    {
        var scenario = Scenario.Parse(name);
        await using var site = await StatusSite.StartAsync(clock =>
        {
            var cluster = new SimulatedCluster(scenario.Configure(new()), clock);
            scenario.Play(cluster);
            return cluster;
        });
        var publication = site.Polled.Registry.Clusters.Single().Publication;
        SortedSet<string> english = [];

        for (var second = 10; second <= 240; second += 10)
        {
            site.Polled.Run(10);
            publication.Publish(publication.Analysis.Evaluated().Evaluated!, isPreview: false);
            string[] pages =
                second % 60 > 0
                    ? []
                    :
                    [
                        "?cluster=prod-z0&find=10.1.0.",
                        "?cluster=prod-z0&find=disk+999",
                        "?alerts",
                        "?report",
                        "?cluster=nobody",
                        "?incident=0",
                        .. site.Polled.Registry.Incidents.List().Select(incident => $"?incident={incident.Id}"),
                    ];
            foreach (var page in pages)
            {
                using var response = await site.GetAsync($"/{page}&lang=zh");
                english.UnionWith(
                    FindEnglish(await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken))
                );
            }
            english.UnionWith(
                FindEnglish(ListView.Render(site.Polled.Registry.Statuses, new("", false, 1)).Render(Language.Chinese))
            );
        }

        Assert.Equal("", string.Join(" | ", english));
    }

    [Fact]
    public async Task TheProceduresAreChineseAndKeepTheEnglishAnchors()
    {
        await using var site = await StatusSite.StartAsync("prod");

        var page = await site.TextAsync("/operations.md?lang=zh");

        Assert.Empty(FindEnglish(page));
        Assert.Contains("id=\"removing-a-healthy-disk\"", page, StringComparison.Ordinal);
        Assert.Contains("</a>（英文）", page, StringComparison.Ordinal);
        Assert.NotEmpty(FindEnglish(await site.TextAsync("/operations.md?lang=en")));
    }

    [Fact]
    public async Task AnIncidentReadsInBothLanguagesAfterARestart()
    {
        using var recorded = new RecordedCluster();
        recorded.Run(120, "kill 2 3");
        recorded.Run(300, "start 2 3");

        await recorded.RestartAsync(10);

        Assert.Empty(
            FindEnglish(WebUtility.HtmlEncode(IncidentMarkdown.Format(recorded.Incidents[0], Language.Chinese)))
        );
        Assert.DoesNotMatch(
            @"\b(MemberDown|QuorumDown)\W+\1",
            IncidentMarkdown.Format(recorded.Incidents[0], Language.Chinese)
        );
        Assert.Contains("quorum lost", IncidentMarkdown.Format(recorded.Incidents[0]), StringComparison.Ordinal);
    }

    /// <summary>Finds two English words in a row, an English duration or disk state, or a file name, outside code,
    /// names and the original that a fold offers.</summary>
    private static IEnumerable<string> FindEnglish(string html)
    {
        var text = WebUtility.HtmlDecode(AnyTag().Replace(Untranslated().Replace(html, "|"), "|"));
        return English()
            .Matches(Terms.Aggregate(text, (rest, term) => rest.Replace(term, "|", StringComparison.Ordinal)))
            .Select(match => match.Value);
    }

    [GeneratedRegex("""<(code|pre|script)\b.*?</\1>|<p lang="en">.*?</p>""", RegexOptions.Singleline)]
    private static partial Regex Untranslated();

    [GeneratedRegex("<[^>]*>")]
    private static partial Regex AnyTag();

    [GeneratedRegex(@"(?<![\w./-])[A-Za-z][a-z]+(?:,? [a-z]+(?![\w./-]))+|(?<![\w.])(?:\d+[dhms])+\b|broken|\.md#")]
    private static partial Regex English();
}
