namespace ClustermgrExporter.Tests.Commands.Admin;

public sealed class NewMemberWarningTests : IDisposable
{
    private readonly AdminCliFixture _acted = new();

    public void Dispose() => _acted.Dispose();

    [Theory]
    [InlineData(2, 2, true)]
    [InlineData(3, 3, true)]
    [InlineData(2, 5, false)]
    public void MemberAddWarnsWhenTheIdMayHaveBeenUsedBefore(int removed, int added, bool isWarned)
    {
        Assert.Equal(AdminResult.Done, _acted.Run($"member remove --peer={removed} --yes").Exit);
        _acted.Break($"kill {removed}");

        var (exit, _, error) = _acted.Run(
            $"member add --peer={added} --host=10.0.0.4:10110 --node-host=10.0.0.4:9998 --dry-run"
        );

        Assert.Equal(
            (AdminResult.Done, isWarned),
            (exit, error.Contains("an id is never used again", StringComparison.Ordinal))
        );
    }

    [Theory]
    [InlineData(10001, 10113, true)]
    [InlineData(10113, 10001, false)]
    public void MemberAddWarnsWhenTheRaftAndHttpPortsLookSwapped(int raft, int http, bool isWarned)
    {
        var (_, _, error) = _acted.Run(
            $"member add --peer=4 --host=10.0.0.4:{raft} --node-host=10.0.0.4:{http} --dry-run"
        );

        Assert.Equal(isWarned, error.Contains("the ports look swapped", StringComparison.Ordinal));
    }
}
