using Clustermgr.Configuration;

namespace ClustermgrExporter.Discovery;

/// <summary>Replaces the DNS names in a cluster's configuration with the addresses that they resolve to.</summary>
internal static class MemberExpansion
{
    /// <param name="known">Returns the last known members of a DNS name, and the failure of its latest lookup.</param>
    /// <param name="conflicts">Receives a warning for each member that is skipped because it belongs to another
    /// cluster; polling it for both would count its statistics twice.</param>
    public static ExporterConfig Expand(
        ExporterConfig config,
        Func<MemberSource, DnsAnswer> known,
        List<MemberConflict> conflicts
    )
    {
        // If clusters compete for an address, an explicit URL wins over a fresh DNS result, and that wins over a stale
        // result: the address of a deleted pod may have been reused by another cluster.
        var owners = config
            .Clusters.SelectMany(cluster =>
                cluster
                    .Sources.Select(known)
                    .SelectMany(found => found.Members.Select(member => (member, Rank: found.Failure == "" ? 1 : 2)))
                    .Concat(cluster.Members.Select(member => (member, Rank: 0)))
                    .Select(claim => (claim.member.Address, claim.Rank, cluster.Name))
            )
            .OrderBy(claim => claim.Rank)
            .DistinctBy(claim => claim.Address)
            .ToDictionary(claim => claim.Address, claim => claim.Name, StringComparer.Ordinal);
        return config with
        {
            Clusters =
            [
                .. config.Clusters.Select(cluster =>
                    ExpandAccess(cluster.Sources.IsEmpty ? cluster : Expand(cluster, known, owners, conflicts), known)
                ),
            ],
        };
    }

    /// <summary>Resolves all names once, within <see cref="MemberDiscovery.ResolveTimeout"/> in total.</summary>
    public static async Task<ExporterConfig> ResolveAsync(
        ExporterConfig config,
        DnsLookup lookup,
        List<string> failures,
        List<MemberConflict> conflicts,
        CancellationToken ct
    )
    {
        var sources = config.Clusters.SelectMany(cluster => cluster.DnsNames).Distinct().ToList();
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(ct);
        deadline.CancelAfter(MemberDiscovery.ResolveTimeout);
        var answers = await Task.WhenAll(sources.Select(AnswerAsync));
        var known = sources.Zip(answers).ToDictionary(pair => pair.First, pair => pair.Second);
        failures.AddRange(
            known
                .Where(result => result.Value.Failure.Length > 0)
                .Select(result => $"{result.Key} does not resolve: {result.Value.Failure}")
        );
        return Expand(config, source => known[source], conflicts);

        async Task<DnsAnswer> AnswerAsync(MemberSource source)
        {
            try
            {
                return await lookup.ResolveAsync(source, config.DnsServers, null, deadline.Token);
            }
            catch (OperationCanceledException) when (!ct.IsCancellationRequested)
            {
                return DnsAnswer.FromFailure("the DNS query timed out");
            }
        }
    }

    private static ClusterConfig Expand(
        ClusterConfig cluster,
        Func<MemberSource, DnsAnswer> known,
        Dictionary<string, string> owners,
        List<MemberConflict> conflicts
    )
    {
        var members = cluster.Members.ToBuilder();
        foreach (var source in cluster.Sources)
        {
            var hasMember = false;
            foreach (var member in known(source).Members)
            {
                var owner = owners.GetValueOrDefault(member.Address, cluster.Name);
                if (owner != cluster.Name)
                {
                    conflicts.Add(
                        new(
                            cluster.Name,
                            $"{source} of {cluster.Name} leads to {member.Name}, which is a member of {owner}: not asked "
                                + "for both"
                        )
                    );
                    continue;
                }
                hasMember = true;
                if (members.All(other => other.Address != member.Address))
                {
                    members.Add(member with { Name = GetUniqueName(member.Name, member.Address, members) });
                }
            }
            if (!hasMember)
            {
                var down = source.Placeholder;
                members.Add(down with { Name = GetUniqueName(down.Name, $"{source}", members) });
            }
        }
        return cluster with { Members = members.ToImmutable(), Resolved = true, Tls = GetTls(cluster) };
    }

    /// <summary>A name that does not resolve gets its placeholder, so that it is reported as unmeasured.</summary>
    private static ClusterConfig ExpandAccess(ClusterConfig cluster, Func<MemberSource, DnsAnswer> known) =>
        cluster.AccessSources.IsEmpty
            ? cluster
            : cluster with
            {
                Access =
                [
                    .. cluster.Access.Union(
                        cluster
                            .AccessSources.SelectMany(source =>
                                known(source).Members.DefaultIfEmpty(source.Placeholder)
                            )
                            .Select(found => found.Url)
                    ),
                ],
            };

    /// <summary>Makes a member name unique, because two members with the same name would share their series.</summary>
    private static string GetUniqueName(string name, string other, IEnumerable<MemberConfig> members)
    {
        var taken = members.Select(member => member.Name).ToHashSet(StringComparer.Ordinal);
        var free = taken.Contains(name) ? other : name;
        for (var i = 2; taken.Contains(free); i++)
        {
            free = $"{other} ({i})";
        }
        return free;
    }

    /// <summary>If all members come from the address records of one DNS name, uses that name as the TLS server
    /// name.</summary>
    private static TlsConfig? GetTls(ClusterConfig cluster) =>
        cluster is { Members.IsEmpty: true, Sources: [{ Port: not null, Scheme: "https" } source], Proxy: null }
        && cluster.Tls?.ServerName is null
            ? (cluster.Tls ?? new(null, null, null, null, false)) with
            {
                ServerName = source.Name.TrimEnd('.'),
            }
            : cluster.Tls;
}
