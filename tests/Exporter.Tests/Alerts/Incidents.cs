using ClustermgrSimulator.Storage;
using static ClustermgrExporter.Tests.Alerts.StatEdits;

namespace ClustermgrExporter.Tests.Alerts;

/// <summary>All incidents that are played against the rules: those of incidents.txt, and the few that need
/// code.</summary>
internal static class Incidents
{
    public static IReadOnlyList<AlertIncident[]> Kinds { get; } =
    [
        .. IncidentTable.Sections,
        [Namesakes, QueuesGrow, OneProxyOfTwo],
        [
            // Every scenario of the simulator: one cycle if it repeats, or else long enough for what it raises; and
            // what repeated elections raise.
            .. Scenario.All.Select(scenario =>
                Played(scenario, "", scenario.RepeatEvery is null ? "20:00" : "3:15", RaisedBy(scenario.Name))
            ),
            Played(Scenario.Parse("leader-lost"), "-again-and-again", "20:00", ["TermChurn"]),
            Played(Scenario.Parse("leadership-transfer"), "-again-and-again", "20:00", ["TermChurn"]),
        ],
    ];

    private static TimeSpan MaxUsualLength => TimeSpan.FromMinutes(20);

    public static IReadOnlyList<AlertIncident> All { get; } = [.. Kinds.SelectMany(kind => kind)];

    /// <summary>The one that is played fastest.</summary>
    public static AlertIncident? FindShortest(Func<AlertIncident, bool> meant) =>
        All.Where(meant).MinBy(incident => incident.Length / incident.StepSeconds);

    /// <summary>Names of those that tests play.</summary>
    public static TheoryData<string> Names => SelectNames(_ => true);

    /// <summary>Those that are over in 20 minutes, and for each alert the one that is played fastest.</summary>
    public static TheoryData<string> SelectNames(Func<AlertIncident, bool> isMeant) =>
        Select(isMeant, incident => incident.Length <= MaxUsualLength || SelectFastest(incident, isMeant).Any());

    /// <summary>For tests that play incidents once more: for each page the one that is played fastest, if it is over
    /// in 20 minutes.</summary>
    public static TheoryData<string> SelectSample(Func<AlertIncident, bool> isMeant) =>
        Select(isMeant, incident => incident.Length <= MaxUsualLength && SelectFastest(incident, isMeant).Any(IsPage));

    /// <summary>With INCIDENT=, as in tests/release.sh, all that match; otherwise the usual ones.</summary>
    /// <exception cref="InvalidOperationException">INCIDENT= matches no incident.</exception>
    private static TheoryData<string> Select(Func<AlertIncident, bool> isMeant, Func<AlertIncident, bool> isUsual)
    {
        var asked = Environment.GetEnvironmentVariable("INCIDENT");
        var matching = All.Where(incident => Regex.IsMatch(incident.Name, asked ?? "")).ToList();
        return matching.Count > 0
            ? [.. matching.Where(isMeant).Where(one => asked is not null || isUsual(one)).Select(one => one.Name)]
            : throw new InvalidOperationException($"no incident matches INCIDENT={asked}");
    }

    /// <summary>The alerts of an incident that no other one raises faster.</summary>
    private static IEnumerable<string> SelectFastest(AlertIncident incident, Func<AlertIncident, bool> isMeant) =>
        incident.Raises.Where(alert =>
            FindShortest(other => isMeant(other) && other.Raises.Contains(alert))!.Name == incident.Name
        );

    private static bool IsPage(string alert) =>
        AlertFiles
            .Alerts.Single(rule => rule.Text("alert") == AlertTimeline.Prefix + alert)
            .Map("labels")
            .Text("severity") == "page";

    /// <summary>Two clusters with the same names of members and peers, but different faults: a rule that omits the
    /// cluster label confuses them.</summary>
    private static AlertIncident Namesakes =>
        new(
            "peers-are-ill-in-every-way",
            "16:00",
            ["PeerNotReplicating", "LearnerStuck", "PeerSnapshot", "MemberDown"],
            story =>
            {
                IncidentSteps.Play(story, Added("learner", 5, 6, 8, 9) + Added("voter", 7));
                IncidentSteps.Play(story, "2:00-16:00 fail /stat 500 of 4; 2:00-16:00 fail /stat 500 of 9");
                Ill(story, 2, "StateReplicate", lag: 1500, active: false); // not heard, so its lag is not reported
                Ill(story, 3, "StateProbe", lag: 1500); // probed, so its lag is not reported either
                Ill(story, 4, "StateReplicate", lag: 1500); // down, which MemberDown reports
                Ill(story, 5, "StateReplicate", lag: 1100); // a slow learner
                Ill(story, 6, "StateProbe", lag: 0); // a learner that is not heard yet
                Ill(story, 7, "StateProbe", lag: 0); // a probed voter
                Ill(story, 8, "StateSnapshot", lag: 1500); // a learner that receives a snapshot
                Ill(story, 9, "StateProbe", lag: 0); // a learner that is down
            }
        )
        {
            Members = 9,
            Shape = options => AlertIncident.Quick(options) with { Members = 4 },
            JustBelow = "PeerLagging",
            Also = new(
                "the-same-peers-are-ill-in-other-ways",
                "16:00",
                [],
                story =>
                {
                    IncidentSteps.Play(story, Added("learner", 7, 8, 9));
                    Ill(story, 6, "StateSnapshot", lag: 0);
                    Ill(story, 7, "StateReplicate", lag: 900);
                }
            )
            {
                Members = 9,
                Shape = options => AlertIncident.Quick(options) with { Members = 6 },
            },
        };

