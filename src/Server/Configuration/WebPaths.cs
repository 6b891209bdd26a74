namespace ClustermgrExporter.Configuration;

internal static class WebPaths
{
    public const string Status = "/";
    public const string Runbooks = "/runbooks";
    public const string Healthy = "/-/healthy";
    public const string Ready = "/-/ready";
    public const string Reload = "/-/reload";
    public const string TestPage = "/-/test-page";
    public const string Probe = "/probe";
    public const string ServiceDiscovery = "/sd";

    public const string Api = "/api/";

    public const string RunbooksFile = "runbooks.md";

    public const string OperationsFile = "operations.md";

    private const string Lifecycle = "/-/";
    private const string Assets = "/assets/";

    /// <summary>The files from docs/ that are served at the root under their own names. Links between them thus work as
    /// in the repository, and an exporter can be the docs_url of the alert rules.</summary>
    public static readonly ImmutableArray<string> Documents =
    [
        RunbooksFile,
        OperationsFile,
        "alerting.md",
        "alerting-reference.md",
        "metrics.md",
        "sidecars.md",
        "upgrading.md",
        "limits.md",
    ];

    public static readonly ImmutableArray<string> All =
    [
        Status,
        Runbooks,
        .. Documents.Select(file => $"/{file}"),
        Healthy,
        Ready,
        Reload,
        TestPage,
        Probe,
        ServiceDiscovery,
    ];

    /// <summary>Paths that may be configured as the metrics path. The metrics then replace that page.</summary>
    private static readonly string[] Replaceable =
    [
        Probe,
        ServiceDiscovery,
        "/alerting.md",
        "/alerting-reference.md",
        "/metrics.md",
        "/sidecars.md",
        "/upgrading.md",
        "/limits.md",
        "/operations.md",
    ];

    /// <summary>Whether a path is reserved for another page, and so cannot be the metrics path.</summary>
    public static bool IsTaken(string path) =>
        All.Except(Replaceable).Contains(path)
        || ((string[])[Api, Assets, Lifecycle]).Any(prefix => path.StartsWith(prefix, StringComparison.Ordinal));
}
