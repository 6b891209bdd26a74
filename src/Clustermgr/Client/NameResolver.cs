using System.Collections.Concurrent;

namespace Clustermgr.Client;

/// <summary>Resolves host names for all clusters. If the DNS server is down, a lookup blocks a thread for ten seconds
/// or more. Concurrent lookups are therefore limited, and shared per name, so that polls and scrapes keep their
/// threads.</summary>
/// <param name="lookup">Has no cancellation token, because the system resolver cannot be interrupted.</param>
[SuppressMessage("Design", "CA1001", Justification = "A lookup may end after all else: its slot must still be there.")]
public sealed class NameResolver(Func<string, Task<IPAddress[]>> lookup)
{
    public const int MaxLookups = 8;

    /// <summary>How long a lookup waits for a free slot before the cached addresses are used instead.</summary>
    private static readonly TimeSpan SlotTimeout = TimeSpan.FromMilliseconds(500);

    /// <summary>Addresses from the configured DNS servers, which the system resolver may not know.</summary>
    private static readonly ConcurrentDictionary<string, IPAddress[]> Overrides = new(StringComparer.OrdinalIgnoreCase);

    private readonly ConcurrentDictionary<string, IPAddress[]> _cache = new(StringComparer.OrdinalIgnoreCase);

    private readonly SemaphoreSlim _slots = new(MaxLookups);
    private readonly Lock _gate = new();
    private readonly Dictionary<string, Task<IPAddress[]>> _running = new(StringComparer.OrdinalIgnoreCase);

    public NameResolver()
        : this(static host => Dns.GetHostAddressesAsync(host)) { }

    /// <summary>Overrides the system resolver for a host, process-wide.</summary>
    public static void Override(string host, IPAddress[] addresses) => Overrides[host] = addresses;

    /// <summary>Removes the override, so that the system resolver is used for the host again.</summary>
    public static void Forget(string host) => Overrides.TryRemove(host, out _);

    /// <exception cref="SocketException">The name does not resolve.</exception>
    public async Task<IPAddress[]> ResolveAsync(string host, CancellationToken ct)
    {
        if (IPAddress.TryParse(host, out var address))
        {
            return [address];
        }
        if (Overrides.TryGetValue(host, out var overridden))
        {
            return overridden;
        }
        // Names under .invalid never resolve (RFC 6761), so skip the lookup.
        if (host.TrimEnd('.').EndsWith(".invalid", StringComparison.OrdinalIgnoreCase))
        {
            throw new SocketException((int)SocketError.HostNotFound);
        }
        if (!_cache.TryGetValue(host, out var cached))
        {
            await _slots.WaitAsync(ct);
        }
        else if (!await _slots.WaitAsync(SlotTimeout, ct))
        {
            return cached; // hung lookups of other names must not delay this one
        }
        var addresses = await StartLookup(host).WaitAsync(ct);
        return addresses.Length > 0
            ? _cache[host] = addresses
            : throw new SocketException((int)SocketError.HostNotFound);
    }

    /// <summary>Starts a lookup, or joins a running one. The caller must already hold a slot.</summary>
    private Task<IPAddress[]> StartLookup(string host)
    {
        lock (_gate)
        {
            if (_running.TryGetValue(host, out var running))
            {
                _slots.Release();
                return running;
            }
            var started = LookUpAsync(host);
            if (!started.IsCompleted)
            {
                _running.Add(host, started);
            }
            Deadline.Abandon(started); // the caller may be cancelled before the lookup fails
            return started;
        }
    }

    // The slot is released when the resolver returns, not when the request is cancelled: the thread stays blocked.
    private async Task<IPAddress[]> LookUpAsync(string host)
    {
        try
        {
            return await lookup(host);
        }
        finally
        {
            lock (_gate)
            {
                _running.Remove(host);
            }
            _slots.Release();
        }
    }
}
