using ClustermgrSimulator.Faults;

namespace ClustermgrExporter.Tests.Commands.Admin;

/// <summary>Tests admin commands when the cluster changes between the first safety check and the write.</summary>
public sealed class ChangedMeanwhileTests : IDisposable
{
    private const string Forced =
        "forced: 4 voters would remain, of which 3 must be healthy and 2 are: it would depend on voters that lag or do "
        + "not answer\n";

    private readonly AdminCliFixture _acted = new(
        new SimulatorOptions
        {
            Members = 5,
            FirstLeader = 1,
            FirstTerm = 7,
            WritesPerSecond = 0,
        }
    );

    private string Members =>
        string.Join(' ', _acted.Cluster.Members.Select(member => $"--clustermgr.url=http://{member.HttpHost}"));

    public void Dispose() => _acted.Dispose();

    private void LetTwoLag()
    {
        _acted.Cluster.Lag(3, 5000);
        _acted.Cluster.Lag(4, 5000);
    }

    [Theory]
    [InlineData("n", AdminResult.Refused, 0)]
    [InlineData("y", AdminResult.Done, 1)]
    public void ForcePromptsAgainWhenANewObjectionAppearsDuringConfirmation(string second, int expected, int sent)
    {
        _acted.Typed = "y";
        _acted.DuringPrompt = () =>
        {
            LetTwoLag();
            _acted.Typed = second;
        };

        var (exit, _, _) = _acted.Run($"member remove --peer=5 --force {Members}");

        Assert.Contains(
            $"send it? [y/N] y\n{Forced}the cluster has changed; send it anyway? [y/N] {second}\n",
            _acted.Screen,
            StringComparison.Ordinal
        );
        Assert.Equal((expected, sent), (exit, _acted.Cluster.WritesReceived));
    }

    [Fact]
    public void WriteWithYesIsRefusedWhenANewObjectionAppearsBeforeSending()
    {
        _acted.Network = cluster => new FirstQuorumRead(cluster, LetTwoLag);

        var (exit, _, error) = _acted.Run($"member remove --peer=5 --yes --force {Members}");

        Assert.Equal(
            (
                AdminResult.Refused,
                "warning: 4 voters remain: an even number; replace the member soon\n"
                    + Forced
                    + "not sent: the cluster has just changed; check before sending it again: "
                    + $"clustermgr-exporter member list {Members}\n"
            ),
            (exit, error)
        );
        Assert.Equal(0, _acted.Cluster.WritesReceived);
    }

    /// <summary>Another operator removes a different member while the confirmation prompt is open.</summary>
    [Fact]
    public void MemberRemovePromptsAgainWhenTheVoterCountChanges()
    {
        _acted.Typed = "y";
        _acted.DuringPrompt = () =>
        {
            _acted.Cluster.RemoveMember(4);
            _acted.Typed = "n";
        };

        Assert.Equal(AdminResult.Refused, _acted.Run($"member remove --peer=5 {Members}").Exit);

        Assert.Contains("4 voters, quorum 3\nthe cluster has changed; ", _acted.Screen, StringComparison.Ordinal);
        Assert.Equal(0, _acted.Cluster.WritesReceived);
    }

    [Fact]
    public void TaskDisableSendsNothingWhenTheSwitchIsSetDuringConfirmation()
    {
        _acted.Typed = "y";
        _acted.DuringPrompt = () => _acted.Break("switch balance false");

        var (exit, output, _) = _acted.Run($"task disable balance {Members}");

        Assert.Equal(AdminResult.Done, exit);
        Assert.EndsWith("nothing to send: balance is \"false\" (disabled) already\n", output, StringComparison.Ordinal);
        Assert.Equal(0, _acted.Cluster.WritesReceived);
    }

    [Fact]
    public void LeaderTransferDoesNotPromptAgainWhenAKnownLagGrows()
    {
        _acted.Cluster.Lag(2, 2000);
        _acted.Typed = "y";
        _acted.DuringPrompt = () => _acted.Cluster.Lag(2, 3000);

        _acted.Run($"leader transfer --peer=2 --force {Members}");

        Assert.DoesNotContain("the cluster has changed", _acted.Screen, StringComparison.Ordinal);
        Assert.Equal(1, _acted.Cluster.WritesReceived);
    }

    [Fact]
    public void ForcePrintsEveryObjectionThatItOverrides()
    {
        _acted.Cluster.Lag(2, 2000);
        _acted.Cluster.SetFaults(2, new MemberFaults { RefuseTokens = true });

        var (_, _, error) = _acted.Run($"leader transfer --peer=2 --force --dry-run {Members}");

        Assert.Contains("is not among the responding members", error, StringComparison.Ordinal);
        Assert.Contains("lags 2000 entries behind", error, StringComparison.Ordinal);
    }

    /// <summary>Runs a callback after the first /config/get request, which commands use to verify the quorum.</summary>
    private sealed class FirstQuorumRead(HttpMessageHandler cluster, Action then) : DelegatingHandler(cluster)
    {
        private bool _done;

        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken ct)
        {
            var response = await base.SendAsync(request, ct);
            if (!_done && request.RequestUri!.AbsolutePath == "/config/get")
            {
                _done = true;
                then();
            }
            return response;
        }
    }
}
