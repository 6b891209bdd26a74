namespace ClustermgrExporter.Scenarios.Dashboards;

/// <summary>Type-checks the dashboards against Grafana's published TypeScript schema. tests/web/dashboards/typed.ts
/// describes what the schema does not cover.</summary>
[Trait(Tier.Name, Tier.Sweeps)]
public sealed class PublishedTypesTests
{
    private const string Newest = "@grafana/schema";

    private static readonly string WebFolder = Path.Combine(GoldenFile.GetRepositoryRoot(), "tests", "web");

    /// <summary>Fragments of cluster.json, each paired with a typical typo that the type check must catch.</summary>
    private static readonly ImmutableArray<(string Right, string Wrong)> Typos =
    [
        ("\"type\": \"stat\"", "\"type\": \"stats\""),
        ("\"graphMode\": \"none\"", "\"graphMode\": \"nothing\""),
        ("\"decimals\": 1", "\"decimal\": 1"),
        ("\"colorMode\"", "\"colourMode\""),
        ("\"gridPos\"", "\"gridpos\""),
        ("\"refresh\": 2", "\"refresh\": 5"),
        ("\"lineWidth\"", "\"linewidth\""),
        ("\"keepTime\": true", "\"keepTime\": \"yes\""),
        ("\"mode\": \"absolute\"", "\"mode\": \"absolutely\""),
        ("\"unit\": \"none\"", "\"units\": \"none\""),
        ("\"schemaVersion\": 39", "\"schemaVersion\": \"39\""),
        ("\"type\": \"value\"", "\"type\": \"values\""),
        ("\"inspect\": false", "\"inspects\": false"),
        ("\"instant\": true", "\"instant\": 1"),
        ("\"iconColor\"", "\"iconColour\""),
    ];

    /// <summary>Uses the latest minor release of each supported major version of Grafana. Each must know every property
    /// that the dashboards use.</summary>
    [Theory]
    [InlineData("grafana-schema-10", false)]
    [InlineData("grafana-schema-11", false)]
    [InlineData("grafana-schema-12", true)]
    [InlineData(Newest, true)]
    public async Task DashboardsTypeCheckAgainstEachSupportedGrafanaSchema(string package, bool exportsPanels)
    {
        var (exit, output) = await CheckAsync(
            Dashboard.Names.Select(name =>
                (name, File.ReadAllText(Dashboard.PathOf(GoldenFile.GetRepositoryRoot(), name)))
            ),
            package,
            exportsPanels
        );

        Assert.True((exit, output) == (0, ""), output);
    }

    [Fact]
    public async Task DashboardWithATypoFailsTheTypeCheck()
    {
        var cluster = await File.ReadAllTextAsync(
            Dashboard.PathOf(GoldenFile.GetRepositoryRoot(), "cluster"),
            TestContext.Current.CancellationToken
        );
        Assert.All(Typos, slip => Assert.Contains(slip.Right, cluster, StringComparison.Ordinal));

        var (_, output) = await CheckAsync(
            Typos.Select((slip, i) => ($"slip{i}", cluster.Replace(slip.Right, slip.Wrong, StringComparison.Ordinal)))
        );

        Assert.All(Enumerable.Range(0, Typos.Length), i =>
            Assert.Contains($"slip{i}.ts(", output, StringComparison.Ordinal)
        );
    }

    /// <summary>Runs tsc with each dashboard declared as a value of Grafana's dashboard type.</summary>
    /// <param name="package">The package to use as @grafana/schema.</param>
    /// <param name="exportsPanels">Whether the exports of the package's manifest lead to the types of panels.</param>
    private static async Task<(int Exit, string Output)> CheckAsync(
        IEnumerable<(string Name, string Json)> dashboards,
        string package = Newest,
        bool exportsPanels = true
    )
    {
        var modules = Path.Combine(WebFolder, "node_modules");
        var tsc = Path.Combine(modules, "typescript", "bin", "tsc");
        Assert.SkipUnless(
            File.Exists(tsc),
            "tests/web/node_modules is missing; tests/run-all.sh release installs it, or npm ci in tests/web"
        );
        using var folder = new TempFolder();
        Directory.CreateDirectory(Path.Combine(folder.Path, "node_modules", "@grafana"));
        Directory.CreateSymbolicLink(
            Path.Combine(folder.Path, "node_modules", "@grafana", "schema"),
            Path.Combine(modules, package)
        );
        folder.Write(
            "typed.ts",
            await File.ReadAllTextAsync(
                Path.Combine(WebFolder, "dashboards", "typed.ts"),
                TestContext.Current.CancellationToken
            )
        );
        var files = dashboards
            .Select(dashboard =>
                folder.Write(
                    $"{dashboard.Name}.ts",
                    $"import type {{ TypedDashboard }} from './typed';\nexport const dashboard: TypedDashboard = "
                        + $"{dashboard.Json};\n"
                )
            )
            .ToList();
        return await ExternalTool.RunAsync(
            "node",
            [
                tsc,
                "--noEmit",
                "--strict",
                "--skipLibCheck",
                "--preserveSymlinks",
                "--target",
                "es2022",
                "--module",
                "esnext",
                "--moduleResolution",
                "bundler",
                "--resolvePackageJsonExports",
                exportsPanels ? "true" : "false",
                .. files,
            ],
            null,
            TestContext.Current.CancellationToken
        );
    }
}
