namespace ClustermgrExporter.Access;

/// <summary>The clusters that an access service knows, from /access/status.</summary>
internal sealed record AccessStatus(ImmutableArray<AccessStatus.Cluster> Clusters)
{
    /// <param name="Available">Writable bytes, as reported to the access service by a random member.</param>
    /// <param name="Proxies">The number of proxies; null if the status does not list them.</param>
    internal sealed record Cluster(ulong Id, long Available, bool IsReadOnly, int? Proxies);

    /// <summary>Finds a cluster by ID. An unknown ID (0) matches if the service has only one cluster.</summary>
    public Cluster? Find(ulong cluster) =>
        cluster == 0 && Clusters.Length == 1 ? Clusters[0] : Clusters.FirstOrDefault(known => known.Id == cluster);

    /// <summary>Explains why clients cannot write to a cluster; returns "" if the status shows no obstacle.</summary>
    public string Explain(ulong cluster) =>
        Find(cluster) switch
        {
            null when cluster == 0 => "",
            null => $"it does not serve cluster {cluster}",
            { IsReadOnly: true } => "it considers the cluster read-only",
            { Available: <= 0 } => "a member reported to it that the cluster has no space",
            { Proxies: 0 } => "it has no proxy for the cluster",
            _ => "",
        };

    /// <summary>The response's "config" section may contain secrets, so it is skipped and errors never quote the
    /// body.</summary>
    /// <param name="status">{"clusters":[{"cluster_id":1,"readonly":false}],"services":{"1":{"PROXY":["…"]}}}</param>
    public static AccessStatus Parse(JsonElement status) =>
        new([.. status.GetProperty("clusters").EnumerateArray().Select(cluster => Read(cluster, status))]);

    private static Cluster Read(JsonElement cluster, JsonElement status)
    {
        var id = cluster.GetProperty("cluster_id").GetUInt64();
        return new(
            id,
            cluster.GetProperty("available").GetInt64(),
            cluster.GetProperty("readonly").GetBoolean(),
            CountProxies(status, id)
        );
    }

    private static int? CountProxies(JsonElement status, ulong cluster) =>
        !status.TryGetProperty("services", out var services)
        || services.ValueKind != JsonValueKind.Object
        || !services.TryGetProperty($"{cluster}", out var own)
            ? null
        : own.TryGetProperty("PROXY", out var proxies) ? proxies.GetArrayLength()
        : 0;
}
