using System.Diagnostics;
using System.Text.Encodings.Web;
using Clustermgr.Formatting;
using ClustermgrExporter.Status.Documents;

namespace ClustermgrExporter.Tests.Web;

/// <summary>Names and paths stay text in HTML, in labels, in YAML and in a shell.</summary>
public sealed class ServerTextTests
{
    private const string Hostile = "'\"\n{{.}}<script>$(pwd)`pwd`\\";

    /// <param name="name">The name that the servers report with the hostile text appended.</param>
    [Theory]
    [InlineData("io 5 failing", "/data/disk1")]
    [InlineData("io 5 hung", "/data/disk1")]
    [InlineData("disk 5 broken", "10.1.0.2:8889", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("host 2 off; host 3 off", "10.1.0.2:8889", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("host z1 off", "z1", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("service PROXY off z1", "z1", Traits = [Tier.Name, Tier.Sweeps])]
    public async Task AnIncidentPagesAndShowsTheNameAsText(string faults, string name)
    {
        var clock = new ManualClock();
        using var cluster = new SimulatedCluster(new() { RefreshInterval = TimeSpan.FromSeconds(10) }, clock);
        var polled = new PollingFixture(
            transport: _ => new Renaming(new SimulatorHandler([cluster], clock), name),
            clock: clock
        )
        {
            Config = new() { Clusters = [StatusCliFixture.Config(cluster, "prod")] },
        };
        await using var site = await StatusSite.StartAsync(polled);
        Array.ForEach(faults.Split("; "), fault => SimulatorCommands.Execute(cluster, fault));
        for (var step = 0; step < 24; step++)
        {
            polled.Run(10);
            var alerts = polled.Analysis.Evaluated().Evaluated! with { IsOneOffCheck = false };
            polled.Registry.Clusters.Single().Publication.Publish(alerts, isPreview: false);
        }

        var incident = polled.Registry.Incidents.List().First().Id;
        foreach (
            var path in (string[])
                ["/?cluster=prod", "/?cluster=prod&lang=zh", $"/?incident={incident}", "/runbooks.md?cluster=prod"]
        )
        {
            var html = await site.TextAsync(path);
            Assert.Contains(HtmlEncoder.Default.Encode("<script>"), html, StringComparison.Ordinal);
            Assert.DoesNotContain("<script>", html, StringComparison.Ordinal);
            Assert.All(Regex.Matches(html, "<code[^>]*>([a-z-]+ [^<]*pwd[^<]*)"), code =>
                AssertIsQuoted(WebUtility.HtmlDecode(code.Groups[1].Value))
            );
        }

        var input = new InputSeries(TimeSpan.FromSeconds(15));
        input.Add(
            from line in polled.Page.Split('\n')
            where line is not ("" or ['#', ..])
            select KeyValuePair.Create(line[..line.LastIndexOf(' ')], line.Split(' ')[^1])
        );
        Assert.NotEmpty(polled.Analysis.Paging.Open);
        Assert.Equal(
            polled.Analysis.Paging.Open.Select(page => $"prod: {page.Title}").Order(),
            input.GetSentPages(Matrix.Rules).Select(page => page.FirstTitle).Order()
        );

        var commands = polled
            .Analysis.Incidents.SelectMany(found => found.Remediation)
            .Select(step => CommandText.GetCommand(step, polled.Analysis.Snapshot))
            .Concat(polled.Analysis.FindAlerts().Select(alert => alert.Command));
        Assert.All(commands.Where(command => command.Contains("pwd", StringComparison.Ordinal)), AssertIsQuoted);
    }

    [Theory]
    [InlineData("")]
    [InlineData("--helm")]
    public void InitKeepsNamesAndPathsInItsFilesAndCommands(string flag)
    {
        using var folder = new TempFolder();
        using var cli = new AdminCliFixture(new() { FirstLeader = 1, Secret = "s3cret" });
        var (secret, output) = (folder.Write($"secret{Hostile}", "s3cret"), $"{folder.Path}/{Hostile}");
        var name = Hostile.ReplaceLineEndings("");

        var (exit, steps, _) = cli.Run(
            $"init 10.0.0.2 --cluster={name} --output={output} --secret-file={secret} {flag}"
        );

        Assert.True(exit == 0, cli.Screen);
        var yaml = new YamlStream();
        yaml.Load(new StringReader(File.ReadAllText($"{output}/{(flag == "" ? "exporter" : "values")}.yaml")));
        var written = (flag == "" ? yaml.Documents[0].RootNode : yaml.Documents[0].RootNode["config"])["clusters"][0];
        Assert.Equal(name, $"{written["name"]}");
        Assert.Equal(flag == "" ? secret : "secrets/secret_file", $"{written["auth"]["secret_file"]}");
        var commands = Regex.Matches(steps, "(?m)^ {5}(clustermgr-exporter|helm|kubectl) .*");
        Assert.Equal(2, commands.Count);
        Assert.All(commands, command => AssertIsQuoted(command.Value));
    }

    [Fact]
    public void InitWritesNothingIfTheLeaderListsAMemberThatIsNoAddress()
    {
        using var folder = new TempFolder();
        using var cli = new AdminCliFixture { Network = cluster => new Renaming(cluster, "10.0.0.3") };

        Assert.Equal(1, cli.Run($"init 10.0.0.1 --output={folder.Path}").Exit);
        Assert.Empty(Directory.GetFileSystemEntries(folder.Path));
    }

    /// <summary>Lets a shell split the command as a terminal shows it, without running the command.</summary>
    private static void AssertIsQuoted(string command)
    {
        using var shell = Process.Start(
            new ProcessStartInfo("bash", ["-c", $"printf '%s\\0' {Printable.From(command)}"])
            {
                RedirectStandardOutput = true,
            }
        )!;
        Assert.Contains(shell.StandardOutput.ReadToEnd().Split('\0'), word =>
            word.Contains(Hostile, StringComparison.Ordinal)
        );
    }

    private sealed class Renaming(HttpMessageHandler cluster, string name) : DelegatingHandler(cluster)
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken ct)
        {
            var response = await base.SendAsync(request, ct);
            if (request.RequestUri!.AbsolutePath != "/metrics")
            {
                var body = await response.Content.ReadAsStringAsync(ct);
                response.Content = new ByteArrayContent(
                    Encoding.UTF8.GetBytes(
                        body.Replace(name, name + JsonEncodedText.Encode(Hostile), StringComparison.Ordinal)
                    )
                );
            }
            return response;
        }
    }
}
