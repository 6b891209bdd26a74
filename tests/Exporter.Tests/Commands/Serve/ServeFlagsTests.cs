using System.CommandLine;
using ClustermgrExporter.Logging;
using ClustermgrExporter.Web;
using Serilog.Events;

namespace ClustermgrExporter.Tests.Commands.Serve;

public sealed class ServeFlagsTests
{
    internal static ReadOptions Read(string[] args, params (string Name, string Value)[] environment) =>
        Read(args, needsSource: true, environment);

    private static ReadOptions Read(string[] args, bool needsSource, (string Name, string Value)[] environment)
    {
        var flags = new ServeFlags(isDemo: !needsSource);
        var serve = new Command("serve");
        Array.ForEach([.. flags.All], serve.Add);
        var root = new RootCommand { serve };
        var parse = root.Parse(["serve", .. args]);
        Assert.Empty(parse.Errors);
        var values = new FlagValues(
            parse,
            environment.ToDictionary(variable => variable.Name, variable => variable.Value),
            "node-7"
        );
        var options = flags.Read(values);
        return new(values.Errors.Count > 0 ? null : options, values.Errors, values.Warnings);
    }

    private static ServeOptions Good(string[] args, params (string Name, string Value)[] environment)
    {
        var result = Read(args, environment);
        Assert.Empty(result.Errors);
        Assert.Empty(result.Warnings);
        return result.Options!;
    }

    /// <summary>A dangling link in the place of the probe fails with an I/O error, as a read-only mount does.</summary>
    [Theory]
    [InlineData("alerts.lock", true)]
    [InlineData("unrelated", false)]
    public void AStorageDirectoryThatFailsIsAcceptedOnlyIfItWasInUse(string file, bool isAccepted)
    {
        using var state = new TempFolder();
        state.Write(file, "");
        File.CreateSymbolicLink($"{state.Path}/.probe-{Environment.ProcessId}", $"{state.Path}/none/none");

        var result = Read([$"--storage.path={state.Path}", "--clustermgr.url=http://127.0.0.1:1"]);

        Assert.Equal(isAccepted, result.Errors.Count == 0);
    }

    [Theory]
    [InlineData("--config.file=a", true, "/var/lib/clustermgr-exporter")]
    [InlineData("--config.file=a --storage.path=none", true, null)]
    [InlineData("--log.level=info", false, null)]
    public void OnlyAnExporterOfRealClustersHasADefaultStorage(string flags, bool isReal, string? path)
    {
        var server = Read(flags.Split(' '), isReal, []).Options!.Server;

        Assert.Equal((null, path), (server.StoragePath, server.DefaultStoragePath));
    }

    [Fact]
    public void ServeFlagsHaveTheDocumentedDefaults()
    {
        var options = Good(["--config.file=exporter.yaml"]);
        Assert.Equal("exporter.yaml", options.Source!.File);
        Assert.True(options.Server.Listen[0].Any);
        Assert.Equal(19998, options.Server.Listen[0].Port);
        Assert.Equal("/metrics", options.Server.TelemetryPath);
        Assert.Equal(LogEventLevel.Information, options.LogLevel);
        Assert.Equal(LogFormat.Logfmt, options.LogFormat);
        Assert.False(options.CheckOnly);
    }

    [Fact]
    public void ServeFlagsAreParsedIntoOptions()
    {
        var options = Good([
            "--config.file",
            "a.yaml",
            "--web.listen-address=127.0.0.1:0",
            "--web.telemetry-path=/cm/metrics",
            "--log.level=error",
            "--log.format=json",
            "--config.check",
        ]);
        Assert.Equal("127.0.0.1:0", Assert.Single(options.Server.Listen[0].EndPoints).ToString());
        Assert.Equal("/cm/metrics", options.Server.TelemetryPath);
        Assert.Equal(LogEventLevel.Error, options.LogLevel);
        Assert.Equal(LogFormat.Json, options.LogFormat);
        Assert.True(options.CheckOnly);
    }

