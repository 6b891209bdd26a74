using Clustermgr.Configuration;
using Clustermgr.Sources.Sidecars;
using static ClustermgrExporter.Tests.Support.Cluster;

namespace Clustermgr.Tests.Analysis;

/// <summary>Drives the pager of member c's sidecar. A row has phases such as "20 lost": seconds, and what is seen.
/// The result has the time of each change of a page, its state, and this sidecar's vote.</summary>
public sealed class PagerTests
{
    private const int Round = 5;

    /// <param name="before">The page's state, then "?" if it is unproven, and "!" if it was overruled.</param>
    [Theory]
    [InlineData("Firing", "Seen", false, 0, "Firing", true)]
    [InlineData("Firing", "Unknown", false, 0, "Held", false)]
    [InlineData("Firing", "Paused", false, 0, "Paused", true)]
    [InlineData("Firing", "Gone", false, 600, "Recovering", true)]
    [InlineData("Held", "Seen", false, 0, "Firing", true)]
    [InlineData("Held", "Gone", false, 600, "Recovering", true)]
    [InlineData("Paused", "Gone", false, 600, "Recovering", true)]
    [InlineData("Recovering", "Gone", false, 59, "Recovering", true)]
    [InlineData("Recovering", "Gone", false, 60, "Resolved", true)]
    [InlineData("Recovering", "Seen", false, 60, "Firing", true)]
    [InlineData("Recovering", "Unknown", false, 60, "Held", false)]
    [InlineData("Firing", "Lasting", true, 0, "Firing!", true)]
    [InlineData("Firing", "Gone", true, 0, "Recovering?!", false)]
    [InlineData("Firing!", "Gone", false, 0, "Recovering?", false)]
    [InlineData("Firing!", "Lasting", false, 0, "Firing", true)]
    [InlineData("Held?", "Seen", false, 0, "Firing?", false)]
    [InlineData("Held?", "Paused", false, 0, "Paused?", false)]
    [InlineData("Held?", "Lasting", false, 0, "Firing", true)]
    public void AnOpenPageChangesItsStateWithTheEvidence(
        string before,
        string sighting,
        bool isOverruled,
        int seconds,
        string after,
        bool hasVote
    )
    {
        var state = Enum.Parse<PageState>(before.TrimEnd('?', '!'));
        var page = new Page(new(PageKind.DiskHung), Start, TimeSpan.FromMinutes(1), "", "", [])
        {
            State = state,
            IsProven = !before.Contains('?'),
            IsOverruled = before.Contains('!'),
            LastSeen = Start,
            GoneSince = state == PageState.Recovering ? Start : null,
        };

        page = PageTransition.Advance(page, Enum.Parse<Sighting>(sighting), isOverruled, Start.AddSeconds(seconds));

        Assert.Equal(after, $"{page.State}{(page.IsProven ? "" : "?")}{(page.IsOverruled ? "!" : "")}");
        Assert.Equal(hasVote, page.HasVote);
    }

    [Theory]
    [InlineData("10 well, 40 election, 20 well", "0 - 0, 10 - none, 50 - 0")]
    [InlineData("10 well, 60 election, 70 well", "0 - 0, 10 - none, 55 Firing 1, 70 Recovering 1, 130 - 0")]
    // A page that has flapped resolves after a quarter more than its last pause.
    [InlineData(
        "60 election, 115 well, 50 election, 210 well",
        "0 - none, 45 Firing 1, 60 Recovering 1, 120 - 0, 175 - none, 220 Firing 1, 225 Recovering 1, 425 - 0"
    )]
    // Periods without a leader add up.
    [InlineData(
        "40 election, 50 well, 40 election, 50 well, 40 election, 50 well, 40 election",
        "0 - none, 130 - 0, 180 - none, 220 - 0, 270 Firing 1"
    )]
    // A sidecar that reaches no majority waits for the election of the others.
    [InlineData("10 well, 70 cut", "0 - 0, 10 - none, 70 Firing 1")]
    // An election does not revive an overruled page, but a fault that lasts does.
    [InlineData(
        "10 well, 70 cut, 20 well+0, 60 election",
        "0 - 0, 10 - none, 70 Firing 1, 80 Recovering none, 100 Firing none, 145 Firing 1"
    )]
    // An overruled fault that is seen all the time needs no new delay.
    [InlineData("10 well, 60 election+0, 10 election", "0 - 0, 10 - none, 55 Firing 1")]
    public void QuorumDownFollowsItsFault(string phases, string timeline) =>
        Assert.Equal(timeline, Play(new(PageKind.QuorumDown), phases));

