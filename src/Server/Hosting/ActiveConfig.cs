using ClustermgrExporter.Discovery;
using ClustermgrExporter.Web.Access;

namespace ClustermgrExporter.Hosting;

/// <summary>
/// The current configuration. It is read from three sources; a new content is applied if it is valid, one at a time:
/// the settings, on request only; the files that they name, also when these change; and the web configuration, the
/// same. DNS answers apply the current settings again.
/// </summary>
[SuppressMessage(
    "Design",
    "CA2213",
    Justification = "A signal may still trigger a reload during shutdown, which needs the semaphore."
)]
internal sealed class ActiveConfig : IAsyncDisposable
{
    private readonly ClusterRegistry _registry;
    private readonly long? _descriptors;
    private readonly TimeProvider _time;
    private readonly ILogger _log;
    private readonly MemberDiscovery _discovery;
    private readonly SemaphoreSlim _reloading = new(1);
    private readonly List<FileWatcher> _watchers = [];
    private readonly Source _settings = new(
        "reloaded",
        "configuration not reloaded, the previous one stays in force; fix the errors above and send SIGHUP again"
    );
    private readonly Source _files = new(
        "reloaded",
        "a file that the configuration names has changed and cannot be used, the previous content stays in force; fix "
            + "the errors above, and it is read again within 10 s"
    );
    private readonly Source _web = new(
        "read the web configuration again",
        "web configuration not reloaded, the previous one stays in force; fix the errors above, and it is read again "
            + "within 10 s"
    );
    private bool _disposed;
    private Func<ConfigResult>? _reload;
    private Func<Reading>? _readWeb;
    private ExporterConfig _config;
    private AlertingConfig? _alerting;
    private Func<ExporterConfig, AlertingConfig?, Func<Task>> _prepareAlerting = static (_, _) =>
        static () => Task.CompletedTask;
    private volatile ConfigState _state;

    /// <param name="config">The initial configuration; <see cref="StartAsync"/> applies it.</param>
    /// <param name="descriptors">How many files the process may open; null for no limit.</param>
    /// <param name="storage">Folder for what is kept over a restart; null for none.</param>
    public ActiveConfig(
        ExporterConfig config,
        ClusterRegistry registry,
        long? descriptors,
        TimeProvider time,
        ILogger log,
        StorageDirectory? storage = null
    )
    {
        _config = config;
        _registry = registry;
        _descriptors = descriptors;
        _time = time;
        _log = log;
        _discovery = new MemberDiscovery(
            // Not the resolver of the polls: names that do not resolve must not delay members.
            new DnsLookup(ResolverSettings.ReadSystem, new NameResolver().ResolveAsync).ResolveAsync,
            RediscoverAsync,
            time,
            log
        );
        Peers = new PeerDiscovery(registry, RediscoverAsync, storage is null ? null : new PeerFile(storage), time, log);
        _state = new ConfigState(true, time.GetUtcNow(), config.Clusters.Length)
        {
            Share = config.Share,
            Retired = config.RetiredClusters,
        };
    }

    public PeerDiscovery Peers { get; }

    /// <summary>The state that the metrics report.</summary>
    public ConfigState State =>
        _state.WithoutExpired(_time.GetUtcNow()) with
        {
            LastReloadSuccessful = _settings.IsValid && _files.IsValid && _web.IsValid,
            NamesFailing = _discovery.Failing,
        };

    /// <param name="reload">Reads the settings again, for renewed secrets and certificates; null if there is nothing to
    /// read.</param>
    /// <exception cref="InvalidDataException">A certificate cannot be read.</exception>
    public async Task StartAsync(Func<ConfigResult>? reload)
    {
        _reload = reload;
        // Before names are resolved, which may take seconds: a secret may be renewed meanwhile.
        _watchers.Add(new FileWatcher(GetWatchedFiles, ReadFilesAsync, _time));
        await _registry.ApplyAsync(await ExpandAsync(_config));
    }

    /// <param name="prepare">Checks the rules and the section, or throws InvalidDataException; its result applies
    /// them.</param>
    public async Task StartAlertingAsync(
        AlertingConfig? alerting,
        Func<ExporterConfig, AlertingConfig?, Func<Task>> prepare
    )
    {
        await prepare(_config, alerting)();
        _alerting = alerting;
        _prepareAlerting = prepare;
    }

