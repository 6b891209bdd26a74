namespace ClustermgrExporter.Tests.Commands.Serve;

public sealed class ConfigCheckTests(ConfigFolder folder) : IClassFixture<ConfigFolder>
{
    private (int ExitCode, string Output, string Error) Run(string yaml)
    {
        folder.Write("exporter.yaml", yaml);
        return Check($"--config.file={folder.PathOf("exporter.yaml")}");
    }

    private (int ExitCode, string Output, string Error) Check(params string[] flags)
    {
        var (output, error) = (new StringWriter(), new StringWriter());
        var session = new AdminSession(output, error, null, ConfigFolder.Environment)
        {
            CreateReadTransport = _ => throw new InvalidOperationException("no cluster is asked"),
            CreateWriteTransport = _ => throw new InvalidOperationException("no cluster is asked"),
        };
        var exitCode = ConfigCheck.Run(ServeFlagsTests.Read(flags).Options!, session);
        return (exitCode, Short(output), Short(error));
    }

    private string Short(StringWriter text) =>
        text.ToString().ReplaceLineEndings("\n").Replace(folder.Root + "/", "", StringComparison.Ordinal);

    [Fact]
    public void ConfigCheckSummarizesAValidFile() =>
        Assert.Equal(
            (
                0,
                """
                exporter.yaml is valid: 2 clusters, 4 members, 1 warning
                  polls every 2s, timeout 3s; task switches every 30s, disks every 1m30s, services every 1m, the scheduler every 30s, blobnodes every 10s
                  pages if 5% of requests fail, or 10% of an IDC's disks expire; resolves after 1m
                  needs up to 94 file descriptors (LimitNOFILE in a systemd unit, --ulimit nofile of a container)
                  prod-z0: 10.0.0.1:9998, 10.0.0.2:9998, cm-3; with a secret; balance disabled; disk_repair enabled
                  prod-z1: h:443; TLS unverified

                """,
                """
                warning: exporter.yaml:1: timeout 3s is longer than poll_interval 2s: a member that does not answer in time skips polls; set timeout to 2s or less

                """
            ),
            Run(
                """
                poll_interval: 2s
                disk_interval: 90s
                clusters:
                - name: prod-z0
                  members: [http://10.0.0.1:9998, http://10.0.0.2:9998, { name: cm-3, url: http://10.0.0.3:9998 }]
                  auth: { secret_env: CM_SECRET }
                  tasks: { disk_repair: enabled, balance: disabled }
                - name: prod-z1
                  members: [https://h:443]
                  tls: { insecure_skip_verify: true }
                """
            )
        );

    [Fact]
    public void ConfigCheckPrintsAllErrorsAndExitsWithOne() =>
        Assert.Equal(
            (
                1,
                "",
                """
                exporter.yaml:1: poll_interval "2" has no unit; write 2s or 2ms
                exporter.yaml:4: unknown key "memebers" under clusters[0]; did you mean "members"?
                warning: exporter.yaml:4: clusters[0].tls has no effect: no member's URL begins with https://
                exporter.yaml is not valid: 2 errors

                """
            ),
            Run(
                """
                poll_interval: 2
                timeout: 10s
                clusters:
                - { name: a, members: [http://h:9998], memebers: [], tls: { server_name: h } }
                """
            )
        );

    [Fact]
    public void ConfigCheckValidatesAClusterGivenByFlags()
    {
        var (exit, output, error) = Check("--clustermgr.url=http://127.0.0.1:9998", "--clustermgr.cluster=z0");
        Assert.Equal((0, ""), (exit, error));
        Assert.Equal(
            """
            the command line is valid: 1 cluster, 1 member
              polls every 5s, timeout 3s; task switches every 30s, disks every 1m, services every 1m, the scheduler every 30s, blobnodes every 10s
              pages if 5% of requests fail, or 10% of an IDC's disks expire; resolves after 1m
              needs up to 84 file descriptors (LimitNOFILE in a systemd unit, --ulimit nofile of a container)
              z0: node-7:9998; sidecar

            """,
            output
        );
    }

    [Theory]
    [InlineData("""last_over_time(clustermgr_page{page="quorum_down"}[70s])""", "ClustermgrQuorumDown")]
    [InlineData("increase(clustermgr_lost_blob_errors_total[15m])", "ClustermgrBlobsLost")]
    public void ConfigCheckFailsWhenAShippedAlertCannotBeEvaluated(string part, string alert)
    {
        folder.Write("newer.yaml", BuiltInRules.Read().Replace(part, $"future({part})", StringComparison.Ordinal));

        var (exitCode, _, error) = Run("rules_file: newer.yaml\nclusters: [{ name: a, members: ['http://a:1'] }]");

        Assert.Equal(ExitCodes.Failed, exitCode);
        Assert.Contains($"{alert} cannot be evaluated", error, StringComparison.Ordinal);
    }
}