    [Theory]
    [InlineData("30 election, 10 well", "0 Firing none, 30 Recovering none")]
    [InlineData("60 election", "0 Firing none, 45 Firing 1")]
    [InlineData("70 well", "0 Recovering none, 60 - 0")]
    public void ARestoredPageVotesWhenItsFaultHasLastedForItsDelay(string phases, string timeline) =>
        Assert.Equal(timeline, Play(new(PageKind.QuorumDown), phases, isRestored: true));

    /// <summary>A member counts as down 15 s after its first failed poll.</summary>
    [Theory]
    [InlineData(false, "620 down", "0 - none, 615 Firing 1")]
    [InlineData(true, "620 down", "0 Recovering none, 15 Firing none, 105 Firing 1")]
    public void ARestoredPageWaitsFor90SecondsAtMost(bool isRestored, string phases, string timeline) =>
        Assert.Equal(timeline, Play(PageKey.Parse(PageKind.MemberFault, "b"), phases, isRestored));

    [Theory]
    [InlineData(PageState.Held, true)]
    [InlineData(PageState.Recovering, false)]
    public void TheTimerOfAHeldPageRests(PageState state, bool isKept)
    {
        var page = new Page(PageKey.ForProxies("z0"), Start, default, "", "", []) { State = state };
        var timer = new PageTimer(page.Key, PageTrigger.ProxiesDown, TimeSpan.FromMinutes(1), Away: default);
        var timers = new PageTimers(new([page], [timer]) { At = Start }, Start.AddMinutes(10), new());

        Assert.Equal(isKept, timers.Advance([], [page], _ => true).Contains(timer));
    }

    [Theory]
    [InlineData(PageKind.SomeClientsFail, nameof(PageTrigger.AccessDown), true)]
    [InlineData(PageKind.QuorumDown, nameof(PageTrigger.LeaderFlapping), false)]
    public void OnlyQuorumDownLosesItsTimerWhenItIsOverruled(PageKind kind, string trigger, bool isKept)
    {
        var page = new Page(new(kind), Start, default, "", "", []) { IsOverruled = true };
        var timer = new PageTimer(page.Key, PageTrigger.Find(trigger)!, TimeSpan.FromMinutes(1), Away: default);
        var timers = new PageTimers(new([page], [timer]) { At = Start }, Start.AddSeconds(5), new());

        Assert.Equal(isKept, timers.Advance([], [page], _ => true).Any());
    }

    [Theory]
    [InlineData(false, null, false, true)]
    [InlineData(true, null, false, false)]
    [InlineData(false, true, false, false)]
    [InlineData(false, false, true, false)]
    public void ASidecarIsCutOffOnlyWithoutAMajorityOfVotersAndWithoutProofOfAQuorum(
        bool isLearner,
        bool? isReadUp,
        bool isOverruled,
        bool isCutOff
    )
    {
        var snapshot = Of(Rules with { Role = new SidecarWithPeers("c") }, "a", "b", "c", "d")
            .Says(0, Leader(1, 5, [Peer(1), Peer(2), Peer(3), Peer(4, learner: isLearner)]))
            .Says(1, Follower(2, 5, 1))
            .Says(3, Follower(4, 5, 1));

        snapshot = Vanish(Vanish(snapshot, 1, 0), 3, 0) with
        {
            LinearizableReadUp = isReadUp,
            Sidecars = CreatePeers(isOverruled ? [PageLabels.QuorumDown] : []),
        };

        Assert.Equal(isCutOff, snapshot.IsCutOff);
    }

    [Theory]
    [InlineData("quorum_down", "", "another:9500", true)]
    [InlineData("monitoring_blind", "", "c:9500", false)]
    [InlineData("all_clients_fail", "requests", "c:9500", true)]
    [InlineData("all_clients_fail", "requests", "another:9500", false)]
    [InlineData("some_clients_fail", "requests", "127.0.0.1:9500", false)]
    [InlineData("some_clients_fail", "", "another:9500", false)]
    [InlineData("some_clients_fail", "proxies of z1", "another:9500", true)]
    public void OnlyAPeerThatLooksAtTheSameThingOverrules(string page, string subject, string access, bool counts)
    {
        var snapshot = Of(Rules with { Role = new SidecarWithPeers("c") }, "a", "b", "c") with
        {
            Access = new([new(new("http://127.0.0.1:9500"), IsCanary: false)]),
            Sidecars = CreatePeers([new(page, subject, "", "")], access),
        };

        Assert.Equal(counts, new SidecarPages(snapshot).ClearedByPeers.Count > 0);
    }

