using Clustermgr.Client;
using Clustermgr.Configuration;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Discovery;

/// <summary>Resolves DNS names to members with a DNS client, because the system resolver cannot query SRV
/// records.</summary>
/// <param name="settings">Reads the system's resolver settings; called before each lookup.</param>
/// <param name="system">The system resolver, which also reads /etc/hosts; the fallback if DNS has no record.</param>
internal sealed class DnsLookup(
    Func<ResolverSettings> settings,
    Func<string, CancellationToken, Task<IPAddress[]>> system
)
{
    /// <summary>The value of <see cref="DnsAnswer.Name"/> for a result from the system resolver.</summary>
    private const string Hosts = "/etc/hosts";

    /// <summary>For each server. The resolver repeats a query after three seconds.</summary>
    private static readonly TimeSpan QueryTimeout = TimeSpan.FromSeconds(4);

    /// <summary>Resolves a name. Failures are returned in the result; only cancellation throws.</summary>
    /// <param name="servers">The DNS servers to query; empty to use the system's servers.</param>
    /// <param name="known">The <see cref="DnsAnswer.Name"/> of the previous result; null for the first lookup.</param>
    public async Task<DnsAnswer> ResolveAsync(
        MemberSource source,
        ImmutableArray<IPEndPoint> servers,
        string? known,
        CancellationToken ct
    )
    {
        try
        {
            var resolver = settings();
            var failure = DnsAnswer.FromFailure("no name is tried");
            var asked = servers.IsEmpty ? resolver.Servers : servers;
            foreach (var name in known is null ? resolver.Candidates(source.Name) : [known])
            {
                if (name == Hosts)
                {
                    break;
                }
                var (hosts, code) = source.Port is { } port
                    ? await FindAddressesAsync(asked, name, port, ct)
                    : await FindServicesAsync(asked, name, servers.IsEmpty ? 0 : source.MaxAddresses, ct);
                if (hosts.Count > 0)
                {
                    return CreateAnswer(name, source, hosts) with { Name = name };
                }
                var kind = source.Port is null ? "SRV records" : "addresses";
                var reason = code == DnsResponseCode.NxDomain ? "no such name" : "no records of that type";
                failure = DnsAnswer.FromFailure($"{Printable(name)} has no {kind} ({reason})");
            }
            // Fall back to the system resolver only if no DNS servers are configured.
            return source.Port is { } fixedPort && servers.IsEmpty && known is null or Hosts
                ? await ResolveBySystemAsync(source, fixedPort, ct) ?? failure
                : failure;
        }
        catch (Exception e)
        {
            ct.ThrowIfCancellationRequested();
            // A malformed response can cause any exception. Do not try the remaining search domains: there the name
            // could belong to another cluster.
            return DnsAnswer.FromFailure(Describe(e));
        }
    }

    private static async Task<(List<(string Host, int Port)> Hosts, DnsResponseCode Code)> FindAddressesAsync(
        ImmutableArray<IPEndPoint> servers,
        string name,
        int port,
        CancellationToken ct
    )
    {
        var queries = await QueryAddressesAsync(servers, name, ct);
        ThrowIfServerFailed(queries[0]);
        // Old servers reject AAAA queries, which does not invalidate the A records.
        if (queries[1].ResponseCode is not (DnsResponseCode.NotImplemented or DnsResponseCode.Refused))
        {
            ThrowIfServerFailed(queries[1]);
        }
        return ([.. GetAddresses(queries).Select(address => ($"{address}", port))], queries[0].ResponseCode);
    }

    private static Task<DnsResult<AddressRecord>[]> QueryAddressesAsync(
        ImmutableArray<IPEndPoint> servers,
        string name,
        CancellationToken ct
    ) =>
        Task.WhenAll(
            from family in (AddressFamily[])[AddressFamily.InterNetwork, AddressFamily.InterNetworkV6]
            select QueryAsync(servers, (dns, stop) => dns.ResolveAddressesAsync(name, family, stop), ct)
        );

    private static IEnumerable<IPAddress> GetAddresses(DnsResult<AddressRecord>[] queries) =>
        queries
            .SelectMany(query => query.Records)
            .Select(record => record.Address.IsIPv4MappedToIPv6 ? record.Address.MapToIPv4() : record.Address)
            .Distinct()
            .OrderBy(address => address.AddressFamily)
            .ThenBy(GetSortKey, StringComparer.Ordinal);

    /// <summary>Resolves an SRV target with the configured DNS servers and registers its addresses for connections. If
    /// none are registered, connections use the system resolver.</summary>
    private static async Task ResolveTargetAsync(ImmutableArray<IPEndPoint> servers, string host, CancellationToken ct)
    {
        try
        {
            if (GetAddresses(await QueryAddressesAsync(servers, host, ct)).ToArray() is { Length: > 0 } addresses)
            {
                NameResolver.Override(host, addresses);
            }
        }
        catch (Exception) when (!ct.IsCancellationRequested)
        {
            // Keep the previously registered addresses.
        }
    }

    /// <param name="maxTargets">How many SRV targets to resolve too; 0 leaves them to the system resolver.</param>
    private static async Task<(List<(string Host, int Port)> Hosts, DnsResponseCode Code)> FindServicesAsync(
        ImmutableArray<IPEndPoint> servers,
        string name,
        int maxTargets,
        CancellationToken ct
    )
    {
        var query = await QueryAsync(servers, (dns, stop) => dns.ResolveSrvAsync(name, stop), ct);
        ThrowIfServerFailed(query);
        var services = query
            .Records.Select(record => (Host: record.Target.TrimEnd('.'), Port: (int)record.Port))
            .Where(service => service.Host.Length > 0) // the target "." means no service (RFC 2782)
            .Distinct()
            .OrderBy(service => service.Host, StringComparer.Ordinal)
            .ThenBy(service => service.Port)
            .ToList();
        await Task.WhenAll(services.Take(maxTargets).Select(service => ResolveTargetAsync(servers, service.Host, ct)));
        return (services, query.ResponseCode);
    }

    private static DnsAnswer CreateAnswer(string name, MemberSource source, List<(string Host, int Port)> hosts)
    {
        if (hosts.Count > source.MaxAddresses)
        {
            return DnsAnswer.FromFailure(
                $"{Printable(name)} has {hosts.Count} addresses; the limit is {source.MaxAddresses}"
            );
        }
        var members = hosts.Select(host => source.CreateMember(host.Host, host.Port)).ToList();
        if (members.IndexOf(null) is var bad and >= 0)
        {
            return DnsAnswer.FromFailure(
                $"{Printable(name)} leads to {Quoted.From($"{hosts[bad].Host}:{hosts[bad].Port}")}, which is not a "
                    + "member's address"
            );
        }
        return new([.. members.Select(member => member!)]);
    }

    /// <summary>Resolves a name with the system resolver. Returns null if that fails too.</summary>
    private async Task<DnsAnswer?> ResolveBySystemAsync(MemberSource source, int port, CancellationToken ct)
    {
        try
        {
            var addresses = (await system(source.Name, ct)).Distinct().OrderBy(GetSortKey, StringComparer.Ordinal);
            return CreateAnswer(source.Name, source, [.. addresses.Select(address => ($"{address}", port))]) with
            {
                Name = Hosts,
            };
        }
        catch (SocketException)
        {
            return null;
        }
    }

    /// <summary>Throws unless the response code is NOERROR or NXDOMAIN.</summary>
    private static void ThrowIfServerFailed<T>(DnsResult<T> query)
    {
        if (query.ResponseCode is not (DnsResponseCode.NoError or DnsResponseCode.NxDomain))
        {
            throw new ProtocolViolationException($"{query.ResponseCode}");
        }
    }

    private static string Describe(Exception e) =>
        e switch
        {
            ProtocolViolationException => $"the DNS server fails: {e.Message}",
            SocketException socket => $"no DNS server answers: {socket.Message}",
            OperationCanceledException or TimeoutException => "the DNS query timed out",
            _ => $"the DNS server's answer cannot be read: {e.GetType().Name}",
        };

    private static string Printable(string name) => Quoted.From(name.TrimEnd('.'));

    /// <summary>Tries the servers in order, until one reports no error. The resolver has no setting for its timeout, so
    /// each server gets its own.</summary>
    private static async Task<DnsResult<T>> QueryAsync<T>(
        ImmutableArray<IPEndPoint> servers,
        Func<DnsResolver, CancellationToken, Task<DnsResult<T>>> query,
        CancellationToken ct
    )
    {
        try
        {
            await using var resolver = new DnsResolver(new() { Servers = { servers[0] } });
            using var timeout = CancellationTokenSource.CreateLinkedTokenSource(ct);
            timeout.CancelAfter(QueryTimeout);
            var result = await query(resolver, timeout.Token);
            if (result.ResponseCode == DnsResponseCode.NoError || servers.Length == 1)
            {
                return result;
            }
        }
        catch (Exception) when (servers.Length > 1 && !ct.IsCancellationRequested)
        {
            // The next server may answer.
        }
        return await QueryAsync(servers[1..], query, ct);
    }

    private static string GetSortKey(IPAddress address) => Convert.ToHexString(address.GetAddressBytes());
}