    /// <summary>A disk of each kind every 20 minutes, each with units for hours.</summary>
    private static AlertIncident QueuesGrow =>
        new(
            "the-queues-of-repairs-and-drops-grow",
            "5:00:00",
            ["RepairQueueGrows", "DiskBroken", "AnotherDiskBroken"],
            story =>
            {
                foreach (var i in Enumerable.Range(0, 9))
                {
                    IncidentSteps.Play(
                        story,
                        $"{(20 * i) + 2}:00 disk {i + 1} dropping; {(20 * i) + 2}:00 disk {i + 37} broken"
                    );
                }
            }
        )
        {
            Shape = options =>
                AlertIncident.Quick(options) with
                {
                    BlobnodesPerIdc = 12,
                    SchedulersRun = true,
                    Timings = options.Timings with { RepairJob = TimeSpan.FromMinutes(40) },
                },
            StepSeconds = 120,
            PollSeconds = 60,
        };

    /// <summary>Clients of the IDC use the other one.</summary>
    private static AlertIncident OneProxyOfTwo =>
        new("one-proxy-of-two-is-dead", "15:00", ["ServiceOffline"], _ => { })
        {
            Cause = "service_down",
            JustBelow = "ProxiesDown",
            Shape = options =>
                AlertIncident.Quick(options) with
                {
                    Services =
                    [
                        new("PROXY", "http://10.3.0.1:9600", "z0"),
                        new("PROXY", "http://10.3.0.2:9600", "z0", false),
                    ],
                },
        };

    public static AlertIncident Named(string name) => All.Single(incident => incident.Name == name);

    private static string Added(string kind, params int[] members) =>
        string.Concat(members.Select(id => $"0:20 {kind} {id}; 0:20 start {id}; "));

    private static void Ill(IncidentRun story, ulong peer, string state, ulong lag, bool active = true) =>
        story.Stat(
            "2:00",
            "16:00",
            null,
            stat =>
                Peer(
                    stat,
                    peer,
                    row =>
                    {
                        row["state"] = state;
                        row["active"] = active;
                        row["match"] = (ulong)Raft(stat)["commit"]! - lag;
                    }
                )
        );

    private static AlertIncident Played(Scenario scenario, string often, string lasts, string[] raises) =>
        new($"scenario-{scenario.Name}{often}", lasts, raises, story => scenario.Play(story.Cluster))
        {
            Shape = options => scenario.Configure(options with { FirstLeader = null }),
            PollSeconds = scenario.RepeatEvery is null ? 15 : 5, // what comes once lasts for minutes
            Cause = $"{scenario.Name}{often}" switch
            {
                "leader-lost" => "election",
                "quorum-lost" => "quorum_lost",
                "host-lost" => "hosts_down",
                _ => "",
            },
            VolumeScan = scenario.Name == "volume-at-risk" ? TimeSpan.FromMinutes(1) : TimeSpan.Zero,
        };

    /// <summary>The alerts that a scenario raises. A fault that is fixed before its alert's time raises
    /// nothing.</summary>
    private static string[] RaisedBy(string scenario) =>
        scenario switch
        {
            "quorum-lost" => ["QuorumLost"],
            "leader-hung" or "follower-hung" => ["MemberHangs"],
            "disk-broken" or "disk-failing" or "repair-progress" or "repair-stalled" => ["DiskBroken"],
            "disk-hung" => ["DiskHung"],
            "disk-slow" => ["DiskSlow"],
            "disk-corrupt" => ["DiskCorrupt"],
            "repair-off" => ["DiskBroken", "RepairOffWithBrokenDisks"],
            "disk-expired" => ["BlobnodeDown", "NoSpareHost"],
            "member-isolated" => ["ClientsCannotWrite", "MemberIsolated"],
            "idc-lost" => ["ClientsCannotWrite", "NoAllocatableVolumes"],
            "host-lost" => ["BlobnodeDown", "ClientsCannotWrite", "NoAllocatableVolumes", "NoSpareHost"],
            "space-running-out" => ["ClientsCannotWrite"],
            "switch-ineffective" => ["TaskSwitchIneffective"],
            "proxies-lost" => ["ProxiesDown", "ServiceOffline"],
            "service-offline" => ["ProxiesDown", "SchedulerLeaderDown", "ServiceOffline"],
            "volume-at-risk" => ["DiskBroken", "BrokenInTwoIdcs", "VolumeAtRisk", "VolumeOneLossLeft"],
            _ => [],
        };
}