    /// <summary>Watches the web configuration, and reads it with the rest from now on.</summary>
    /// <param name="file">Its path; null for none.</param>
    public void WatchWebConfig(string? file, AccessGate access)
    {
        if (file is not null)
        {
            _readWeb = () => ReadWeb(file, access);
            _watchers.Add(new FileWatcher(() => access.Config.Files, () => ReadWebAsync(isRequest: false), _time));
        }
    }

    public void StopWatching() => _watchers.ForEach(watcher => watcher.Dispose());

    /// <summary>Waits for a reload in flight. Later reloads do nothing, so that none starts polls after the
    /// end.</summary>
    public async ValueTask DisposeAsync()
    {
        StopWatching();
        await _discovery.StopAsync();
        await _reloading.WaitAsync();
        _disposed = true;
        _reloading.Release();
        await _discovery.DisposeAsync();
        await Peers.DisposeAsync();
    }

    /// <summary>Applies the configuration that <paramref name="load"/> returns if it is valid; otherwise the current
    /// one stays. The web configuration is read in the same way.</summary>
    /// <returns>Whether both were valid; false during shutdown, when nothing is applied.</returns>
    public async Task<bool> ReloadAsync(Func<ConfigResult> load)
    {
        var isValid = await ReadAsync(_settings, () => ApplyAsync(load(), isWhole: true), isRequest: true);
        return await ReadWebAsync(isRequest: true) && isValid && !_disposed;
    }

    /// <summary>All files that the configuration depends on besides its own. Files that appear or disappear count
    /// too.</summary>
    private IEnumerable<string> GetWatchedFiles() =>
        _config
            .SecretFiles()
            .Concat(_config.ClusterFiles.SelectMany(ClusterFiles.Expand))
            .Concat(_alerting?.Files() ?? [])
            .Concat(_config.Rules is { } rules ? [rules.Path] : []);

    /// <summary>Applies the current settings with the present content of the files that they name: those that are
    /// current when its turn comes.</summary>
    private Task<bool> ReadFilesAsync() =>
        _reload is null
            ? Task.FromResult(true)
            : ReadAsync(_files, () => ApplyAsync(_reload!(), isWhole: false), isRequest: false);

    private Task<bool> ReadWebAsync(bool isRequest) =>
        _readWeb is { } read ? ReadAsync(_web, () => Task.FromResult(read()), isRequest) : Task.FromResult(true);

    /// <summary>Reads a source, and logs what came of it. Errors that a retry finds again are logged once.</summary>
    /// <returns>Whether it was valid.</returns>
    private async Task<bool> ReadAsync(Source source, Func<Task<Reading>> read, bool isRequest)
    {
        var isValid = false;
        await RunExclusiveAsync(
            source.What,
            async () =>
            {
                var reading = await read();
                isValid = reading.Errors.IsEmpty;
                if (isValid || isRequest || !reading.Errors.SequenceEqual(source.Errors))
                {
                    Log(reading);
                    if (!isValid)
                    {
                        _log.Error("{Advice:l}", source.Hint);
                    }
                }
                source.Errors = reading.Errors;
            }
        );
        source.IsValid = isValid;
        return isValid;
    }

    private void Log(Reading reading)
    {
        foreach (var warning in reading.Warnings)
        {
            _log.Warning("{Warning:l}", warning);
        }
        foreach (var error in reading.Errors)
        {
            _log.Error("{Error:l}", error);
        }
        if (reading.Done.Length > 0)
        {
            _log.Information("{Done:l}", reading.Done);
        }
    }

    /// <summary>Makes one change at a time, and none after the end. Nobody awaits a change that a signal or a timer
    /// started: its exceptions are logged here or nowhere.</summary>
    /// <param name="what">What is done, as the log says it: "reloaded".</param>
    private async Task RunExclusiveAsync(string what, Func<Task> change)
    {
        await _reloading.WaitAsync();
        try
        {
            if (!_disposed)
            {
                await change();
            }
        }
        catch (Exception e)
        {
            _log.Error(e, "a bug in this program while it {What:l}; please report it", what);
        }
        finally
        {
            _reloading.Release();
        }
    }

