using ClustermgrSimulator.Faults;

namespace ClustermgrExporter.Tests.Commands.Admin;

public sealed class TaskCommandTests : IDisposable
{
    private const string Members =
        "--clustermgr.url=http://10.0.0.1:9998 --clustermgr.url=http://10.0.0.2:9998 "
        + "--clustermgr.url=http://10.0.0.3:9998";

    private readonly AdminCliFixture _acted = new();

    public void Dispose() => _acted.Dispose();

    [Fact]
    public void TaskListShowsTheValueAndStateOfEachSwitch()
    {
        _acted.Break(
            "switch disk_repair Enable; switch balance Disable; switch data_inspect -; switch vol_inspect true"
        );
        Assert.Equal(
            (
                AdminResult.Done,
                """
                prod-z0: node 1 (10.0.0.1:9998) leads in term 7; 3 voters, quorum 2
                  SWITCH                   STATE        VALUE      EXPECTED  NOTE
                  disk_repair              ineffective  "Enable"   -         off: only "true" enables
                  balance                  disabled     "Disable"  -
                  disk_drop                enabled      "true"     -
                  blob_delete              enabled      "true"     -
                  shard_repair             enabled      "true"     -
                  volume_inspect           enabled      "true"     -
                  data_inspect             unset        -          -         read from v3.4.0 on
                  shard_disk_repair        enabled      "true"     -
                  shard_node_blob_delete   enabled      "true"     -
                  shard_node_slice_repair  unset        -          -         read by master only
                  vol_inspect              ineffective  "true"     -         nothing reads it: volume_inspect is meant

                """,
                ""
            ),
            _acted.Run("task list")
        );
    }

    [Fact]
    public void TaskDisableWithJsonOutputPrintsThePlanToStderr()
    {
        var (exit, output, error) = _acted.Run("task disable balance --yes -o json");
        Assert.Equal(AdminResult.Done, exit);
        using var document = JsonDocument.Parse(output);
        var root = document.RootElement;
        Assert.Equal(
            (2, "task disable", "prod-z0", "done", 0),
            (
                root.GetProperty("version").GetInt32(),
                root.GetProperty("verb").GetString(),
                root.GetProperty("cluster").GetString(),
                root.GetProperty("outcome").GetString(),
                root.GetProperty("exitCode").GetInt32()
            )
        );
        var said = root.GetProperty("said").EnumerateArray().Select(line => line.GetString()!).ToList();
        Assert.Contains("to be sent, once:", said);
        Assert.StartsWith("done: balance is \"false\"", said[^1], StringComparison.Ordinal);
        Assert.Empty(root.GetProperty("errors").EnumerateArray());
        Assert.Contains("to be sent, once:", error, StringComparison.Ordinal);
        Assert.Equal(1, _acted.Cluster.WritesReceived);
    }