    [Fact]
    public void EveryFlagIsAlsoAnEnvironmentVariable()
    {
        var options = Good(
            [],
            ("CLUSTERMGR_EXPORTER_CONFIG_FILE", "e.yaml"),
            ("CLUSTERMGR_EXPORTER_LOG_LEVEL", "debug"),
            ("CLUSTERMGR_EXPORTER_LOG_FORMAT", "json"),
            ("CLUSTERMGR_EXPORTER_WEB_LISTEN_ADDRESS", "[::1]:9"),
            ("CLUSTERMGR_EXPORTER_WEB_TELEMETRY_PATH", "/m"),
            ("CLUSTERMGR_EXPORTER_CONFIG_CHECK", "true")
        );
        Assert.Equal(
            ("e.yaml", LogEventLevel.Debug, LogFormat.Json, "[::1]:9", "/m", true),
            (
                options.Source!.File,
                options.LogLevel,
                options.LogFormat,
                options.Server.Listen[0].EndPoints[0].ToString(),
                options.Server.TelemetryPath,
                options.CheckOnly
            )
        );
    }

    [Fact]
    public void AFlagWinsOverTheEnvironment()
    {
        var options = Good(
            ["--config.file=flag.yaml", "--log.level=warn", "--config.check=false"],
            ("CLUSTERMGR_EXPORTER_CONFIG_FILE", "e.yaml"),
            ("CLUSTERMGR_EXPORTER_LOG_LEVEL", "nonsense"),
            ("CLUSTERMGR_EXPORTER_CONFIG_CHECK", "true")
        );
        Assert.Equal(
            ("flag.yaml", LogEventLevel.Warning, false),
            (options.Source!.File, options.LogLevel, options.CheckOnly)
        );
    }

    [Fact]
    public void EmptyEnvironmentVariableCountsAsUnset() =>
        Assert.Equal(
            LogEventLevel.Information,
            Good(
                ["--config.file=a"],
                ("CLUSTERMGR_EXPORTER_LOG_LEVEL", ""),
                ("CLUSTERMGR_EXPORTER_CLUSTERMGR_URL", "")
            ).LogLevel
        );

    [Fact]
    public void MissingClusterErrorSuggestsConfigFileUrlAndDemo() =>
        Assert.Equal(
            [
                "no cluster is named; give --config.file=exporter.yaml for many clusters, "
                    + "--clustermgr.url=http://127.0.0.1:9998 for a sidecar, "
                    + "or run clustermgr-exporter demo to try it without a cluster",
            ],
            Read([]).Errors
        );

    [Fact]
    public void UrlFlagAndVariableAcceptACommaSeparatedList()
    {
        const string Urls = "http://a:9998,http://b:9998, http://c:9998";

        Assert.Equal(3, Good([$"--clustermgr.url={Urls}"]).Source!.Urls!.Urls.Length);
        Assert.Equal(3, Good([], ("CLUSTERMGR_EXPORTER_CLUSTERMGR_URL", Urls)).Source!.Urls!.Urls.Length);
    }

    [Theory]
    [InlineData("http://127.0.0.1:19998", "clustermgr-exporter")]
    [InlineData("http://127.0.0.1:8080", "clustermgr-exporter", "--web.listen-address=:8080")]
    [InlineData("http://127.0.0.1:8080/cm", "x", "--web.listen-address", "0.0.0.0:8080", "--web.route-prefix=/cm/")]
    [InlineData("unix:/run/e.sock", "x", "--web.listen-address=unix:/run/e.sock")]
    [InlineData("http://[::1]:8080", "x", "--web.listen-address=[::1]:8080,unix:/run/e.sock")]
    [InlineData("http://127.0.0.1:19998/cm", "x", "--web.external-url=https://mon.example.com/cm/")]
    public void HealthcheckDerivesItsUrlFromTheServeFlags(string url, params string[] arguments) =>
        Assert.Equal(
            url,
            HealthcheckCommand.FindUrl(
                arguments,
                new Dictionary<string, string> { ["CLUSTERMGR_EXPORTER_WEB_ROUTE_PREFIX"] = "" }
            )
        );

    [Fact]
    public void HealthcheckUsesHttpsWhenTheWebConfigEnablesTls()
    {
        using var folder = new TempFolder();
        using var authority = new Certificates();
        using var server = authority.Sign("CN=server", "127.0.0.1");
        Certificates.Write(folder.Path, "server", server);
        var file = Path.Combine(folder.Path, "web.yaml");
        File.WriteAllText(file, "tls_server_config: { cert_file: server.crt, key_file: server.key }");

        Assert.Equal(
            "https://127.0.0.1:19998",
            HealthcheckCommand.FindUrl([$"--web.config.file={file}"], new Dictionary<string, string>())
        );
    }

