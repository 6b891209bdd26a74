namespace ClustermgrExporter.Tests.Configuration;

/// <summary>The web configuration must accept and reject the same files as Prometheus' exporter-toolkit. Settings that
/// .NET cannot support are rejected rather than ignored.</summary>
public sealed class WebConfigTests : IDisposable
{
    private const string Hash = "$2y$04$QOauhQNbBCuQDKes6eFzPeMqBSjb7Mr5DUmpZ/VcEd00UAV/LDeSi";
    private const string Pair = "cert_file: server.crt, key_file: server.key";

    private readonly TempFolder _folder = new();

    public WebConfigTests()
    {
        using var authority = new Certificates();
        using var server = authority.Sign("CN=localhost", "localhost", "127.0.0.1");
        using var other = authority.Sign("CN=other");
        Certificates.Write(_folder.Path, "server", server);
        Certificates.Write(_folder.Path, "other", other);
        File.WriteAllText(Path.Combine(_folder.Path, "ca.crt"), authority.AuthorityPem);
        File.WriteAllText(Path.Combine(_folder.Path, "text.crt"), "no certificate");
    }

    [Theory]
    [InlineData("")]
    [InlineData("# nothing")]
    [InlineData("basic_auth_users: {}")]
    public void WebConfigWithoutUsersCausesAWarning(string yaml)
    {
        var file = Path.Combine(_folder.Path, "open.yaml");
        File.WriteAllText(file, yaml);

        var read = WebConfigReader.Load(file, TimeProvider.System);

        Assert.NotNull(read.Config);
        Assert.Contains("authentication is disabled", Assert.Single(read.Warnings), StringComparison.Ordinal);
    }

    /// <summary>Windows PowerShell saves redirected openssl output as UTF-16.</summary>
    [Fact]
    public void ACertificateInUtf16IsRead()
    {
        foreach (var name in (string[])["server.crt", "server.key"])
        {
            var path = Path.Combine(_folder.Path, name);
            File.WriteAllText(path, File.ReadAllText(path), Encoding.Unicode);
        }
        var file = Path.Combine(_folder.Path, "wide.yaml");
        File.WriteAllText(file, $"tls_server_config: {{ {Pair} }}");

        Assert.NotNull(WebConfigReader.Load(file, TimeProvider.System).Config?.Tls);
    }

    public static TheoryData<string> Good =>
        new(
            "tls_server_config: { PAIR }",
            "tls_server_config: { PAIR, client_auth_type: NoClientCert }",
            "tls_server_config: { PAIR, client_auth_type: RequestClientCert }",
            "tls_server_config: { PAIR, client_auth_type: RequireAnyClientCert }",
            "tls_server_config: { PAIR, client_auth_type: RequireClientCert }",
            "tls_server_config: { PAIR, client_auth_type: VerifyClientCertIfGiven, client_ca_file: ca.crt }",
            "tls_server_config: { PAIR, client_auth_type: RequireAndVerifyClientCert, client_ca_file: ca.crt }",
            "tls_server_config: { PAIR, client_auth_type: RequireAndVerifyClientCert }",
            "tls_server_config: { PAIR, client_auth_type: \"\" }",
            "tls_server_config: { PAIR, client_auth_type: RequireAnyClientCert, client_allowed_sans: [a.example, "
                + "10.0.0.1] }",
            "tls_server_config: { PAIR, min_version: TLS12 }",
            "tls_server_config: { PAIR, min_version: TLS13, max_version: TLS13 }",
            "tls_server_config: { PAIR, max_version: TLS12 }",
            "tls_server_config: { PAIR, min_version: TLS10 }",
            "tls_server_config: { PAIR, cipher_suites: [TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384] }",
            "tls_server_config: { PAIR, cipher_suites: [TLS_AES_128_GCM_SHA256] }",
            "tls_server_config: { PAIR, prefer_server_cipher_suites: true }",
            "tls_server_config: { PAIR, prefer_server_cipher_suites: false }",
            "http_server_config: { http2: false }",
            "http_server_config: { headers: { X-Frame-Options: deny, X-Content-Type-Options: nosniff } }",
            "http_server_config: { headers: { Strict-Transport-Security: max-age=31536000 } }",
            "http_server_config: { headers: { Content-Security-Policy: \"default-src 'self'\" } }",
            "http_server_config: { headers: { X-XSS-Protection: \"1; mode=block\", X-Frame-Options: sameorigin } }",
            "rate_limit: { interval: 1s, burst: 20 }",
            "rate_limit: { interval: 100ms }",
            "rate_limit: { interval: 0, burst: 5 }",
            "rate_limit: { interval: 0, burst: 0 }",
            "rate_limit: { interval: 0s }",
            "rate_limit: { interval: 1.5s }",
            "rate_limit: { interval: 1m30s }",
            "basic_auth_users: { alice: HASH, bob: HASH }",
            "basic_auth_users: { \"with space\": \"HASH\" }",
            "tls_server_config: { PAIR }\nbasic_auth_users: { alice: HASH }\nhttp_server_config: { http2: true }"
        );

