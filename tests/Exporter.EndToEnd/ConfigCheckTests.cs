namespace ClustermgrExporter.EndToEnd;

public sealed class ConfigCheckTests
{
    private const string Bad = """
        poll_intervall: 5s
        timeout: 3
        clusters:
        - name: prod
          members: [http://10.0.0.1]
          auth: { secret: hunter2 }

        """;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    /// <summary>Without this check, .NET would abort the process at the first TLS handshake.</summary>
    [Fact]
    public async Task ConfigCheckRejectsHttpsButAcceptsHttpWhenOpenSslIsMissing()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "hiding the library from a process needs root");

        await using var secure = ProgramUnderTest.StartWithoutOpenSsl([
            "--clustermgr.url=https://a:9998",
            "--config.check",
        ]);
        Assert.Equal(2, await secure.EndAsync(ExporterProcess.Patience, Ct));
        Assert.StartsWith(
            "--clustermgr.url \"https://a:9998\" needs OpenSSL 1.1.1 or later, which is not installed; install",
            secure.Error,
            StringComparison.Ordinal
        );
        await using var plain = ProgramUnderTest.StartWithoutOpenSsl([
            "--clustermgr.url=http://a:9998",
            "--config.check",
        ]);
        Assert.Equal(0, await plain.EndAsync(ExporterProcess.Patience, Ct));
    }

    [Fact]
    public async Task StartupReportsAllConfigurationErrorsAndExitsBeforeListening()
    {
        using var folder = new TempFolder();
        var file = folder.Write("exporter.yaml", Bad);
        // Occupy the port: an exporter that listened before it validated the file would report a port conflict.
        using var taken = new System.Net.Sockets.TcpListener(System.Net.IPAddress.Loopback, 0);
        taken.Start();

        var (exit, output, error) = await ExporterProcess.RunAsync(
            [$"--config.file={file}", $"--web.listen-address={taken.LocalEndpoint}"],
            Ct
        );

        Assert.Equal("", output);
        Assert.Equal(ErrorsOf(file) + $"{file} is not valid; nothing was started\n", error);
        Assert.Equal(1, exit);
    }

    private static string ErrorsOf(string file) =>
        $"""
            {file}:1: unknown key "poll_intervall" at the top level; did you mean "poll_interval"?
            {file}:2: timeout "3" has no unit; write 3s or 3ms
            {file}:5: clusters[0].members[0] "http://10.0.0.1" has no port; {MissingPort}
            {file}:6: clusters[0].auth.secret is refused: {SecretInFile}

            """;

    private const string MissingPort = "clustermgr listens on 9998: write http://10.0.0.1:9998";
    private const string SecretInFile =
        "a secret does not belong in this file, where many can read it; put it into a file or an environment "
        + "variable and name that by secret_file or secret_env";
}
