using Clustermgr.Client;
using Clustermgr.Configuration;
using ClustermgrExporter.Polling;

namespace ClustermgrExporter.Discovery;

internal delegate Task<DnsAnswer> ResolveMembers(
    MemberSource source,
    ImmutableArray<IPEndPoint> servers,
    string? known,
    CancellationToken ct
);

/// <summary>Keeps the members behind DNS names up to date by resolving all names in parallel every 30 s. If a lookup
/// fails, the name keeps its previous members.</summary>
/// <param name="onChanged">Reapplies the configuration, which calls <see cref="ExpandAsync"/>.</param>
internal sealed class MemberDiscovery(ResolveMembers resolve, Func<Task> onChanged, TimeProvider time, ILogger log)
    : IAsyncDisposable
{
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(30);

    /// <summary>How long startup, a reload or a periodic refresh waits for slow lookups.</summary>
    public static readonly TimeSpan ResolveTimeout = TimeSpan.FromSeconds(5);

    private const int MaxLookups = 16;

    private readonly SemaphoreSlim _lookups = new(MaxLookups);
    private readonly CancellationTokenSource _stop = new();
    private readonly Lock _gate = new();
    private readonly Dictionary<MemberSource, KnownName> _names = [];
    private List<MemberConflict> _loggedConflicts = [];
    private Task? _running;

    /// <summary>Whether DNS results have changed since <see cref="ExpandKnown"/> last ran.</summary>
    private bool _changed;

    /// <summary>The number of names whose last lookup failed; null if no DNS names are configured.</summary>
    public int? Failing
    {
        get
        {
            lock (_gate)
            {
                return _names.Count == 0 ? null : _names.Values.Count(name => name.Failure.Length > 0);
            }
        }
    }

    /// <summary>Returns the configuration with every DNS name replaced by its known members. Waits up to
    /// <see cref="ResolveTimeout"/> for names that were not resolved before.</summary>
    public async Task<ExporterConfig> ExpandAsync(ExporterConfig config)
    {
        var sources = Sources(config);
        if (sources.Count == 0)
        {
            return config;
        }
        Task[] first;
        lock (_gate)
        {
            first =
            [
                .. sources.Where(source => IsNew(source, config)).Select(source => LookUp(source, config.DnsServers)),
            ];
            _running ??= new PollScheduler(time, log).RunAsync(Interval, Interval, [_ => RefreshAsync()], _stop.Token);
        }
        await WaitAsync(first);
        return ExpandKnown(config);
    }

    /// <summary>Stops tracking names that are not in the configuration, and starts lookups for new names or
    /// servers.</summary>
    public void RetainOnly(ExporterConfig config)
    {
        var kept = Sources(config);
        lock (_gate)
        {
            // Remove the addresses that configured DNS servers supplied for these hosts: nothing would refresh them.
            foreach (
                var member in _names
                    .Where(name => config.DnsServers.IsEmpty || !kept.Contains(name.Key))
                    .SelectMany(name => name.Value.Members)
            )
            {
                NameResolver.Forget(member.Url.DnsSafeHost);
            }
            foreach (var gone in _names.Keys.Except(kept).ToList())
            {
                _names.Remove(gone);
            }
            foreach (var source in kept.Where(source => IsNew(source, config)))
            {
                _ = LookUp(source, config.DnsServers);
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        await (_running ?? Task.CompletedTask);
    }

    public Task StopAsync() => _stop.CancelAsync();

    private static HashSet<MemberSource> Sources(ExporterConfig config) =>
        [.. config.Clusters.SelectMany(cluster => cluster.DnsNames)];

    private bool IsNew(MemberSource source, ExporterConfig config) =>
        !_names.TryGetValue(source, out var name) || !name.Servers.SequenceEqual(config.DnsServers);

    private async Task RefreshAsync()
    {
        Task[] round;
        lock (_gate)
        {
            round = [.. _names.Select(name => LookUp(name.Key, name.Value.Servers))];
        }
        await WaitAsync(round);
        if (_changed)
        {
            await onChanged();
        }
    }

    /// <summary>Waits for lookups until the timeout. Results that arrive later are applied in the next round.</summary>
    private async Task WaitAsync(Task[] lookups)
    {
        try
        {
            await Task.WhenAll(lookups).WaitAsync(ResolveTimeout, time, _stop.Token);
        }
        catch (Exception e) when (e is TimeoutException or OperationCanceledException)
        {
            // Continue with the members that are already known.
        }
    }

    /// <summary>Starts a lookup, unless one is already running for the same name and servers.</summary>
    private Task LookUp(MemberSource source, ImmutableArray<IPEndPoint> servers)
    {
        var before = _names.GetValueOrDefault(source);
        if (before is { Lookup.IsCompleted: false } && before.Servers.SequenceEqual(servers))
        {
            return before.Lookup;
        }
        // If the DNS servers have changed, keep the previous members until the new servers respond.
        var name = before?.Servers.SequenceEqual(servers) is true ? before : new(servers, before?.Members ?? []);
        _names[source] = name;
        return name.Lookup = LookUpAsync(source, name);
    }

    private async Task LookUpAsync(MemberSource source, KnownName name)
    {
        await Task.Yield(); // run the lookup outside the caller's lock
        DnsAnswer answer;
        await _lookups.WaitAsync(_stop.Token);
        try
        {
            answer = await resolve(source, name.Servers, name.Resolved, _stop.Token);
        }
        finally
        {
            _lookups.Release();
        }
        lock (_gate)
        {
            // When clusters compete for an address, a lookup that starts or stops failing can change its owner.
            _changed |= (answer.Failure.Length > 0) != (name.Failure.Length > 0) && _loggedConflicts.Count > 0;
            Apply(source, name, answer);
        }
    }

    private void Apply(MemberSource source, KnownName name, DnsAnswer answer)
    {
        if (answer.Failure.Length > 0)
        {
            if (name.Failure != answer.Failure)
            {
                log.Warning(
                    "{Source:l} does not resolve: {Failure:l}; {Kept:l}, retrying every {Every} s",
                    $"{source}",
                    answer.Failure,
                    name.Members.IsEmpty
                        ? "its members are unknown and are shown as a single member that is down"
                        : $"its previous members are kept: {Names(name.Members)}",
                    (int)Interval.TotalSeconds
                );
            }
            name.Failure = answer.Failure;
            return;
        }
        if (name.Failure.Length > 0)
        {
            log.Information("{Source:l} resolves again", $"{source}");
        }
        (name.Failure, name.Resolved) = ("", answer.Name);
        if (!answer.Members.SequenceEqual(name.Members))
        {
            log.Information("{Source:l} stands for {Members:l}", $"{source}", Names(answer.Members));
            name.Members = answer.Members;
            _changed = true;
        }
    }

    private ExporterConfig ExpandKnown(ExporterConfig config)
    {
        lock (_gate)
        {
            _changed = false;
            var conflicts = new List<MemberConflict>();
            var expanded = MemberExpansion.Expand(
                config,
                source => _names.TryGetValue(source, out var name) ? new(name.Members, name.Failure) : new([]),
                conflicts
            );
            foreach (var conflict in conflicts.Except(_loggedConflicts))
            {
                log.Warning("{Conflict:l}", conflict.Sentence);
            }
            _loggedConflicts = conflicts;
            return expanded;
        }
    }

    private static string Names(IEnumerable<MemberConfig> members) =>
        string.Join(", ", members.Select(member => member.Name));

    private sealed class KnownName(ImmutableArray<IPEndPoint> servers, ImmutableArray<MemberConfig> members)
    {
        public ImmutableArray<IPEndPoint> Servers => servers;

        /// <summary>The members from the last successful lookup; empty before the first.</summary>
        public ImmutableArray<MemberConfig> Members { get; set; } = members;

        /// <summary>The fully qualified name that resolved; null before the first successful lookup.</summary>
        public string? Resolved { get; set; }

        public string Failure { get; set; } = "";

        public Task Lookup { get; set; } = Task.CompletedTask;
    }
}