    public void Dispose() => _folder.Dispose();

    [Theory]
    [MemberData(nameof(Good))]
    public void WebConfigAcceptsWhatExporterToolkitAccepts(string yaml)
    {
        var read = Read(yaml);
        Assert.Empty(read.Errors);
        Assert.NotNull(read.Config);
    }

    [Fact]
    public void WebConfigErrorsIncludeTheLineNumberAndNoSecret() =>
        MistakeTable.AssertMatches("tests/Exporter.Tests/Golden/web-config-errors.txt", yaml =>
        {
            var read = Read(yaml);
            Assert.Null(read.Config);
            return read.Errors.Select(error =>
                error.Replace($"{_folder.Path}/web.yaml:", "").Replace(_folder.Path, "FOLDER")
            );
        });

    [Theory]
    [InlineData("\n")]
    [InlineData("\r\n")]
    [InlineData("\r")]
    public void WebConfigSupportsLfCrLfAndCrLineEndings(string end)
    {
        var path = Path.Combine(_folder.Path, "web.yaml");
        File.WriteAllText(path, string.Join(end, "# passwords", "basic_auth_users:", $"  alice: {Hash}", ""));
        Assert.Equal(["alice"], WebConfigReader.Load(path, TimeProvider.System).Config!.Users.Keys);

        File.WriteAllText(path, string.Join(end, "# passwords", "", "  # none yet", ""));
        Assert.Empty(WebConfigReader.Load(path, TimeProvider.System).Config!.Users);

        File.WriteAllText(path, string.Join(end, "# passwords", "basic_auth_users:", "\talice: x", ""));
        Assert.Contains(":3: indented by a tab", Assert.Single(WebConfigReader.Load(path, TimeProvider.System).Errors));

        File.WriteAllText(path, string.Join(end, "# passwords", "basic_auth_users:", "  alice: \u0001", ""));
        Assert.Contains(":3: holds a control", Assert.Single(WebConfigReader.Load(path, TimeProvider.System).Errors));
    }

    [Fact]
    public void WebConfigDefaultsMatchExporterToolkit()
    {
        var config = Read("tls_server_config: { PAIR }").Config!;
        Assert.Equal(
            (
                System.Security.Authentication.SslProtocols.Tls12 | System.Security.Authentication.SslProtocols.Tls13,
                true
            ),
            (config.Tls!.Protocols, config.Http2)
        );
        Assert.Equal((ClientCertificates.NoClientCert, true), (config.Tls.Clients, config.Tls.CipherSuites.IsEmpty));
        Assert.Equal(3, config.Files.Length);
    }

    [Fact]
    public void MissingWebConfigErrorPointsToTheDocumentation()
    {
        var read = WebConfigReader.Load("/nowhere/web.yaml", TimeProvider.System);
        Assert.Equal(
            ["/nowhere/web.yaml: no such file; name a web configuration, docs/configuration.md shows one"],
            read.Errors
        );
    }

    private WebConfigResult Read(string yaml)
    {
        var path = Path.Combine(_folder.Path, "web.yaml");
        File.WriteAllText(
            path,
            yaml.Replace("PAIR", Pair, StringComparison.Ordinal).Replace("HASH", Hash, StringComparison.Ordinal)
        );
        return WebConfigReader.Load(path, TimeProvider.System);
    }
}
