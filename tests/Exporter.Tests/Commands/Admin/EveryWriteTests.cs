using ClustermgrSimulator.Faults;

namespace ClustermgrExporter.Tests.Commands.Admin;

/// <summary>Tests behavior that all commands which write to the cluster have in common.</summary>
public sealed class EveryWriteTests : IDisposable
{
    private const string Members =
        "--clustermgr.url=http://10.0.0.1:9998 --clustermgr.url=http://10.0.0.2:9998 "
        + "--clustermgr.url=http://10.0.0.3:9998 --clustermgr.cluster=prod-z0";

    private readonly AdminCliFixture _acted = new();

    public void Dispose() => _acted.Dispose();

    /// <summary>Each row has a command, the state reported if its write has no effect, and the suggested command for
    /// checking that state.</summary>
    public static TheoryData<string, string, string> Commands =>
        new()
        {
            { "task disable disk_repair", "disk_repair is \"true\" (enabled)", "task list" },
            {
                "member add --peer=4 --host=10.0.0.4:10110 --node-host=10.0.0.4:9998",
                "the leader does not list node 4",
                "member list"
            },
            { "disk readonly on 5", "disk 5 is not readonly", "disk list --host=10.1.0.2:8889" },
            { "member remove --peer=3", "the leader still lists node 3 (10.0.0.3:9998)", "member list" },
            {
                "leader transfer --peer=2",
                "node 1 (10.0.0.1:9998) leads in term 7; 3 voters, quorum 2; no transfer is under way",
                "leader show"
            },
        };

    public static IEnumerable<string> Lines => Commands.Select(row => row.Data.Item1);

    [Theory]
    [MemberData(nameof(Commands))]
    public void WriteIsRefusedWithoutAQuorumEvenWithForce(string verb, string _, string _1)
    {
        foreach (var broken in (string[])["kill 2; kill 3", "start 2; start 3; hang 2; hang 3", "isolate 2; isolate 3"])
        {
            _acted.Break(broken);
            var (exit, output, error) = _acted.Run($"{verb} --yes --force {Members}");
            Assert.Equal((AdminResult.Refused, ""), (exit, output));
            Assert.StartsWith("refused: without a quorum nothing can be stored", error, StringComparison.Ordinal);
        }
        Assert.Equal(0, _acted.Cluster.WritesReceived);
    }

    [Theory]
    [MemberData(nameof(Commands))]
    public void WriteIsReportedAsUnconfirmedWhenHttp200HasNoEffect(string verb, string seen, string look)
    {
        _acted.Cluster.SetFaults(1, new MemberFaults { Writes = WriteFault.Ignore });
        var (exit, output, error) = _acted.Run($"{verb} --yes --wait=2s {Members}");
        Assert.Equal(AdminResult.Unseen, exit);
        Assert.EndsWith("sent: 200\n", output, StringComparison.Ordinal);
        Assert.EndsWith(
            $"not seen within 2s: {seen}\nlook again: clustermgr-exporter {look} {Members}\n",
            error,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [MemberData(nameof(Commands))]
    public void WriteIsVerifiedAndNotRetriedAfterAConnectionReset(string verb, string seen, string look)
    {
        _acted.Cluster.SetFaults(1, new MemberFaults { Writes = WriteFault.CutBefore });
        var (exit, _, error) = _acted.Run($"{verb} --yes --wait=2s {Members}");
        Assert.Equal((AdminResult.Unseen, 1), (exit, _acted.Cluster.WritesReceived));
        Assert.EndsWith(
            $"unknown whether it took effect: connection reset before an answer\nnot seen within 2s: {seen}\n"
                + $"check before sending it again: clustermgr-exporter {look} {Members}\n",
            error,
            StringComparison.Ordinal
        );

        _acted.Cluster.SetFaults(1, new MemberFaults { Writes = WriteFault.CutAfter });
        Assert.Equal(AdminResult.Done, _acted.Run($"{verb} --yes --wait=15s {Members}").Exit);
        Assert.Equal(2, _acted.Cluster.WritesReceived);
    }
}
