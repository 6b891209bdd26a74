namespace ClustermgrExporter.Tests.Commands.Status;

/// <summary>A one-off check must not report states that a healthy, busy cluster shows for a moment.</summary>
public sealed class TransientStateTests
{
    [Theory]
    [InlineData("raft_status", "applied", 48209, "MemberFault")]
    [InlineData("raft_status", "transferee", 1, "TransferStuck")]
    [InlineData("volume_stat", "total_volume", 99, "MemberDiffers")]
    public void StatusReportsAnAbnormalStateOnlyWhenItPersists(string part, string field, int value, string alert)
    {
        Assert.Empty(Check(answers: 1));
        Assert.Equal([alert], Check(answers: int.MaxValue));

        IEnumerable<string> Check(int answers)
        {
            var cli = new StatusCliFixture();
            using var cluster = cli.Simulated();
            List<AnswerEdit> edits = [new("10.0.0.2:9998", "/stat", Change, null)];
            return cli.Judge(
                    _ => new EditedMembers(new SimulatorHandler([cluster], cli.Clock), edits),
                    StatusCliFixture.Config(cluster)
                )[0]
                .Status.Alerts.Select(finding => finding.Name);

            void Change(JsonNode stat)
            {
                if (answers-- > 0)
                {
                    stat[part]![field] = value;
                }
            }
        }
    }
}
