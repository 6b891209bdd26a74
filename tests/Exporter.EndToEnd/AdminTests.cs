using ClustermgrSimulator.Faults;
using WireMock.RequestBuilders;
using WireMock.ResponseBuilders;
using WireMock.Server;

namespace ClustermgrExporter.EndToEnd;

/// <summary>Runs the commands that change a cluster, as a script would, against a simulator on real sockets.</summary>
public sealed class AdminTests
{
    private const string Secret = "s3cr3t-of-the-cluster";

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("task disable balance", "done: balance is \"false\" (disabled), was \"true\" (enabled)\n")]
    [InlineData("leader transfer --peer=2", "done: node 2 (MEMBER2) leads in term 8; 3 voters, quorum 2\n")]
    [InlineData(
        "member remove --peer=3",
        "done: the leader no longer lists node 3 (MEMBER3); now node 1 (MEMBER1) leads in term 7; 2 voters, quorum 2\n"
    )]
    public async Task AdminCommandSendsOneWriteAndConfirmsItsEffect(string call, string done)
    {
        await using var cluster = Started();

        var (exit, output, error) = await ExporterProcess.RunAsync([.. call.Split(' '), "--yes", .. cluster.Flags], Ct);

        Assert.True(exit == 0, $"{exit}: {output}{error}");
        Assert.Contains("\nsent: 200\n", output, StringComparison.Ordinal);
        Assert.Contains(
            Regex.Replace(done, @"MEMBER(\d)", number => cluster.Label(ulong.Parse(number.Groups[1].ValueSpan))),
            output,
            StringComparison.Ordinal
        );
        Assert.Equal(1, cluster.Simulated.WritesReceived);
    }

    /// <summary>The new member is already running, so the command can tell its HTTP address from its raft
    /// address.</summary>
    [Fact]
    public async Task MemberAddSucceedsUnlessRaftAndHttpAddressesAreSwapped()
    {
        await using var cluster = Started();
        using var raft = WireMockServer.Start(); // answers 404 to everything
        using var http = WireMockServer.Start();
        http.Given(Request.Create().UsingGet().WithPath("/stat")).RespondWith(Response.Create().WithStatusCode(403));

        // WireMock's first response can take longer than the command waits.
        using var client = new HttpClient();
        (await client.GetAsync($"{http.Url}/stat", Ct)).Dispose();

        var swapped = await AddAsync(http, raft);
        var right = await AddAsync(raft, http, "--force"); // --force allows a loopback address

        Assert.Equal(1, swapped.Exit);
        Assert.Contains($"127.0.0.1:{http.Port} answers /stat", swapped.Error, StringComparison.Ordinal);
        Assert.True(right.Exit == 0, right.Error);
        Assert.DoesNotContain("/stat", right.Error, StringComparison.Ordinal);
        Assert.Contains(
            $"done: the leader lists node 4 (127.0.0.1:{raft.Port}) as a learner; ",
            right.Output,
            StringComparison.Ordinal
        );
        Assert.Equal(1, cluster.Simulated.WritesReceived);

        Task<(int Exit, string Output, string Error)> AddAsync(
            WireMockServer host,
            WireMockServer node,
            params string[] more
        ) =>
            ExporterProcess.RunAsync(
                [
                    .. "member add --peer=4 --learner --yes".Split(' '),
                    $"--host=127.0.0.1:{host.Port}",
                    $"--node-host=127.0.0.1:{node.Port}",
                    .. more,
                    .. cluster.Flags,
                ],
                Ct
            );
    }

    [Theory]
    [InlineData(Secret, 0)]
    [InlineData("s3cr3t-of-another-one", 2)]
    public async Task AdminCommandsAuthenticateWithTheSecretAndNeverPrintIt(string secret, int expected)
    {
        await using var cluster = Started(Secret);
        using var folder = new TempFolder();
        var file = folder.Write("secret", secret + "\n");
        var seen = "";
        foreach (
            var call in (string[])
                ["task disable balance --yes", "member list -o json", "leader transfer --peer=2 --yes --wait=1s"]
        )
        {
            await using var child = ProgramUnderTest.Start([
                .. call.Split(' '),
                .. cluster.Flags,
                $"--clustermgr.auth.secret-file={file}",
            ]);
            Assert.Equal(expected, await child.EndAsync(ExporterProcess.Patience, Ct));
            seen += child.Output + child.Error;
        }

        Assert.DoesNotContain("s3cr3t", seen, StringComparison.OrdinalIgnoreCase);
        Assert.Contains(
            expected == 0 ? "done: node 2" : "HTTP 403: the member rejects the token",
            seen,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("y\n", 0, "sent: 200")]
    [InlineData("n\n", 1, "not sent")]
    [InlineData("n\u007fy\n", 0, "\b \b")] // Backspace erases on the screen too
    [InlineData("\u0003", 1, "stopped; nothing was sent")] // Ctrl-C
    public async Task AdminCommandAsksForConfirmationOnATerminal(string typed, int expected, string said)
    {
        ExternalTool.Require("script");
        await using var cluster = Started();
        await using var terminal = ProgramUnderTest.StartOnTerminal(
            200,
            ["task", "disable", "balance", .. cluster.Flags]
        );
        await Eventually.HoldsAsync(
            ExporterProcess.Patience,
            "it is about to ask",
            _ =>
                Task.FromResult(
                    terminal.Output.Contains("{\"key\":\"balance\",\"value\":\"false\"}", StringComparison.Ordinal)
                ),
            () => terminal,
            Ct
        );

        await terminal.PressAsync(typed, Ct);

        Assert.Equal(expected, await terminal.EndAsync(ExporterProcess.Patience, Ct));
        Assert.Contains("send it? [y/N] ", terminal.Output, StringComparison.Ordinal);
        Assert.Contains(said, terminal.Output, StringComparison.Ordinal);
        Assert.Equal(expected == 0 ? 1 : 0, cluster.Simulated.WritesReceived);
    }

    [Fact]
    public async Task AdminCommandExitsWith3WhenInterruptedAfterSendingTheWrite()
    {
        await using var cluster = Started();
        cluster.Simulated.SetFaults(1, new MemberFaults { Writes = WriteFault.Ignore });
        await using var child = ProgramUnderTest.Start([
            "task",
            "disable",
            "balance",
            "--yes",
            "--wait=1h",
            .. cluster.Flags,
        ]);
        await Eventually.HoldsAsync(
            ExporterProcess.Patience,
            "it says that it was sent",
            _ => Task.FromResult(child.Output.Contains("sent: 200", StringComparison.Ordinal)),
            () => child,
            Ct
        );

        child.Signal(PosixSignal.SIGINT);

        Assert.Equal(3, await child.EndAsync(ExporterProcess.Patience, Ct));
        Assert.Matches("^not seen before it was stopped: .*\nlook again: clustermgr-exporter task list ", child.Error);
    }

    private static LocalCluster Started(string? secret = null) =>
        LocalCluster.Start(
            new SimulatorOptions
            {
                FirstLeader = 1,
                FirstTerm = 7,
                WritesPerSecond = 0,
                Secret = secret,
            }
        );
}