    /// <summary>A sidecar that has lost its network finds its own access service dead, and later sees it work.
    /// </summary>
    [Theory]
    [InlineData("c:9500", "another:9500", true)]
    [InlineData("requests", "c:9500", true)]
    [InlineData("requests", "another:9500", false)]
    [InlineData("requests through c:9500", "another:9500", false)]
    public void APageAboutRequestsIsLeftOnlyToAPeerThatMeasuresThem(string subject, string access, bool isLeft)
    {
        var snapshot = Of(Rules with { Role = new SidecarWithPeers("c") }, "a", "b", "c") with
        {
            Access = new([new(new("http://127.0.0.1:9500"), IsCanary: false)]),
            Sidecars = CreatePeers([], access),
        };

        Assert.Equal(
            isLeft,
            new SidecarPages(snapshot).GetWitnesses(PageKey.Parse(PageKind.AllClientsFail, subject)).Any()
        );
    }

    private static string Play(PageKey key, string phases, bool isRestored = false)
    {
        var restored = new Page(key, Start, TimeSpan.FromMinutes(1), "", "", []);
        var memory = new ClusterMemory { Paging = isRestored ? new([restored], []) : PageList.None };
        var snapshot = Healthy() with { Settings = Rules with { Role = new SidecarWithPeers("c") } };
        var (now, last) = (0, "");
        List<string> changes = [];
        var tracker = new ClusterTracker(memory);
        ClusterAnalysis? analysis = null;
        foreach (var words in phases.Split(", ").Select(phase => phase.Split(' ', '+')))
        {
            for (var end = now + int.Parse(words[0], CultureInfo.InvariantCulture); now < end; now += Round)
            {
                snapshot = Observe(snapshot, words[1], now) with
                {
                    Sidecars = CreatePeers(words is [_, _, "0"] ? [key.ToLabels()] : []),
                };
                analysis = analysis is null ? new(snapshot, memory) : tracker.Advance(analysis, snapshot);
                var page = analysis.Paging.Open.FirstOrDefault(open => open.Key == key);
                var vote =
                    page is { HasVote: true } ? "1"
                    : analysis.Paging.Clear.Contains(key) ? "0"
                    : "none";
                var state = $"{page?.State.ToString() ?? "-"} {vote}";
                changes.AddRange(state == last ? [] : [$"{now} {state}"]);
                last = state;
            }
        }
        return string.Join(", ", changes);
    }

    private static ClusterSnapshot Observe(ClusterSnapshot before, string situation, int at) =>
        situation switch
        {
            "well" => before
                .Says(0, Leader(1, 5, [1, 2, 3]), at)
                .Says(1, Follower(2, 5, 1), at)
                .Says(2, Follower(3, 5, 1), at)
                .ApplyQuorum(true),
            "down" => before
                .Says(0, Leader(1, 5, [Peer(1), Peer(2, active: false), Peer(3)]), at)
                .Fails(1, Outcome.Refused, at)
                .Says(2, Follower(3, 5, 1), at)
                .ApplyQuorum(true),
            "election" => before
                .Says(0, Follower(1, 5, 0), at)
                .Says(1, Follower(2, 5, 0), at)
                .Says(2, Follower(3, 5, 0), at)
                .ApplyQuorum(false),
            "cut" => Vanish(Vanish(before, 0, at), 1, at).Says(2, Follower(3, 5, 0), at).ApplyQuorum(false),
            _ => throw new ArgumentException(situation, nameof(situation)),
        };

    private static ClusterSnapshot Vanish(ClusterSnapshot before, int member, int at) =>
        before.Apply(
            member,
            new Answer<StatReading>(Outcome.Timeout, null, "timeout", Start.AddSeconds(at), TimeSpan.FromSeconds(3))
            {
                Unresponsiveness = Unresponsiveness.Unreachable,
            }
        );

    private static ImmutableArray<SidecarRecord> CreatePeers(PageLabels[] clear, params string[] access) =>
        [
            new(
                "a",
                1,
                SidecarState.Voting,
                new("prod", 9998, clear, [], [], PolledAt: "now", Access: access, NodeId: "1")
            ),
        ];
}
