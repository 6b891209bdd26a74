using Clustermgr.Client;
using Clustermgr.Configuration;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Discovery;
using ClustermgrExporter.Metrics.Telemetry;
using ClustermgrExporter.Polling;
using ClustermgrExporter.Storage;
using ClustermgrExporter.Web.Authentication;

namespace ClustermgrExporter.Hosting;

/// <summary>Holds the active configuration and applies valid changes one at a time. The main configuration is reloaded
/// on request only. The files that it references (secrets, certificates, rules) and the web configuration are also
/// reloaded when they change. Newly discovered members cause the active configuration to be applied again.</summary>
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
        "configuration not reloaded, the previous one stays active; fix the errors above and send SIGHUP again"
    );
    private readonly Source _files = new(
        "reloaded",
        "a file that the configuration references has changed and cannot be used, the previous content stays active; fix "
            + "the errors above, and it is read again within 10 s"
    );
    private readonly Source _web = new(
        "read the web configuration again",
        "web configuration not reloaded, the previous one stays active; fix the errors above, and it is read again "
            + "within 10 s"
    );
    private bool _disposed;
    private Func<ConfigResult>? _reload;
    private Func<ReloadResult>? _readWeb;
    private ExporterConfig _config;
    private AlertingConfig? _alerting;
    private Func<ExporterConfig, AlertingConfig?, Func<Task>> _prepareAlerting = static (_, _) =>
        static () => Task.CompletedTask;
    private volatile ConfigState _state;

    /// <param name="descriptors">The file descriptor limit of the process; null if there is none.</param>
    /// <param name="storage">The directory for state that survives a restart; null to store nothing.</param>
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
            // Use a separate resolver, so that failing discovery lookups do not delay the polls.
            new DnsLookup(ResolverSettings.ReadSystem, new NameResolver().ResolveAsync).ResolveAsync,
            RediscoverAsync,
            time,
            log
        );
        Peers = new PeerDiscovery(registry, RediscoverAsync, storage is null ? null : new PeerFile(storage), time, log);
        _state = CreateState(config) with { Retired = config.RetiredClusters };
    }

    public PeerDiscovery Peers { get; }

    public ConfigState State =>
        _state.WithoutExpired(_time.GetUtcNow()) with
        {
            LastReloadSuccessful = _settings.IsValid && _files.IsValid && _web.IsValid,
            NamesFailing = _discovery.Failing,
            ClientCertificates = ClientCertificate.FindAll(_config, _alerting),
        };

    /// <param name="reload">Re-reads referenced files such as secrets; null if there are none to re-read.</param>
    /// <exception cref="InvalidDataException">A certificate cannot be read.</exception>
    public async Task StartAsync(Func<ConfigResult>? reload)
    {
        _reload = reload;
        // Start watching first: DNS resolution can take seconds, and a secret may be rotated meanwhile.
        _watchers.Add(new FileWatcher(GetWatchedFiles, ReadFilesAsync, _time));
        await _registry.ApplyAsync(await ExpandAsync(_config));
    }

    /// <param name="prepare">Validates the rules and the alerting configuration, and returns a function that applies
    /// them. Throws InvalidDataException if they are invalid.</param>
    public async Task StartAlertingAsync(
        AlertingConfig? alerting,
        Func<ExporterConfig, AlertingConfig?, Func<Task>> prepare
    )
    {
        await prepare(_config, alerting)();
        _alerting = alerting;
        _prepareAlerting = prepare;
    }

    /// <summary>Reloads the web configuration file, if there is one, when it changes and on every reload.</summary>
    public void WatchWebConfig(string? file, AuthenticationGate access)
    {
        if (file is not null)
        {
            _readWeb = () => ReadWeb(file, access);
            _watchers.Add(new FileWatcher(() => access.Config.Files, () => ReadWebAsync(isRequest: false), _time));
        }
    }

    public void StopWatching() => _watchers.ForEach(watcher => watcher.Dispose());

    /// <summary>Waits for a running reload. Later reloads are ignored, so that no poller starts after
    /// shutdown.</summary>
    public async ValueTask DisposeAsync()
    {
        if (_disposed)
        {
            return;
        }
        StopWatching();
        await _discovery.StopAsync();
        await _reloading.WaitAsync();
        _disposed = true;
        _reloading.Release();
        await _discovery.DisposeAsync();
        await Peers.DisposeAsync();
    }

    /// <summary>Reloads the main and the web configuration. An invalid one is rejected and the old one stays.</summary>
    /// <returns>True if both were valid. False during shutdown, when nothing is applied.</returns>
    public async Task<bool> ReloadAsync(Func<ConfigResult> load)
    {
        var isValid = await ReadAsync(_settings, () => ApplyAsync(load(), isFullReload: true), isRequest: true);
        return await ReadWebAsync(isRequest: true) && isValid && !_disposed;
    }

    /// <summary>Lists the files that the configuration references. Patterns are expanded anew on each call.</summary>
    private IEnumerable<string> GetWatchedFiles() =>
        _config
            .SecretFiles()
            .Concat(_config.ClusterFiles.SelectMany(ClusterFiles.Expand))
            .Concat(_alerting?.Files() ?? [])
            .Concat(_config.Rules is { } rules ? [rules.Path] : []);

    /// <summary>Applies the active configuration again, with the current content of the files it references.</summary>
    private Task<bool> ReadFilesAsync() =>
        _reload is null
            ? Task.FromResult(true)
            : ReadAsync(_files, () => ApplyAsync(_reload!(), isFullReload: false), isRequest: false);

    private Task<bool> ReadWebAsync(bool isRequest) =>
        _readWeb is { } read ? ReadAsync(_web, () => Task.FromResult(read()), isRequest) : Task.FromResult(true);

    /// <summary>Reloads a configuration source and logs the result. Automatic retries do not repeat errors.</summary>
    private async Task<bool> ReadAsync(Source source, Func<Task<ReloadResult>> read, bool isRequest)
    {
        var isValid = false;
        await RunExclusiveAsync(source.What, async () =>
        {
            var outcome = await read();
            isValid = outcome.Errors.IsEmpty;
            if (isValid || isRequest || !outcome.Errors.SequenceEqual(source.Errors))
            {
                Log(outcome);
                if (!isValid)
                {
                    _log.Error("{Advice:l}", source.Hint);
                }
            }
            source.Errors = outcome.Errors;
        });
        source.IsValid = isValid;
        return isValid;
    }

    private void Log(ReloadResult outcome)
    {
        foreach (var warning in outcome.Warnings)
        {
            _log.Warning("{Warning:l}", warning);
        }
        foreach (var error in outcome.Errors)
        {
            _log.Error("{Error:l}", error);
        }
        if (outcome.SuccessMessage.Length > 0)
        {
            _log.Information("{Done:l}", outcome.SuccessMessage);
        }
    }

    /// <summary>Serializes configuration changes, and skips them after disposal. Exceptions are logged here because no
    /// caller awaits a change that a signal or a timer started.</summary>
    /// <param name="what">The action for the log message, in the past tense: "reloaded".</param>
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

    /// <param name="isFullReload">True for a full reload; false if only referenced files were re-read.</param>
    private async Task<ReloadResult> ApplyAsync(ConfigResult result, bool isFullReload)
    {
        if (result.Config is not { } config)
        {
            return new(result.Warnings, result.Errors);
        }
        var isFileEmpty = config.Clusters.IsEmpty && config.Share is not { Clusters: > 0 };
        if (isFileEmpty && _config.Clusters.Any(cluster => !config.RetiredClusters.Contains(cluster.Name)))
        {
            return new(
                result.Warnings,
                [
                    "no cluster is left, which is only applied at a restart: "
                        + "a directory that is not mounted looks the same",
                ]
            );
        }
        var (rules, sent, wereFilesValid) = (
            (_config.Rules, _config.RuleSettings),
            _alerting is not null,
            _files.IsValid
        );
        var (change, errors) = await TryApplyAsync(config, result.Alerting);
        if (change is null)
        {
            return new(result.Warnings, errors);
        }
        if (isFullReload)
        {
            _registry.EventLog.AddReload();
        }
        _config = config;
        _files.IsValid = true;
        _reload = isFullReload ? result.Reload : _reload;
        _state = CreateState(config).WithRemoved(_state, change.Unwatched, config);
        // A reload changes the set of watched files and so triggers a re-read. Log that only if it had an effect.
        var more =
            ((config.Rules, config.RuleSettings) == rules ? "" : "; other rules apply")
            + (
                (_alerting is not null) == sent ? ""
                : sent ? "; alerts are no longer sent"
                : "; alerts are sent"
            );
        var done =
            isFullReload ? "configuration reloaded: "
            : change.IsEmpty && more.Length == 0 && wereFilesValid ? ""
            : "referenced files reloaded: ";
        return new(result.Warnings, []) { SuccessMessage = done.Length > 0 ? $"{done}{change}{more}" : "" };
    }

    /// <returns>The cluster changes, or null and the errors if the configuration was rejected.</returns>
    private async Task<(RegistryChange? Change, ImmutableArray<string> Errors)> TryApplyAsync(
        ExporterConfig config,
        AlertingConfig? alerting
    )
    {
        var kept = _config;
        try
        {
            // Run the steps that can fail first, so that a configuration is never partly applied.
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

    private ConfigState CreateState(ExporterConfig config) =>
        new(true, _time.GetUtcNow(), config.Clusters.Length) { Share = config.Share };

    private async Task<ExporterConfig> ExpandAsync(ExporterConfig config)
    {
        var expanded = Peers.Expand(await _discovery.ExpandAsync(config));
        if (DescriptorBudget.FindProblem(expanded, _descriptors) is { } problem)
        {
            _log.Warning("{Warning:l}", problem);
        }
        return expanded;
    }

    /// <summary>Applies the active configuration again after discovery has changed the member list.</summary>
    private Task RediscoverAsync() => RunExclusiveAsync("added members that it found", async () =>
        {
            var (change, errors) = await TryApplyAsync(_config, _alerting);
            Log(new([], errors) { SuccessMessage = change is { IsEmpty: false } ? $"members found: {change}" : "" });
        });

    private ReloadResult ReadWeb(string file, AuthenticationGate access)
    {
        var read = WebConfigReader.Load(file, _time);
        if (read.Config is not { } config)
        {
            return new(read.Warnings, read.Errors);
        }
        // A file is briefly empty while it is rewritten. That must not turn authentication off.
        var error =
            config.IsBlank && !access.Config.IsBlank
                ? "is empty now; restart the exporter to serve without any of its settings"
                : access.Validate(config);
        if (error.Length > 0)
        {
            return new(read.Warnings, [$"{file}: {error}"]);
        }
        access.Apply(config);
        return new(read.Warnings, []) { SuccessMessage = "web configuration reloaded" };
    }

    /// <param name="What">The reload action for log messages, in the past tense.</param>
    /// <param name="Hint">The remediation that is logged after the errors of a failed reload.</param>
    private sealed record Source(string What, string Hint)
    {
        public bool IsValid { get; set; } = true;

        public ImmutableArray<string> Errors { get; set; } = [];
    }

    private readonly record struct ReloadResult(ImmutableArray<string> Warnings, ImmutableArray<string> Errors)
    {
        public string SuccessMessage { get; init; } = "";
    }
}