    /// <param name="isWhole">False if only the files that the settings name were read again.</param>
    private async Task<Reading> ApplyAsync(ConfigResult result, bool isWhole)
    {
        if (result.Config is not { } config)
        {
            return new(result.Warnings, result.Errors);
        }
        var isFileEmpty = config.Clusters.IsEmpty && config.Share is not { Clusters: > 0 };
        if (isFileEmpty && !_config.Clusters.IsEmpty)
        {
            return new(
                result.Warnings,
                [
                    "no cluster is left, which is only applied at a restart: "
                        + "a directory that is not mounted looks the same",
                ]
            );
        }
        var (rules, sent, wereFilesValid) = (_config.Rules, _alerting is not null, _files.IsValid);
        var (change, errors) = await TryApplyAsync(config, result.Alerting);
        if (change is null)
        {
            return new(result.Warnings, errors);
        }
        _config = config;
        _files.IsValid = true;
        _reload = isWhole ? result.Reload : _reload;
        var state = new ConfigState(true, _time.GetUtcNow(), config.Clusters.Length) { Share = config.Share };
        _state = state.WithRemoved(_state, change.Unwatched, config);
        // A reload changes the set of watched files, which triggers a renewal that may change nothing.
        var more =
            (config.Rules == rules ? "" : "; other rules apply")
            + (
                (_alerting is not null) == sent ? ""
                : sent ? "; alerts are no longer sent"
                : "; alerts are sent"
            );
        var done =
            isWhole ? "configuration reloaded: "
            : change.IsEmpty && more.Length == 0 && wereFilesValid ? ""
            : "files that the configuration names read again: ";
        return new(result.Warnings, []) { Done = done.Length > 0 ? $"{done}{change}{more}" : "" };
    }

    /// <returns>What changed; null, with errors, if nothing was applied.</returns>
    private async Task<(RegistryChange? Change, ImmutableArray<string> Errors)> TryApplyAsync(
        ExporterConfig config,
        AlertingConfig? alerting
    )
    {
        var kept = _config;
        try
        {
            // All that can fail comes first: no half of a configuration is applied.
            var expanded = await ExpandAsync(config);
            var applyAlerting = _prepareAlerting(config, alerting);
            var change = await _registry.ApplyAsync(expanded);
            await applyAlerting();
            _alerting = alerting;
            kept = config;
            return (change, []);
        }
        catch (InvalidDataException e)
        {
            return (null, [e.Message]);
        }
        finally
        {
            _discovery.RetainOnly(kept);
        }
    }

    private async Task<ExporterConfig> ExpandAsync(ExporterConfig config)
    {
        var expanded = Peers.Expand(await _discovery.ExpandAsync(config));
        if (DescriptorBudget.FindProblem(expanded, _descriptors) is { } problem)
        {
            _log.Warning("{Warning:l}", problem);
        }
        return expanded;
    }

    /// <summary>Applies the current configuration with the members that are known now.</summary>
    private Task RediscoverAsync() =>
        RunExclusiveAsync(
            "added members that it found",
            async () =>
            {
                var (change, errors) = await TryApplyAsync(_config, _alerting);
                Log(new([], errors) { Done = change is { IsEmpty: false } ? $"members found: {change}" : "" });
            }
        );

    private Reading ReadWeb(string file, AccessGate access)
    {
        var read = WebConfigReader.Load(file, _time);
        if (read.Config is not { } config)
        {
            return new(read.Warnings, read.Errors);
        }
        // A file that is being written is empty for a moment, which must not open the server to everybody.
        var objection =
            config.IsBlank && !access.Config.IsBlank
                ? "is empty now; restart the exporter to serve without any of its settings"
                : access.Validate(config);
        if (objection.Length > 0)
        {
            return new(read.Warnings, [$"{file}: {objection}"]);
        }
        access.Apply(config);
        return new(read.Warnings, []) { Done = "web configuration read again" };
    }

    /// <param name="What">What is done when it is read, as the log says it.</param>
    /// <param name="Hint">Follows its errors.</param>
    private sealed record Source(string What, string Hint)
    {
        /// <summary>Whether its last content was applied.</summary>
        public bool IsValid { get; set; } = true;

        public ImmutableArray<string> Errors { get; set; } = [];
    }

    /// <summary>What came of reading a source.</summary>
    private readonly record struct Reading(ImmutableArray<string> Warnings, ImmutableArray<string> Errors)
    {
        /// <summary>"" when there is nothing to tell.</summary>
        public string Done { get; init; } = "";
    }
}
