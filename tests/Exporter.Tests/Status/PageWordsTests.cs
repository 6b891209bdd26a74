namespace ClustermgrExporter.Tests.Status;

/// <summary>A receiver gets the first text of a page and its last, so both must be right.</summary>
public sealed class PageWordsTests : SimulatedPolling
{
    private static readonly SimulatorOptions Site = new() { SchedulersRun = true, FirstLeader = 1 };

    private PageText Text => PageText.Create(Analysis.Paging.Open.Single(), Analysis.Snapshot);

    [Fact]
    public void ThePageAboutAllProxiesNamesEachAndClaimsNoFailedReads()
    {
        Start(Site);

        Play("service PROXY off", 120);

        Assert.Equal("No client can write: all proxies are down", Text.Title);
        Assert.Contains("10.3.0.1:9600, 10.3.1.1:9600, 10.3.2.1:9600", Text.Advice, StringComparison.Ordinal);
        Assert.Single(Analysis.Incidents);
    }

    [Theory]
    [InlineData("false", "io 5 failing"), InlineData("Enable", "disk 5 broken")]
    public void ThePageAboutADiskKnowsTheSwitchAndTheRiskWithinASecond(string value, string fault)
    {
        Start(Site);
        // Real lists and probes take longer than the pause before the follow-up read.
        Network.Pause = request =>
            request.RequestUri is { Port: 8889 } or { Query: not "", AbsolutePath: "/disk/list" }
                ? Task.Delay(TimeSpan.FromSeconds(0.3), Clock)
                : Task.CompletedTask;
        Polled.Run(1);

        Play($"switch disk_repair {value}; {fault}", 0);
        for (var second = 0; second < 70 && Analysis.Paging.Open.IsEmpty; second++)
        {
            Polled.Run(1);
        }
        Polled.Run(1);

        Assert.Contains("Enable disk_repair: only the value true turns it on", Text.Advice, StringComparison.Ordinal);
        Assert.Null(Risk.UnknownReason);
    }

    [Theory]
    [InlineData("errors in the certificate chain: NotTimeValid", "its certificate has expired")]
    [InlineData("errors in the certificate chain: UntrustedRoot", "not from a trusted authority")]
    [InlineData("error:0A000418:SSL routines::tlsv1 alert unknown ca", "the exporter's client certificate")]
    [InlineData("<html><title>400 The SSL certificate error</title></html>", "the exporter's client certificate")]
    public void ThePageNamesACertificateThatFails(string error, string advice)
    {
        Start(Site);
        Network.Intercept = (request, _) =>
            request.RequestUri!.Port != 9998 ? null
            : error[0] == '<' ? Respond(HttpStatusCode.BadRequest, error, "text/html")
            : throw new HttpRequestException("", new System.Security.Authentication.AuthenticationException(error));

        Polled.Run(90);

        Assert.Contains("certificate", Text.Title, StringComparison.Ordinal);
        Assert.Contains(advice, Text.Advice, StringComparison.Ordinal);
    }

    [Fact]
    public void StatusShowsTheSameTitleAsTheNotification()
    {
        using var run = new MeasuredRun("60 disk 5 repairing; 200 disk 20 broken; 260 disk 5 repaired").PlayUntil(300);
        var status = run.Exporter.Page;

        var alert = status.Alerts.Single(alert => alert.Page?.Key.Disk == "5");

        Assert.NotNull(alert.Incident);
        Assert.StartsWith("The data of disk 5 is repaired", status.GetDetail(alert), StringComparison.Ordinal);
    }

    [Fact]
    public void TheLastTextOfARepairedDiskDoesNotSayThatItIsBeingRepaired()
    {
        Start(Site with { SchedulersRun = false });
        Play("disk 5 repairing", 200);

        Play("disk 5 repaired", 40);

        Assert.StartsWith("The data of disk 5 is repaired", Text.Title, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("kill 2 3", "start 2 3"), InlineData("failures 100", "failures 0", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("service PROXY off", "service PROXY on", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("service ACCESS off", "service ACCESS on", Traits = [Tier.Name, Tier.Sweeps])]
    public void TheLastTextOfATotalOutageNamesThatOutage(string fault, string fix)
    {
        using var run = new MeasuredRun($"60 {fault}; 453 {fix}").PlayUntil(500);

        var analysis = run.Exporter.Analysis;
        Assert.StartsWith(
            "No client can write",
            PageText.Create(analysis.Paging.Open[0], analysis.Snapshot).Title,
            StringComparison.Ordinal
        );
    }

    public static TheoryData<ulong> Seeds => Sweep.Choose<TheoryData<ulong>>([1], [1, 2, 3, 4]);

    [Theory, MemberData(nameof(Seeds))]
    public void ThePageAboutClientsKeepsItsCauseUntilTheStatisticsAreRefreshed(ulong seed)
    {
        using var run = new MeasuredRun("60 vanish 2 3; 720 start 2 3", new() { Seed = seed }).PlayUntil(1200);

        var titles = run.Seconds.SelectMany(second => second.Shown?.Titles ?? []).Distinct().ToList();
        Assert.Contains(titles, title => title.EndsWith("a refresh of disk status", StringComparison.Ordinal));
        Assert.All(titles, title => Assert.Matches(": (?!no cause was found)", title));
    }
}
