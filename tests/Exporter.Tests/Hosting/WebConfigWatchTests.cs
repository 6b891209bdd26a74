using System.Net.Http.Headers;
using ClustermgrExporter.Hosting;

namespace ClustermgrExporter.Tests.Hosting;

/// <summary>A web configuration that changes while the exporter runs.</summary>
public sealed class WebConfigWatchTests : IDisposable
{
    private readonly TempFolder _folder = new();
    private readonly FakeTimeProvider _time = new(new DateTimeOffset(2026, 1, 1, 0, 0, 0, TimeSpan.Zero));
    private readonly RecordedLog _log = new();

    private string File => Path.Combine(_folder.Path, "web.yaml");

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task NewPasswordAppliesWithoutARestartAndAnInvalidFileIsIgnored()
    {
        Write("first");
        await using var running = await StartAsync();
        Assert.Equal((HttpStatusCode.OK, HttpStatusCode.Unauthorized), await AskAsync(running, "first", "second"));

        Write("second");
        await ChangedAsync("Information: web configuration reloaded");
        Assert.Equal((HttpStatusCode.Unauthorized, HttpStatusCode.OK), await AskAsync(running, "first", "second"));

        await System.IO.File.WriteAllTextAsync(File, "basic_auth_users: { alice: plain }", Ct);
        await ChangedAsync(
            "Error: web configuration not reloaded, the previous one stays active; fix the errors above, and it is "
                + "read again within 10 s"
        );
        Assert.Equal((HttpStatusCode.Unauthorized, HttpStatusCode.OK), await AskAsync(running, "first", "second"));
        Assert.Contains(_log.Lines, line =>
            line.Contains($"{File}:1: what \"alice\" has is not a bcrypt hash", StringComparison.Ordinal)
        );
        Assert.Contains(
            "config_last_reload_successful 0",
            await PageAsync(running, "second"),
            StringComparison.Ordinal
        );

        await System.IO.File.WriteAllTextAsync(File, "tls_server_config: { client_auth_type: NoClientCert }", Ct);
        Assert.False(await running.ReloadAsync(() => new ConfigResult(Config(), [], [])));
        Assert.Equal((HttpStatusCode.Unauthorized, HttpStatusCode.OK), await AskAsync(running, "first", "second"));

        Write("third");
        Assert.True(await running.ReloadAsync(() => new ConfigResult(Config(), [], [])));
        Assert.Equal((HttpStatusCode.OK, HttpStatusCode.Unauthorized), await AskAsync(running, "third", "second"));
    }

    [Fact]
    public async Task ExporterExposesTheExpiryOfItsOwnCertificate()
    {
        using var authority = new Certificates();
        using var own = authority.Sign("CN=exporter", "localhost");
        Certificates.Write(_folder.Path, "own", own);
        await System.IO.File.WriteAllTextAsync(
            File,
            "tls_server_config: { cert_file: own.crt, key_file: own.key }",
            Ct
        );
        await using var running = await StartAsync();
        using var trusting = new HttpClientHandler { ServerCertificateCustomValidationCallback = (_, _, _, _) => true };
        using var http = new HttpClient(trusting);

        Assert.Contains(
            $"\nclustermgr_exporter_certificate_expiry_timestamp_seconds {new DateTimeOffset(own.NotAfter).ToUnixTimeSeconds()}\n",
            await http.GetStringAsync(new Uri(running.Url, "/metrics"), Ct),
            StringComparison.Ordinal
        );
    }

    private static ExporterConfig Config() => new() { Clusters = [PollingFixture.Cluster("prod", "abc")] };

    private void Write(string password) =>
        System.IO.File.WriteAllText(
            File,
            $"basic_auth_users: {{ alice: {BCrypt.Net.BCrypt.HashPassword(password, 4)} }}\n# {password.Length}"
        );

    private Task<RunningExporter> StartAsync() =>
        RunningExporter.StartAsync(
            Config(),
            new ServerOptions([ListenAddress.Parse("127.0.0.1:0", _ => []).Result!], "/metrics", File),
            _log.Logger,
            _time,
            descriptors: null,
            web: WebConfigReader.Load(File, _time).Config
        );

    private Task ChangedAsync(string said)
    {
        _log.Clear();
        return Wait.UntilAsync(() => _log.Lines.Contains(said), () => _time.Advance(FileWatcher.Interval), said);
    }

    private static async Task<(HttpStatusCode, HttpStatusCode)> AskAsync(
        RunningExporter running,
        string first,
        string second
    ) => ((await GetAsync(running, first)).StatusCode, (await GetAsync(running, second)).StatusCode);

    private async Task<string> PageAsync(RunningExporter running, string password)
    {
        _time.Advance(TimeSpan.FromSeconds(1)); // the exporter caches its own metrics for one second
        return await (await GetAsync(running, password)).Content.ReadAsStringAsync(Ct);
    }

    private static async Task<HttpResponseMessage> GetAsync(RunningExporter running, string password)
    {
        using var http = new HttpClient();
        http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue(
            "Basic",
            Convert.ToBase64String(Encoding.UTF8.GetBytes($"alice:{password}"))
        );
        return await http.GetAsync(new Uri(running.Url, "/metrics"), Ct);
    }
}
