namespace ClustermgrExporter.EndToEnd.Support;

/// <summary>Starts one simulated cluster per name, and provides the `clusters:` section of the exporter's
/// configuration.</summary>
internal sealed class NamedClusters(params string[] names) : IAsyncDisposable
{
    private readonly Dictionary<string, LocalCluster> _all = names.ToDictionary(
        name => name,
        _ => LocalCluster.Start()
    );

    public LocalCluster this[string name] => _all[name];

    public string Yaml =>
        "clusters:\n"
        + string.Concat(
            _all.Select(cluster =>
                $"- name: {cluster.Key}\n  members: [{string.Join(", ", cluster.Value.Members.Select(m => $"http://{m}"))}]\n"
            )
        );

    public async ValueTask DisposeAsync()
    {
        foreach (var cluster in _all.Values)
        {
            await cluster.DisposeAsync();
        }
    }
}
