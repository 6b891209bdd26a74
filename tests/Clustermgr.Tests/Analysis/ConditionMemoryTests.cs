namespace Clustermgr.Tests.Analysis;

/// <summary>Since when a condition holds, although it is not decided with every answer.</summary>
public sealed class ConditionMemoryTests
{
    private static readonly Condition Down = new("member_down", ConditionState.Yes) { Member = "c" };

    [Fact]
    public void WhatHoldsAfterAPollIsRememberedWithoutAnybodyLooking()
    {
        var analysis = Play(look: false, (5.1, Outcome.Refused), (10.1, Outcome.Refused), (15.1, Outcome.Refused));

        Assert.Equal(Cluster.Start.AddSeconds(5.1), analysis.GetBegin(Down));
    }

    [Fact]
    public void ItBeginsAgainAfterAPollInWhichItDidNotHold()
    {
        var analysis = Play(
            look: false,
            (5, Outcome.Refused),
            (10, Outcome.Ok),
            (15, Outcome.Refused),
            (20, Outcome.Refused)
        );

        Assert.Equal(Cluster.Start.AddSeconds(15), analysis.GetBegin(Down));
    }

    [Theory]
    [InlineData(true, 5.1)]
    [InlineData(false, 5.2)]
    public void WithinASecondOnlyWhatWasShownIsRemembered(bool look, double began)
    {
        var analysis = Play(look, (5.1, Outcome.Refused), (5.2, Outcome.Refused), (10, Outcome.Refused));

        Assert.Equal(Cluster.Start.AddSeconds(began), analysis.GetBegin(Down));
    }

    private static ClusterAnalysis Play(bool look, params (double At, Outcome Outcome)[] answers)
    {
        var analysis = ClusterAnalysis.FromSnapshot(Cluster.Healthy());
        foreach (var (at, outcome) in answers)
        {
            analysis = analysis.Continue(
                outcome == Outcome.Ok
                    ? analysis.Snapshot.Says(2, Cluster.Follower(3, 5, 1), at)
                    : analysis.Snapshot.Fails(2, outcome, at)
            );
            if (look)
            {
                Assert.Equal(ConditionState.Yes, analysis.GetState(Down));
            }
        }
        return analysis;
    }
}