    [Fact]
    public void EmptyConfigFileFlagIsAnError() =>
        Assert.Equal(
            ["--config.file is empty; name a YAML file, such as --config.file=exporter.yaml"],
            Read(["--config.file= "]).Errors
        );

    [Fact]
    public void ConfigFileAndUrlFlagsTogetherAreAnError() =>
        Assert.Equal(
            ["--config.file and --clustermgr.url are both given; keep the file, or the URLs for a single cluster"],
            Read(["--config.file=a", "--clustermgr.url=http://h:9998"]).Errors
        );

    [Theory]
    [InlineData("--config.file=a", "CLUSTERMGR_EXPORTER_CLUSTERMGR_URL", "http://h:9998")]
    [InlineData("--clustermgr.url=http://h:9998", "CLUSTERMGR_EXPORTER_CONFIG_FILE", "a")]
    public void ConfigFileOrUrlFlagOverridesTheOtherInTheEnvironment(string flag, string variable, string value)
    {
        var result = Read([flag], (variable, value));
        Assert.Empty(result.Errors);
        Assert.Equal([$"{variable} is ignored: the flag {flag.Split('=')[0]} wins"], result.Warnings);
        Assert.Equal(flag.StartsWith("--config", StringComparison.Ordinal), result.Options!.Source!.File is not null);
    }

    [Fact]
    public void ClustermgrFlagsAreRejectedTogetherWithAConfigFile()
    {
        var result = Read(
            ["--config.file=a", "--clustermgr.timeout=2s"],
            ("CLUSTERMGR_EXPORTER_CLUSTERMGR_CLUSTER", "c")
        );
        Assert.Equal(
            ["--clustermgr.timeout requires --clustermgr.url; in a file, use the corresponding key"],
            result.Errors
        );
        Assert.Equal(
            [
                "CLUSTERMGR_EXPORTER_CLUSTERMGR_CLUSTER requires --clustermgr.url; in a file, use the corresponding key; "
                    + "it is ignored",
            ],
            result.Warnings
        );
    }

    [Fact]
    public void MissingStorageDirectoryErrorSuggestsMkdir()
    {
        var result = Read(["--storage.path=/none/of these"]);
        Assert.Equal(
            ["--storage.path \"/none/of these\" is not a directory; create it: mkdir -p '/none/of these'"],
            result.Errors.Where(error => error.StartsWith("--storage", StringComparison.Ordinal))
        );
    }

    [Fact]
    public void AllErrorsAreReportedAtOnceWithTheirFlagOrVariable()
    {
        var result = Read(
            ["--log.level=loud", "--web.telemetry-path=metrics", "--web.listen-address=19998"],
            ("CLUSTERMGR_EXPORTER_LOG_FORMAT", "xml"),
            ("CLUSTERMGR_EXPORTER_CONFIG_CHECK", "1"),
            ("CLUSTERMGR_EXPORTER_CONFIG_FILE", "a")
        );
        Assert.Equal(
            [
                "--web.listen-address \"19998\" is a port alone; write :19998 for every address",
                "--web.telemetry-path \"metrics\" is not a path; write letters, digits and - _ . ~ after a slash, "
                    + "such as /metrics",
                "--log.level is \"loud\"; write debug, info, warn or error",
                "CLUSTERMGR_EXPORTER_LOG_FORMAT is \"xml\"; write logfmt or json",
                "CLUSTERMGR_EXPORTER_CONFIG_CHECK is \"1\"; set it to true or false",
            ],
            result.Errors
        );
        Assert.Null(result.Options);
    }

    [Theory]
    [InlineData("/", "\"/\" is the status page; choose another path, such as /metrics")]
    [InlineData(
        "/runbooks.md",
        "\"/runbooks.md\" is already used by another page; choose another path, such as /metrics"
    )]
    [InlineData("/runbooks", "\"/runbooks\" is already used by another page; choose another path, such as /metrics")]
    [InlineData(
        "/api/v1/clusters",
        "\"/api/v1/clusters\" is already used by another page; choose another path, such as " + "/metrics"
    )]
    [InlineData("/-/ready", "\"/-/ready\" is already used by another page; choose another path, such as /metrics")]
    [InlineData("/a?b", "\"/a?b\" is not a path; write letters, digits and - _ . ~ after a slash, such as /metrics")]
    [InlineData("/{a}", "\"/{a}\" is not a path; write letters, digits and - _ . ~ after a slash, such as /metrics")]
    [InlineData("//a", "\"//a\" is not a path; write letters, digits and - _ . ~ after a slash, such as /metrics")]
    public void ABadTelemetryPathIsRefused(string path, string error) =>
        Assert.Equal(
            [$"--web.telemetry-path {error}"],
            Read(["--config.file=a", $"--web.telemetry-path={path}"]).Errors
        );

