using Clustermgr.Client;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using DnsClient;
using DnsResponseCode = DnsClient.DnsResponseCode;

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

    private static readonly TimeSpan QueryTimeout = TimeSpan.FromSeconds(2);

    private readonly Lock _gate = new();
    private (ImmutableArray<IPEndPoint> Servers, LookupClient Client)? _client;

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
            var client = GetClient(servers.IsEmpty ? resolver.Servers : servers);
            foreach (var name in known is null ? resolver.Candidates(source.Name) : [known])
            {
                if (name == Hosts)
                {
                    break;
                }
                var (hosts, code) = source.Port is { } port
                    ? await FindAddressesAsync(client, name, port, ct)
                    : await FindServicesAsync(client, name, servers.IsEmpty ? 0 : source.MaxAddresses, ct);
                if (hosts.Count > 0)
                {
                    return CreateAnswer(name, source, hosts) with { Name = name };
                }
                var kind = source.Port is null ? "SRV records" : "addresses";
                var reason =
                    code == DnsHeaderResponseCode.NotExistentDomain ? "no such name" : "no records of that type";
                failure = DnsAnswer.FromFailure($"{Printable(name)} has no {kind} ({reason})");
            }
            // Fall back to the system resolver only if no DNS servers are configured.
            return source.Port is { } fixedPort && servers.IsEmpty && known is null or Hosts
                ? await ResolveBySystemAsync(source, fixedPort, ct) ?? failure
                : failure;
        }
        catch (Exception e)
        {
            ct.ThrowIfCancellationRequested(); // DnsClient reports a cancellation as a timeout
            // A malformed response can cause any exception. Do not try the remaining search domains: there the name
            // could belong to another cluster.
            return DnsAnswer.FromFailure(Describe(e));
        }
    }

    private static async Task<(List<(string Host, int Port)> Hosts, DnsHeaderResponseCode Code)> FindAddressesAsync(
        LookupClient client,
        string name,
        int port,
        CancellationToken ct
    )
    {
        var queries = await QueryAddressesAsync(client, name, ct);
        ThrowIfServerFailed(queries[0]);
        // Old servers reject AAAA queries, which does not invalidate the A records.
        if (
            queries[1].Header.ResponseCode
            is not (DnsHeaderResponseCode.NotImplemented or DnsHeaderResponseCode.Refused)
        )
        {
            ThrowIfServerFailed(queries[1]);
        }
        return ([.. GetAddresses(queries).Select(address => ($"{address}", port))], queries[0].Header.ResponseCode);
    }

    private static Task<IDnsQueryResponse[]> QueryAddressesAsync(
        LookupClient client,
        string name,
        CancellationToken ct
    ) =>
        Task.WhenAll(
            client.QueryAsync(name, QueryType.A, cancellationToken: ct),
            client.QueryAsync(name, QueryType.AAAA, cancellationToken: ct)
        );

    private static IEnumerable<IPAddress> GetAddresses(IDnsQueryResponse[] queries) =>
        queries
            .SelectMany(query => query.Answers.AddressRecords())
            .Select(record => record.Address.IsIPv4MappedToIPv6 ? record.Address.MapToIPv4() : record.Address)
            .Distinct()
            .OrderBy(address => address.AddressFamily)
            .ThenBy(GetSortKey, StringComparer.Ordinal);

    /// <summary>Resolves an SRV target with the configured DNS servers and registers its addresses for connections. If
    /// none are registered, connections use the system resolver.</summary>
    private static async Task ResolveTargetAsync(LookupClient client, string host, CancellationToken ct)
    {
        try
        {
            if (GetAddresses(await QueryAddressesAsync(client, host, ct)).ToArray() is { Length: > 0 } addresses)
            {
                NameResolver.Override(host, addresses);
            }
        }
        catch (DnsResponseException)
        {
            // Keep the previously registered addresses.
        }
    }

    /// <param name="maxTargets">How many SRV targets to resolve too; 0 leaves them to the system resolver.</param>
    private static async Task<(List<(string Host, int Port)> Hosts, DnsHeaderResponseCode Code)> FindServicesAsync(
        LookupClient client,
        string name,
        int maxTargets,
        CancellationToken ct
    )
    {
        var query = await client.QueryAsync(name, QueryType.SRV, cancellationToken: ct);
        ThrowIfServerFailed(query);
        var services = query
            .Answers.SrvRecords()
            .Select(record => (Host: record.Target.Value.TrimEnd('.'), Port: (int)record.Port))
            .Where(service => service.Host.Length > 0) // the target "." means no service (RFC 2782)
            .Distinct()
            .OrderBy(service => service.Host, StringComparer.Ordinal)
            .ThenBy(service => service.Port)
            .ToList();
        await Task.WhenAll(services.Take(maxTargets).Select(service => ResolveTargetAsync(client, service.Host, ct)));
        return (services, query.Header.ResponseCode);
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
    private static void ThrowIfServerFailed(IDnsQueryResponse query)
    {
        if (query.Header.ResponseCode is not (DnsHeaderResponseCode.NoError or DnsHeaderResponseCode.NotExistentDomain))
        {
            throw new DnsResponseException((DnsResponseCode)query.Header.ResponseCode);
        }
    }

    private static string Describe(Exception e) =>
        e switch
        {
            DnsResponseException { Code: DnsResponseCode.ConnectionTimeout } => "the DNS query timed out",
            DnsResponseException { InnerException: SocketException socket } =>
                $"no DNS server answers: {socket.Message}",
            DnsResponseException failed => $"the DNS server fails: {failed.Code}",
            SocketException socket => $"no DNS server answers: {socket.Message}",
            OperationCanceledException => "the DNS query timed out",
            _ => $"the DNS server's answer cannot be read: {e.GetType().Name}",
        };

    private static string Printable(string name) => Quoted.From(name.TrimEnd('.'));

    private LookupClient GetClient(ImmutableArray<IPEndPoint> servers)
    {
        lock (_gate)
        {
            if (_client is { } cached && cached.Servers.SequenceEqual(servers))
            {
                return cached.Client;
            }
            var options = new LookupClientOptions([.. servers.Select(server => new NameServer(server))])
            {
                UseCache = false, // the caller caches the results
                UseRandomNameServer = false, // try the servers in the configured order
                Timeout = QueryTimeout,
                Retries = 1,
                ContinueOnEmptyResponse = false,
                EnableAuditTrail = false,
            };
            _client = (servers, new LookupClient(options));
            return _client.Value.Client;
        }
    }

    private static string GetSortKey(IPAddress address) => Convert.ToHexString(address.GetAddressBytes());
}
