namespace ClustermgrExporter.Tests.Support;

/// <summary>The valid configuration keys, extracted from the loader's error message for an unknown key.</summary>
internal static class KnownKeys
{
    private const string Other = "zzzzzzzzzzzzzz";

    private const string Cluster = "name: a, members: [http://a:9998]";

    public static string[] Root => Read($"{Other}: 1");

    public static string[] Links => Read($"links: {{ {Other}: 1 }}");

    public static string[] Clusters => Read($"clusters: [{{ {Cluster}, {Other}: 1 }}]");

    public static string[] Members => Read($"clusters: [{{ name: a, members: [{{ {Other}: 1 }}] }}]");

    public static string[] Auth => Read($"clusters: [{{ {Cluster}, auth: {{ {Other}: 1 }} }}]");

    public static string[] Tls => Read($"clusters: [{{ {Cluster}, tls: {{ {Other}: 1 }} }}]");

    public static string[] Canary => Read($"clusters: [{{ {Cluster}, canary: {{ {Other}: 1 }} }}]");

    public static string[] Alerting => Read($"alerting: {{ {Other}: 1 }}");

    public static string[] Alertmanagers =>
        Read($"alerting: {{ alertmanagers: [{{ url: 'http://a:9093', {Other}: 1 }}] }}");

    public static string[] Web => ReadWeb($"{Other}: 1");

    public static string[] ServerTls => ReadWeb($"tls_server_config: {{ {Other}: 1 }}");

    private static string[] Read(string yaml) =>
        Find(ConfigLoader.Parse(yaml, "a.yaml", "/", new Dictionary<string, string>()).Errors);

    private static string[] ReadWeb(string yaml)
    {
        using var folder = new TempFolder();
        return Find(WebConfigReader.Load(folder.Write("web.yaml", yaml), TimeProvider.System).Errors);
    }

    private static string[] Find(IEnumerable<string> errors) =>
        errors
            .Single(error => error.Contains("unknown key", StringComparison.Ordinal))
            .Split("; known: ")[1]
            .Split(", ");
}
