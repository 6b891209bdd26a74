namespace Clustermgr.Tests.Analysis;

/// <summary>The start time of a condition is tracked even though conditions are not evaluated after every
/// response.</summary>
public sealed class ClusterTrackerTests
{
    private static readonly Condition Down = new(ConditionKind.MemberDown, new(Member: "c"), ConditionState.Yes);

    [Fact]
    public void ConditionStartIsRecordedEvenIfTheAnalysisIsNeverRead()
    {
        var analysis = Play(isRead: false, (5.1, Outcome.Refused), (10.1, Outcome.Refused), (15.1, Outcome.Refused));

        Assert.Equal(Cluster.Start.AddSeconds(5.1), analysis.Diagnosis.GetBegin(Down));
    }

    [Fact]
    public void ConditionStartIsResetByAPollInWhichTheConditionIsFalse()
    {
        var analysis = Play(
            isRead: false,
            (5, Outcome.Refused),
            (10, Outcome.Ok),
            (15, Outcome.Refused),
            (20, Outcome.Refused)
        );

        Assert.Equal(Cluster.Start.AddSeconds(15), analysis.Diagnosis.GetBegin(Down));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void ConditionStartDoesNotDependOnWhetherTheAnalysisIsRead(bool isRead)
    {
        var analysis = Play(isRead, (5.1, Outcome.Refused), (5.2, Outcome.Refused), (10, Outcome.Refused));

        Assert.Equal(Cluster.Start.AddSeconds(5.2), analysis.Diagnosis.GetBegin(Down));
    }

    private static ClusterAnalysis Play(bool isRead, params (double At, Outcome Outcome)[] answers)
    {
        var tracker = new ClusterTracker(ClusterMemory.None);
        var analysis = new ClusterAnalysis(Cluster.Healthy());
        foreach (var (at, outcome) in answers)
        {
            analysis = tracker.Advance(
                analysis,
                outcome == Outcome.Ok
                    ? analysis.Snapshot.Says(2, Cluster.Follower(3, 5, 1), at)
                    : analysis.Snapshot.Fails(2, outcome, at)
            );
            if (isRead)
            {
                Assert.Equal(ConditionState.Yes, analysis.Diagnosis.GetState(Down));
            }
        }
        return analysis;
    }
}
