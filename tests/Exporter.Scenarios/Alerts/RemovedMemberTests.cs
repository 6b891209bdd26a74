namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>Member 3 was removed and stopped, and the exporter's configuration still lists it.</summary>
public sealed class RemovedMemberTests
{
    private const string Removal = "0:30 remove 3; 0:35 kill 3; ",
        PowerCut = "1:30 kill 1 2; 1:30 exporters resume; ";

    [Theory]
    [InlineData(Removal + PowerCut, "1 2")]
    [InlineData(Removal + "1:30 kill 2; 2:15 exporters resume; 2:30 exporters resume", "2")]
    [InlineData("0:35 kill 3; " + PowerCut, "1 2 3")]
    public void AfterAPowerCutOnlyMembersThatMayBelongToTheClusterAreDown(string steps, string members)
    {
        var diagnosis = Play(steps).Diagnosis;

        Assert.Equal(
            members.Split(' ').Select(id => $"10.0.0.{id}:9998"),
            diagnosis.FindHolding(ConditionKind.MemberDown).Select(condition => condition.Subject.Member)
        );
    }

    [Fact]
    public void AfterARestartWithoutALeaderNoTextNamesTheRemovedMember()
    {
        var analysis = Play(Removal + "1:30 kill 2; 2:15 exporters resume");

        Assert.Equal(PageKind.QuorumDown, Assert.Single(analysis.Paging.Open).Key.Kind);
        Assert.DoesNotContain(analysis.Diagnosis.Holding.Select(analysis.Describe), text =>
            text.Contains("10.0.0.3", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void TheRemovedMemberIsReportedAsStillPolledOnceALeaderIsBack() =>
        Assert.Equal(
            "10.0.0.3:9998 is polled, but is no longer a member of this cluster.",
            $"{Play(Removal + PowerCut + "1:45 start 1 2").Diagnosis.FindHolding(ConditionKind.VoterMismatch).Single().Sentences[0]}"
        );

    [Theory, InlineData(true), InlineData(false)]
    public void TheSavedVerdictEndsWhenTheMemberRespondsOrALeaderListsIt(bool responds)
    {
        var saved = new SavedFaults("prod", [], null, [], [], [], Retired: ["c:9998"]);
        var start = saved.Restore(new(Cluster.Of("a", "b", "c"))).Snapshot.Fails(2, Outcome.Refused);

        var later = responds
            ? start.Says(2, Cluster.Follower(4, 5, 0))
            : start.Says(0, Cluster.Leader(1, 5, [1, 2, 3]));

        Assert.True(new ClusterAnalysis(start).Raft.Members[2].IsRetired);
        Assert.False(new ClusterAnalysis(later.Fails(2, Outcome.Refused)).Raft.Members[2].IsRetired);
    }

    private static ClusterAnalysis Play(string steps)
    {
        ClusterAnalysis? last = null;
        IncidentRun.Play(IncidentTable.Create(["removed", "3:30", "", steps]), watch: (_, analysis) => last = analysis);
        return last!;
    }
}