    [Fact]
    public void TelemetryPathMayNotCollideWithReservedPaths() =>
        Assert.All(WebPaths.All.Append(TelemetryPath.Default).Concat(Assets.Paths), path =>
            Assert.Equal(
                path
                    is not (
                        TelemetryPath.Default
                        or "/probe"
                        or "/sd"
                        or "/metrics.md"
                        or "/alerting.md"
                        or "/alerting-reference.md"
                        or "/operations.md"
                        or "/sidecars.md"
                        or "/upgrading.md"
                        or "/limits.md"
                    ),
                TelemetryPath.Validate(path).Length > 0
            )
        );

    [Fact]
    public void SecretOnTheCommandLineIsRejectedAndNotEchoed()
    {
        var error = Assert.Single(Read(["--clustermgr.url=http://h:9998", "--clustermgr.auth.secret=hunter2"]).Errors);
        Assert.Equal(
            "--clustermgr.auth.secret is refused: other users can read it in the process list; name a file by "
                + "--clustermgr.auth.secret-file or a variable by --clustermgr.auth.secret-env",
            error
        );
    }

    [Fact]
    public void UnknownEnvironmentVariableWarningSuggestsTheClosestName() =>
        Assert.Equal(
            [
                "the environment variable CLUSTERMGR_EXPORTER_CONFIG_FLIE matches no flag and is ignored; "
                    + "did you mean \"CLUSTERMGR_EXPORTER_CONFIG_FILE\"?",
                "the environment variable CLUSTERMGR_EXPORTER_NONSENSE_ALTOGETHER matches no flag and is ignored; "
                    + "--help lists the flags",
            ],
            Read(
                ["--config.file=a"],
                ("CLUSTERMGR_EXPORTER_NONSENSE_ALTOGETHER", "1"),
                ("CLUSTERMGR_EXPORTER_CONFIG_FLIE", "b"),
                ("CLUSTERMGR_OTHER", "c"),
                ("PATH", "/")
            ).Warnings
        );

    [Fact]
    public void KubernetesServiceVariablesCauseNoWarning() =>
        Good(
            ["--config.file=a"],
            ("CLUSTERMGR_EXPORTER_SERVICE_HOST", "10.0.0.1"),
            ("CLUSTERMGR_EXPORTER_SERVICE_PORT", "19998"),
            ("CLUSTERMGR_EXPORTER_SERVICE_PORT_HTTP", "19998"),
            ("CLUSTERMGR_EXPORTER_PORT", "tcp://10.0.0.1:19998"),
            ("CLUSTERMGR_EXPORTER_PORT_19998_TCP_ADDR", "10.0.0.1")
        );

    [Fact]
    public void DemoRejectsClusterFlagsAndIgnoresClusterVariables()
    {
        Assert.Equal(
            ["--config.file cannot be used here: the clusters are simulated"],
            Read(["--config.file=a"], needsSource: false, []).Errors
        );
        // The demo ignores cluster settings in the environment, even invalid ones such as "maybe".
        var quiet = Read(
            ["--log.level=debug"],
            needsSource: false,
            [
                ("CLUSTERMGR_EXPORTER_CONFIG_FILE", "a"),
                ("CLUSTERMGR_EXPORTER_CLUSTERMGR_TLS_INSECURE_SKIP_VERIFY", "maybe"),
            ]
        );
        Assert.Empty(quiet.Errors);
        Assert.Null(quiet.Options!.Source);
        Assert.Equal(LogEventLevel.Debug, quiet.Options.LogLevel);
    }

    [Fact]
    public void TheHelpOfEveryAddressAndDurationHasAnExample()
    {
        var shown = new ServeFlags().All.Where(option => !option.Hidden).ToList();
        Assert.Equal(33, shown.Count);
        Assert.All(shown.Where(option => option.HelpName is "URL" or "ADDRESS" or "DURATION"), option =>
            Assert.Contains($"Example: {option.Name}=", option.Description, StringComparison.Ordinal)
        );
    }
}

/// <param name="Options">Null when there are errors.</param>
internal sealed record ReadOptions(ServeOptions? Options, List<string> Errors, List<string> Warnings);
