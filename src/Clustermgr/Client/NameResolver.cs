using System.Collections.Concurrent;

namespace Clustermgr.Client;

/// <summary>
/// Resolves the names of members, for all clusters of the process. A lookup blocks a thread until the system's resolver
/// times out, after ten seconds or more when the DNS server is dead. Therefore only a few run at once, one for each
/// name, so that they do not take the threads of other polls and of scrapes.
/// </summary>
/// <param name="lookup">Takes no token: nothing can interrupt the resolver of the system.</param>
[SuppressMessage("Design", "CA1001", Justification = "A lookup may end after all else: its slot must still be there.")]
public sealed class NameResolver(Func<string, Task<IPAddress[]>> lookup)
{
    public const int MaxLookups = 8;

    /// <summary>How long a name waits for a slot before its last addresses serve.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(500);

    /// <summary>What the DNS servers that a configuration names have answered: the system may not know it.</summary>
    private static readonly ConcurrentDictionary<string, IPAddress[]> Known = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>The last addresses of each name.</summary>
    private readonly ConcurrentDictionary<string, IPAddress[]> _known = new(StringComparer.OrdinalIgnoreCase);

    private readonly SemaphoreSlim _slots = new(MaxLookups);
    private readonly Lock _gate = new();
    private readonly Dictionary<string, Task<IPAddress[]>> _running = new(StringComparer.OrdinalIgnoreCase);

    public NameResolver()
        : this(static host => Dns.GetHostAddressesAsync(host)) { }

    /// <summary>From now on the host has these addresses, for all clusters of the process.</summary>
    public static void Tell(string host, IPAddress[] addresses) => Known[host] = addresses;

    /// <summary>From now on the system is asked for the host again.</summary>
    public static void Forget(string host) => Known.TryRemove(host, out _);

    /// <summary>Returns an IP address at once, without a lookup.</summary>
    /// <exception cref="SocketException">The name does not resolve.</exception>
    public async Task<IPAddress[]> ResolveAsync(string host, CancellationToken ct)
    {
        if (IPAddress.TryParse(host, out var address))
        {
            return [address];
        }
        if (Known.TryGetValue(host, out var told))
        {
            return told;
        }
        // Never resolves (RFC 6761): no lookup, and no slot is taken.
        if (host.TrimEnd('.').EndsWith(".invalid", StringComparison.OrdinalIgnoreCase))
        {
            throw new SocketException((int)SocketError.HostNotFound);
        }
        if (!_known.TryGetValue(host, out var known))
        {
            await _slots.WaitAsync(ct);
        }
        else if (!await _slots.WaitAsync(Patience, ct))
        {
            return known; // names whose lookup hangs must not delay the others
        }
        var addresses = await Begin(host).WaitAsync(ct);
        return addresses.Length > 0
            ? _known[host] = addresses
            : throw new SocketException((int)SocketError.HostNotFound);
    }

    /// <summary>The caller has taken a slot.</summary>
    private Task<IPAddress[]> Begin(string host)
    {
        lock (_gate)
        {
            // One lookup serves all who ask for the same name.
            if (_running.TryGetValue(host, out var running))
            {
                _slots.Release();
                return running;
            }
            var begun = LookUpAsync(host);
            if (!begun.IsCompleted)
            {
                _running.Add(host, begun);
            }
            Deadline.Abandon(begun); // the caller may have given up
            return begun;
        }
    }

    // The slot stands for the thread: it comes back when the resolver returns, not when the asking request gives up.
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
