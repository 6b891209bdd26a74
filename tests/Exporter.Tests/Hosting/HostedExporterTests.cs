using System.Collections.Concurrent;
using ClustermgrExporter.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace ClustermgrExporter.Tests.Hosting;

/// <summary>The exporter embedded in another program through AddClustermgrExporter.</summary>
public sealed class HostedExporterTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("")]
    [InlineData("/cm")]
    public async Task HostApplicationServesTheExporterAlongsideItsOwnEndpoints(string group)
    {
        using var cluster = new SimulatedCluster(new SimulatorOptions(), TimeProvider.System);
        await using var members = SimulatorServer.Start([cluster], IPAddress.Loopback, TimeProvider.System);
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        var options = new ClustermgrExporterOptions { Cluster = "prod-z0", TelemetryPath = "/clustermgr/metrics" };
        foreach (var url in members.GetUrls(cluster).Values)
        {
            options.Members.Add(url.GetLeftPart(UriPartial.Authority));
        }
        builder.AddClustermgrExporter(options);
        await using var app = builder.Build();
        app.Urls.Add("http://127.0.0.1:0");
        app.MapGet("/mine", () => "mine");
        app.MapGroup(group).MapClustermgrExporter();
        await app.StartAsync(Ct);
        using var http = new HttpClient
        {
            BaseAddress = new Uri(
                app.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses.Single()
            ),
        };

        await Wait.UntilAsync(async () =>
        {
            var page = await http.GetStringAsync($"{group}/clustermgr/metrics", Ct);
            return page.Split('\n').Count(IsUp) == 3;
        });

        Assert.Equal("mine", await http.GetStringAsync("/mine", Ct));
        Assert.Contains(
            "\"prod-z0\"",
            await http.GetStringAsync($"{group}/api/v1/clusters/prod-z0", Ct),
            StringComparison.Ordinal
        );
        Assert.Contains("prod-z0", await http.GetStringAsync(group, Ct), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.OK, (await http.GetAsync($"{group}/-/ready", Ct)).StatusCode);
        foreach (var none in (string[])["/metrics", "/clustermgr/metrics/", "/api"])
        {
            Assert.Equal(HttpStatusCode.NotFound, (await http.GetAsync($"{group}{none}", Ct)).StatusCode);
        }
        await app.StopAsync(Ct);

        static bool IsUp(string line) =>
            line.StartsWith("clustermgr_up{cluster=\"prod-z0\"", StringComparison.Ordinal)
            && line.EndsWith(" 1", StringComparison.Ordinal);
    }

    [Fact]
    public void InvalidOptionsAreRejectedWithAllErrors()
    {
        var options = new ClustermgrExporterOptions
        {
            TelemetryPath = "metrics",
            ExternalUrl = new("/cm", UriKind.Relative),
        };
        options.Members.Add("10.0.0.1");
        options.Members.Add("ftp://10.0.0.1:9998");

        var refusal = Assert.Throws<InvalidOperationException>(() =>
            Host.CreateApplicationBuilder().AddClustermgrExporter(options)
        );

        Assert.Equal(4, refusal.Message.Split('\n').Length);
        Assert.Contains(
            "TelemetryPath \"metrics\" is not a path; write letters",
            refusal.Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task ExporterLogsToTheHostApplicationsLogger()
    {
        var builder = Host.CreateApplicationBuilder();
        var lines = new ConcurrentQueue<string>();
        builder.Logging.ClearProviders().AddProvider(new LinesProvider(lines));
        var options = new ClustermgrExporterOptions { Cluster = "gone" };
        options.Members.Add("http://127.0.0.1:1");
        builder.AddClustermgrExporter(options);

        using var host = builder.Build();
        await host.StartAsync(Ct);
        await Wait.UntilAsync(() => lines.Any(line => line.StartsWith("gone: ", StringComparison.Ordinal)));
        await host.StopAsync(Ct);
    }

    [Fact]
    public void SecondCallOfAddClustermgrExporterThrows()
    {
        var options = new ClustermgrExporterOptions();
        options.Members.Add("http://10.0.0.1:9998");
        var builder = Host.CreateApplicationBuilder().AddClustermgrExporter(options);

        var refusal = Assert.Throws<InvalidOperationException>(() => builder.AddClustermgrExporter(options));

        Assert.Equal(
            "AddClustermgrExporter was called before; name all clusters in one ConfigurationFile",
            refusal.Message
        );
    }

    /// <summary>If only one of three members is configured, it must not be mistaken for a single-member
    /// cluster.</summary>
    [Theory]
    [InlineData(1, true)]
    [InlineData(3, false)]
    public void SingleConfiguredMemberEnablesSidecarMode(int members, bool sidecar)
    {
        var options = new ClustermgrExporterOptions();
        for (var i = 1; i <= members; i++)
        {
            options.Members.Add($"http://10.0.0.{i}:9998");
        }
        Assert.Equal(sidecar, options.Load().Config!.Clusters.Single().Role is LoneSidecar);
    }

    [Fact]
    public void ConflictingOptionsAndDuplicateMembersAreRejected()
    {
        var options = new ClustermgrExporterOptions { ConfigurationFile = "exporter.yaml", Cluster = "a\"b\n" };
        options.Members.Add("http://10.0.0.1:9998");
        options.Members.Add("http://10.0.0.1:9998");

        Assert.Contains(
            "ConfigurationFile and Members are both set; keep the file",
            Refused(options),
            StringComparison.Ordinal
        );
        options.ConfigurationFile = null;
        Assert.Contains("10.0.0.1:9998 is already given", Refused(options), StringComparison.Ordinal);
        Assert.Contains("Cluster ", Refused(options), StringComparison.Ordinal);

        static string Refused(ClustermgrExporterOptions options) =>
            Assert
                .Throws<InvalidOperationException>(() => Host.CreateApplicationBuilder().AddClustermgrExporter(options))
                .Message;
    }

    [Fact]
    public void ConfigurationFileErrorIsReportedWithItsLine()
    {
        using var folder = new TempFolder();
        var file = folder.Write(
            "exporter.yaml",
            "clusters: [{ name: a, members: [http://10.0.0.1:9998], colour: red }]\n"
        );

        var refusal = Assert.Throws<InvalidOperationException>(() =>
            Host.CreateApplicationBuilder()
                .AddClustermgrExporter(new ClustermgrExporterOptions { ConfigurationFile = file })
        );

        Assert.StartsWith($"{file}:1: ", refusal.Message, StringComparison.Ordinal);
        Assert.Contains("colour", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void MapWithoutAddThrowsAndNamesTheMissingCall()
    {
        var app = WebApplication.CreateSlimBuilder().Build();

        var refusal = Assert.Throws<InvalidOperationException>(() => app.MapClustermgrExporter());

        Assert.Contains("call builder.AddClustermgrExporter(options)", refusal.Message, StringComparison.Ordinal);
    }

    private sealed class LinesProvider(ConcurrentQueue<string> lines)
        : ILoggerProvider,
            Microsoft.Extensions.Logging.ILogger
    {
        public Microsoft.Extensions.Logging.ILogger CreateLogger(string categoryName) => this;

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        ) => lines.Enqueue(formatter(state, exception));

        public void Dispose() { }
    }
}