    [Fact]
    public void DisablingDiskRepairWarnsWhenDisksAreWaitingForRepair()
    {
        _acted.Break("disk 2 broken");
        _acted.Pass(310); // clustermgr counts disks every five minutes

        Assert.Contains(
            "1 disk is broken or repairing, and will not be repaired meanwhile",
            _acted.Run("task disable disk_repair --dry-run").Error,
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("disk", _acted.Run("task disable balance --dry-run").Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(
        "task disable balance -o json",
        AdminResult.Undetermined,
        "cannotTell",
        "--output=json disables the confirmation prompt; give --yes or --dry-run with it"
    )]
    [InlineData("task disable balance --dry-run -o json", AdminResult.Done, "planned", null)]
    [InlineData("task enable balance --dry-run -o json", AdminResult.Done, "unchanged", null)]
    [InlineData("task enable balance --yes -o json", AdminResult.Done, "unchanged", null)]
    [InlineData("task disable blance --yes -o json", AdminResult.Refused, "refused", "refused: ")]
    public void JsonOutputReportsTheOutcomeWhenNothingIsSent(string line, int code, string outcome, string? why)
    {
        _acted.Typed = "y"; // ignored: JSON output never prompts
        var (exit, output, _) = _acted.Run(line);
        using var document = JsonDocument.Parse(output);
        Assert.Equal((code, outcome), (exit, document.RootElement.GetProperty("outcome").GetString()));
        var errors = document.RootElement.GetProperty("errors").EnumerateArray().Select(error => error.GetString()!);
        Assert.True(why is null || errors.Any(error => error.StartsWith(why, StringComparison.Ordinal)), output);
        Assert.Equal(0, _acted.Cluster.WritesReceived);
    }

    [Fact]
    public void TaskListPrintsJson()
    {
        _acted.Break(
            "switch balance -; switch disk_drop -; switch blob_delete -; switch shard_repair -; switch "
                + "volume_inspect -; switch data_inspect -; switch shard_disk_repair -"
        );
        _acted.Break("switch disk_repair Enable");
        Assert.Equal(
            (
                AdminResult.Done,
                """
                {
                  "version": 2,
                  "cluster": "prod-z0",
                  "tasks": [
                    {
                      "key": "disk_repair",
                      "state": "ineffective",
                      "value": "Enable",
                      "wanted": null
                    },
                    {
                      "key": "balance",
                      "state": "unset",
                      "value": null,
                      "wanted": null
                    },
                """,
                ""
            ),
            _acted.Run("task list -o json") is var (exit, output, error)
                ? (exit, string.Join('\n', output.Split('\n')[..16]), error)
                : default
        );
    }

    [Fact]
    public void TaskListShowsSwitchesAsUnknownWithoutAQuorum()
    {
        _acted.Break("kill 2; kill 3");
        var (exit, output, error) = _acted.Run("task list");
        Assert.Equal(
            (AdminResult.Undetermined, "unknown switches could not be read: each read needs a quorum\n"),
            (exit, error)
        );
        Assert.Contains("disk_repair              unknown  -", output, StringComparison.Ordinal);
    }

    [Fact]
    public void TaskEnableSetsTheSwitchAndConfirmsTheNewValue()
    {
        _acted.Break("switch disk_repair Enable");
        Assert.Equal(
            (
                AdminResult.Done,
                """
                prod-z0: node 1 (10.0.0.1:9998) leads in term 7; 3 voters, quorum 2
                disk_repair is "Enable" (ineffective)
                addresses from --clustermgr.url
                to be sent, once:
                  POST http://10.0.0.1:9998/config/set
                  {"key":"disk_repair","value":"true"}
                sent: 200
                done: disk_repair is "true" (enabled), was "Enable" (ineffective)

                """,
                ""
            ),
            _acted.Run("task enable disk_repair --yes")
        );
        Assert.Equal("true", _acted.Stored("disk_repair"));
        Assert.Equal(1, _acted.Cluster.WritesReceived);
    }

    [Theory]
    [InlineData("enable", "false", "true")]
    [InlineData("enable", "True", "true")]
    [InlineData("enable", "-", "true")]
    [InlineData("disable", "true", "false")]
    [InlineData("disable", "Disable", "false")]
    public void TaskCommandsWriteOnlyTrueOrFalse(string verb, string before, string after)
    {
        _acted.Break($"switch balance {before}");
        Assert.Equal(AdminResult.Done, _acted.Run($"task {verb} balance --yes").Exit);
        Assert.Equal(after, _acted.Stored("balance"));
    }

    [Fact]
    public void TaskEnableSendsNothingForAnEnabledSwitchUnlessForced()
    {
        var (exit, output, error) = _acted.Run("task enable disk_repair");
        Assert.Equal((AdminResult.Done, ""), (exit, error));
        Assert.EndsWith(
            "nothing to send: disk_repair is \"true\" (enabled) already\n",
            output,
            StringComparison.Ordinal
        );
        Assert.Equal(0, _acted.Cluster.WritesReceived);

        Assert.Equal(AdminResult.Done, _acted.Run("task enable disk_repair --yes --force").Exit);
        Assert.Equal(1, _acted.Cluster.WritesReceived);
    }

    [Theory]
    [InlineData(
        "enable vol_inspect --yes --force",
        "refused: no version of CubeFS reads vol_inspect, whatever its documentation says; volume_inspect is meant\n"
    )]
    [InlineData(
        "enable disk_repare --yes",
        "refused: \"disk_repare\" is not a switch that any version reads; did you mean \"disk_repair\"; --force "
            + "sends it\n"
    )]
    [InlineData(
        "disable frobnicate --yes",
        "refused: \"frobnicate\" is not a switch that any version reads; known: disk_repair, balance, disk_drop, "
            + "blob_delete, shard_repair, volume_inspect, data_inspect, shard_disk_repair, shard_node_blob_delete, "
            + "shard_node_slice_repair; --force sends it\n"
    )]
    public void TaskCommandsRefuseASwitchThatCubeFsDoesNotRead(string call, string why)
    {
        Assert.Equal((AdminResult.Refused, "", why), _acted.Run($"task {call}"));
        Assert.Equal(0, _acted.Cluster.WritesReceived);
    }

    [Fact]
    public void UnknownSwitchIsWrittenWhenForced()
    {
        var (exit, output, error) = _acted.Run("task enable key_of_tomorrow --yes --force");
        Assert.Equal((AdminResult.Done, "true"), (exit, _acted.Stored("key_of_tomorrow")));
        Assert.StartsWith(
            "forced: \"key_of_tomorrow\" is not a switch that any version reads; known: ",
            error,
            StringComparison.Ordinal
        );
        Assert.EndsWith("done: key_of_tomorrow is \"true\", was unset\n", output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(
        "enable data_inspect",
        "warning: data_inspect is read from v3.4.0 on; other versions store it and do not read it\n"
    )]
    [InlineData("enable blob_delete", "warning: blob_delete deletes data for good\n")]
    public void TaskEnableWarnsAboutDestructiveOrVersionDependentSwitches(string call, string warning)
    {
        _acted.Break("switch data_inspect false; switch blob_delete false");
        var (exit, _, error) = _acted.Run($"task {call} --dry-run");
        Assert.Equal((AdminResult.Done, warning), (exit, error));
    }

    [Theory]
    [InlineData(null, "not sent: no terminal to confirm on; --yes sends it\n")]
    [InlineData("", "not sent\n")]
    [InlineData("n", "not sent\n")]
    [InlineData("yess", "not sent\n")]
    public void WriteIsNotSentWithoutConfirmation(string? typed, string why)
    {
        _acted.Typed = typed;
        var (exit, output, error) = _acted.Run("task disable balance");
        Assert.Equal((AdminResult.Refused, why), (exit, error));
        Assert.EndsWith("{\"key\":\"balance\",\"value\":\"false\"}\n", output, StringComparison.Ordinal);
        Assert.Equal(0, _acted.Cluster.WritesReceived);
    }

    [Theory]
    [InlineData("y")]
    [InlineData(" YES ")]
    public void WriteIsSentWhenTheUserTypesYes(string typed)
    {
        _acted.Typed = typed;
        Assert.Equal(AdminResult.Done, _acted.Run("task disable balance").Exit);
        Assert.Equal("false", _acted.Stored("balance"));
    }

    [Fact]
    public void WriteIsRefusedWhenTheQuorumIsLostDuringConfirmation()
    {
        _acted.Typed = "y";
        _acted.DuringPrompt = () => _acted.Break("kill 2; kill 3");
        var (exit, _, error) = _acted.Run("task disable balance");
        Assert.Equal(AdminResult.Refused, exit);
        Assert.StartsWith("refused: without a quorum nothing can be stored", error, StringComparison.Ordinal);
        Assert.Equal(0, _acted.Cluster.WritesReceived);
    }

    [Fact]
    public void ADryRunStopsBeforeSending()
    {
        var (exit, output, error) = _acted.Run("task disable balance --dry-run --yes");
        Assert.Equal((AdminResult.Done, ""), (exit, error));
        Assert.EndsWith(
            """
              {"key":"balance","value":"false"}
            not sent: --dry-run

            """,
            output,
            StringComparison.Ordinal
        );
        Assert.Equal(0, _acted.Cluster.WritesReceived);
    }

    [Fact]
    public void RefusalMentionsError908WhenTheQuorumReadFails()
    {
        _acted.Break("kill 2; kill 3");
        Assert.Contains(
            "(908: a linearizable read reached no quorum); restore the failed members first\n",
            _acted.Run($"task disable balance --yes {Members} --clustermgr.timeout=12s").Error,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void TaskDisableFailsWhenNoMemberResponds()
    {
        _acted.Break("kill 1; kill 2; kill 3");
        Assert.Equal(
            (
                AdminResult.Undetermined,
                "",
                "prod-z0: no member answers: 10.0.0.1:9998 connection refused; "
                    + "10.0.0.2:9998 connection refused; 10.0.0.3:9998 connection refused\n"
            ),
            _acted.Run("task disable balance --yes")
        );
    }

    [Fact]
    public void OutcomeIsUnknownWhenTheQuorumIsLostJustBeforeSending()
    {
        _acted.BeforeSending = () => _acted.Break("kill 2; kill 3");
        var (exit, _, error) = _acted.Run("task disable balance --yes --wait=1s");
        Assert.Equal(AdminResult.Unseen, exit);
        Assert.StartsWith(
            "unknown whether it took effect: HTTP 906: raft propose error; it reached no majority in time, and may "
                + "take effect later\nnot seen within 1s: no member has answered\n",
            error,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void WriteIsReportedAsNotSentWhenTheLeaderDiesJustBeforeSending()
    {
        _acted.BeforeSending = () => _acted.Break("kill 1");
        var (exit, _, error) = _acted.Run("task disable balance --yes");
        Assert.Equal((AdminResult.Refused, "not sent, and nothing has changed: connection refused\n"), (exit, error));
    }

    [Fact]
    public void WriteGoesToTheLeaderWhenOnlyAFollowerUrlIsGiven()
    {
        var (exit, output, _) = _acted.Run("task disable balance --yes --clustermgr.url=http://10.0.0.2:9998");
        Assert.Equal(AdminResult.Done, exit);
        Assert.Contains("  POST http://10.0.0.1:9998/config/set\n", output, StringComparison.Ordinal);
    }

    [Fact]
    public void WriteGoesThroughAFollowerWhenTheLeaderRejectsRequests()
    {
        _acted.Cluster.SetFaults(1, new MemberFaults { RefuseTokens = true });
        var (exit, output, _) = _acted.Run("task disable balance --yes");
        Assert.Equal((AdminResult.Done, "false"), (exit, _acted.Stored("balance")));
        Assert.Contains("  POST http://10.0.0.2:9998/config/set\n", output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("CLUSTERMGR_EXPORTER_YES", "--yes", "not sent: no terminal to confirm on; --yes sends it\n")]
    [InlineData("CLUSTERMGR_EXPORTER_FORCE", "--force", "not sent: no terminal to confirm on; --yes sends it\n")]
    public void YesAndForceFromTheEnvironmentAreIgnored(string variable, string flag, string why)
    {
        _acted.Set(variable, "true");
        var (exit, _, error) = _acted.Run("task disable balance");
        Assert.Equal(
            (
                AdminResult.Refused,
                $"warning: {variable} is ignored: {flag} is accepted only on the command line\n{why}"
            ),
            (exit, error)
        );
    }

    [Fact]
    public void DryRunFromTheEnvironmentPreventsTheWrite()
    {
        _acted.Set("CLUSTERMGR_EXPORTER_DRY_RUN", "true");
        var (exit, _, error) = _acted.Run("task disable balance --yes");
        Assert.Equal(
            (AdminResult.Done, "warning: CLUSTERMGR_EXPORTER_DRY_RUN is true: nothing is sent\n"),
            (exit, error)
        );
        Assert.Equal(0, _acted.Cluster.WritesReceived);
    }

    [Fact]
    public void TaskDisableWarnsWhenTheConfigurationExpectsTheSwitchEnabled()
    {
        using var folder = new ConfigFolder();
        folder.Write(
            "exporter.yaml",
            "clusters:\n- name: prod\n  members: [http://10.0.0.1:9998, http://10.0.0.2:9998]\n  tasks: { balance: enabled }\n"
        );
        var (_, _, error) = _acted.Run($"task disable balance --yes --config.file={folder.PathOf("exporter.yaml")}");
        Assert.Equal(
            "warning: the configuration expects it to be enabled: change it there too, or the ticket "
                + "TaskSwitchUnexpected follows\n",
            error
        );
    }

    [Theory]
    [InlineData("task disable balance --wait=5", "--wait \"5\" has no unit; write 5s or 5ms\n")]
    [InlineData("task list -o yaml", "--output is \"yaml\"; write table or json\n")]
    [InlineData(
        "task list --clustermgr.url=http://10.0.0.1:9998 --cluster=prod",
        "--cluster \"prod\" is not a configured cluster; known: clustermgr\n"
    )]
    public void InvalidFlagValueFailsWithAnExplanation(string call, string why) =>
        Assert.Equal((AdminResult.Undetermined, "", why), _acted.Run(call));

    /// <summary>Each member reads the leader's address from its own configuration file, so the spellings can
    /// differ.</summary>
    [Theory]
    [InlineData("localhost:9998")]
    [InlineData("CM-1:9998")]
    public void WriteSucceedsWhenAFollowerSpellsTheLeaderAddressDifferently(string named)
    {
        _acted.Network = cluster => new RenamingHandler(cluster, named);

        var (exit, _, error) = _acted.Run("task disable balance --yes");

        Assert.Equal((AdminResult.Done, ""), (exit, error));
    }

    private sealed class RenamingHandler(HttpMessageHandler cluster, string named) : DelegatingHandler(cluster)
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken ct)
        {
            var response = await base.SendAsync(request, ct);
            if (request.RequestUri!.Host == "10.0.0.2")
            {
                var body = await response.Content.ReadAsStringAsync(ct);
                response.Content = new StringContent(body.Replace("10.0.0.1:9998", named, StringComparison.Ordinal));
            }
            return response;
        }
    }
}
