using ClustermgrExporter.Hosting;

namespace ClustermgrExporter.Tests.Hosting;

/// <summary>Reloading files that change on disk. Secrets are updated as Kubernetes does it, by replacing the ..data
/// symlink.</summary>
public sealed class FileWatcherTests : IDisposable
{
    private readonly TempFolder _folder = new();
    private readonly FakeTimeProvider _time = new(new DateTimeOffset(2026, 1, 1, 0, 0, 0, TimeSpan.Zero));
    private readonly RecordedLog _log = new();
    private int _version;

    public FileWatcherTests()
    {
        Mount("first");
        File.CreateSymbolicLink(Path.Combine(_folder.Path, "secret"), Path.Combine("..data", "secret"));
        _folder.Write(
            "exporter.yaml",
            "clusters: [{ name: prod, members: [http://127.0.0.1:1], auth: { secret_file: secret } }]\n"
        );
    }

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task NewSecretIsAppliedWithin30SecondsAndAnInvalidOneIsRejected()
    {
        await using var running = await StartAsync();
        Assert.Equal("first", Secret(running));
        await PollAgainAsync();
        Assert.DoesNotContain(_log.Lines, line => line.Contains("files reloaded: ", StringComparison.Ordinal));

        Mount("second");
        await PollAsync(() => Renewals() == 1); // the log line is the last step of a reload
        Assert.Equal("second", Secret(running));
        Assert.Contains(
            "Information: referenced files reloaded: 0 added, 0 removed, 1 changed (prod), 0 unchanged",
            _log.Lines
        );

        Mount("");
        await PollAsync(() => _log.Lines.Any(line => line.Contains("cannot be used", StringComparison.Ordinal)));
        Assert.Equal("second", Secret(running));
        Assert.Contains(_log.Lines, line =>
            line.StartsWith("Error: ", StringComparison.Ordinal) && line.Contains("is empty", StringComparison.Ordinal)
        );
        Assert.Contains(
            "clustermgr_exporter_config_last_reload_successful 0\n",
            await PageAsync(running),
            StringComparison.Ordinal
        );
        await PollAgainAsync();
        Assert.Single(_log.Lines, line => line.Contains("cannot be used", StringComparison.Ordinal)); // logged once

        Mount("third");
        await PollAsync(() => Renewals() == 2);
        Assert.Equal("third", Secret(running));
        Assert.Contains(
            "clustermgr_exporter_config_last_reload_successful 1\n",
            await PageAsync(running),
            StringComparison.Ordinal
        );
        Assert.DoesNotContain(_log.Lines, line =>
            line.Contains("second", StringComparison.Ordinal) || line.Contains("third", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task SecretChangeDoesNotApplyEditsToTheMainConfigurationFile()
    {
        await using var running = await StartAsync();
        _folder.Write(
            "exporter.yaml",
            "clusters: [{ name: other, members: [http://127.0.0.1:1], auth: { secret_file: secret } }]\n"
        );
        Mount("second");
        await PollAsync(() => Secret(running) == "second");
        Assert.Equal("prod", running.Registry.Clusters.Single().Cluster.Name);
    }

    [Fact]
    public async Task SecretChangeDoesNotClearAFailedReload()
    {
        await using var running = await StartAsync();
        await running.ReloadAsync(() => new ConfigResult(null, ["bad"], [])).WaitAsync(TimeSpan.FromSeconds(30), Ct);
        Mount("second");
        await PollAsync(() => Secret(running) == "second");
        Assert.Contains(
            "clustermgr_exporter_config_last_reload_successful 0\n",
            await PageAsync(running),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task TruncatedRulesFileIsRejected()
    {
        var rules = AlertFiles.RulesWithWatchdog;
        var file = _folder.Write("site.yaml", rules);
        File.AppendAllText(Path.Combine(_folder.Path, "exporter.yaml"), "rules_file: site.yaml\n");
        await using var running = await StartAsync();
        File.WriteAllText(file, rules[..rules.LastIndexOf("  - alert: ClustermgrWatchdog", StringComparison.Ordinal)]);
        await PollAsync(() => _log.Lines.Any(line => line.Contains("may be truncated", StringComparison.Ordinal)));
        File.WriteAllText(file, rules + "# mended\n");
        await PollAsync(() => _log.Lines.Any(line => line.EndsWith("; other rules apply", StringComparison.Ordinal)));
    }

    /// <summary>For example, a private key may be written just after its certificate.</summary>
    [Fact]
    public async Task FileThatChangesWhileBeingReadIsReadAgain()
    {
        var reads = 0;
        using var watch = new FileWatcher(
            () => [Path.Combine(_folder.Path, "secret")],
            () =>
            {
                if (++reads == 1)
                {
                    Mount("third and longer");
                }
                return Task.FromResult(true);
            },
            _time
        );
        Mount("second");
        await PollAgainAsync();
        Assert.Equal(2, reads);
    }

    [Fact]
    public async Task DeletedFileIsAChangeAndASymlinkLoopCountsAsMissing()
    {
        var reads = 0;
        var path = Path.Combine(_folder.Path, "secret");
        using var watch = new FileWatcher(
            () => [path],
            () =>
            {
                reads++;
                return Task.FromResult(true);
            },
            _time
        );
        File.Delete(path);
        await PollAgainAsync();
        Assert.Equal(1, reads);
        File.CreateSymbolicLink(path, path);
        await PollAgainAsync(); // a symlink loop counts as a missing file, so nothing changes
        File.Delete(path);
        File.WriteAllText(path, "back");
        await PollAgainAsync();
        Assert.Equal(2, reads);
    }

    private static string? Secret(RunningExporter running) =>
        running.Registry.Clusters.Single().Cluster.Secret?.Reveal();

    private async Task<string> PageAsync(RunningExporter running)
    {
        _time.Advance(TimeSpan.FromSeconds(1)); // the exporter caches its own metrics for one second
        using var http = new HttpClient { Timeout = TimeSpan.FromSeconds(30) };
        return await http.GetStringAsync(new Uri(running.Url, "metrics"), Ct);
    }

    private int Renewals() => _log.Lines.Count(line => line.Contains("files reloaded: ", StringComparison.Ordinal));

    /// <summary>Updates the secret as the kubelet does: writes a new directory, and then points the ..data symlink to
    /// it.</summary>
    private void Mount(string secret)
    {
        var version = Directory.CreateDirectory(Path.Combine(_folder.Path, $"..version-{++_version}"));
        File.WriteAllText(Path.Combine(version.FullName, "secret"), secret);
        var link = Path.Combine(_folder.Path, "..data");
        if (Path.Exists(link))
        {
            File.Delete(link);
        }
        File.CreateSymbolicLink(link, version.Name);
    }

    /// <summary>Triggers up to three file checks (30 s on the test clock), and asserts that the condition becomes
    /// true.</summary>
    private async Task PollAsync(Func<bool> until)
    {
        for (var check = 0; check < 3 && !until(); check++)
        {
            _time.Advance(FileWatcher.Interval);
            // Wait longer after the last check, because its real duration depends on the machine.
            for (var wait = 0; wait < (check < 2 ? 20 : 3000) && !until(); wait++)
            {
                await Task.Delay(10, Ct);
            }
        }
        Assert.True(until(), string.Join('\n', _log.Lines));
    }

    /// <summary>Triggers three file checks, without waiting for a condition.</summary>
    private async Task PollAgainAsync()
    {
        for (var check = 0; check < 3; check++)
        {
            _time.Advance(FileWatcher.Interval);
            await Task.Delay(100, Ct);
        }
    }

    private async Task<RunningExporter> StartAsync()
    {
        var loaded = ConfigLoader.Load(Path.Combine(_folder.Path, "exporter.yaml"), new Dictionary<string, string>());
        Assert.Empty(loaded.Errors);
        var options = new ServerOptions([ListenAddress.Parse("127.0.0.1:0", _ => []).Result!], "/metrics");
        return await RunningExporter.StartAsync(loaded.Config!, options, _log.Logger, _time, null, loaded.Reload);
    }
}
