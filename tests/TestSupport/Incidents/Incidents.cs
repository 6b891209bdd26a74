using static ClustermgrExporter.Tests.Support.StatEdits;

namespace ClustermgrExporter.Tests.Support;

/// <summary>All incidents used to test the alert rules: those in incidents.txt, and a few that are defined in
/// code.</summary>
internal static class Incidents
{
    public static IReadOnlyList<AlertIncident[]> Kinds { get; } =
    [
        .. IncidentTable.Sections,
        [Namesakes, QueuesGrow, OneProxyOfTwo],
        [
            // Every simulator scenario: one cycle if it repeats, otherwise long enough for its alerts to fire. The two
            // election scenarios also run for many cycles, to raise TermChurn.
            .. Scenario.All.Select(scenario => Played(scenario, "", GetLength(scenario), RaisedBy(scenario.Name))),
            Played(Scenario.Parse("leader-lost"), "-again-and-again", "30:00", "ProcessKeepsFailing TermChurn"),
            Played(Scenario.Parse("leadership-transfer"), "-again-and-again", "30:00", "TermChurn"),
        ],
    ];

    /// <summary>The tickets that are also checked with replicas, sidecars and restarts.</summary>
    private static string[] VariantTickets => ["ReadOnlyMember", "DiskCorrupt"];

    private static string[] VariantPages => ["QuorumDown", "MemberFault"];

    private static TimeSpan MaxUsualLength => TimeSpan.FromMinutes(20);

    public static IReadOnlyList<AlertIncident> All { get; } = [.. Kinds.SelectMany(kind => kind)];

    /// <summary>A sweep checks every ticket with replicas, sidecars and restarts.</summary>
    public static bool IsCheckedInVariants(string ticket) => Sweep.IsOn || VariantTickets.Contains(ticket);

    /// <summary>Returns the matching incident with the fewest steps, or null if none matches.</summary>
    public static AlertIncident? FindShortest(Func<AlertIncident, bool> predicate) =>
        All.Where(predicate).MinBy(incident => incident.Length / incident.StepSeconds);

    /// <summary>The names of the incidents to test in this run.</summary>
    public static TheoryData<string> Names => SelectNames(_ => true);

    /// <summary>The incidents of every run: all that stay just below a page, and the shortest one for each page and
    /// each ticket that those do not raise.</summary>
    public static HashSet<string> Usual { get; } = SelectUsual();

    public static TheoryData<string> SelectNames(Func<AlertIncident, bool> isMeant) => Select(isMeant, Usual);

    /// <summary>Selects a sample for tests that simulate incidents again: the shortest one for some pages and
    /// tickets.</summary>
    public static TheoryData<string> SelectSample(Func<AlertIncident, bool> isMeant) =>
        Select(
            isMeant,
            SelectShortest(
                incident => isMeant(incident) && incident.Members == 3 && incident.Length <= MaxUsualLength,
                incident => incident.Tickets.Intersect(VariantTickets).Concat(VariantPages.Intersect(incident.Pages))
            )
        );

    /// <summary>Selects the incidents that match the regular expression in the INCIDENT environment variable.
    /// Without it, a sweep plays all incidents, and any other run the usual ones.</summary>
    /// <exception cref="InvalidOperationException">INCIDENT matches no incident.</exception>
    private static TheoryData<string> Select(Func<AlertIncident, bool> isMeant, HashSet<string> usual)
    {
        var asked = Environment.GetEnvironmentVariable("INCIDENT");
        var matching = All.Where(incident => Regex.IsMatch(incident.Name, asked ?? "")).ToList();
        return matching.Count > 0
            ?
            [
                .. matching
                    .Where(isMeant)
                    .Where(incident => asked is not null || Sweep.IsOn || usual.Contains(incident.Name))
                    .Select(incident => incident.Name),
            ]
            : throw new InvalidOperationException($"no incident matches INCIDENT={asked}");
    }

    private static HashSet<string> SelectUsual()
    {
        var justBelow = All.Where(IsJustBelowAPage).ToList();
        var covered = justBelow.SelectMany(incident => incident.Alerts).ToHashSet();
        return
        [
            .. justBelow.Select(incident => incident.Name),
            .. SelectShortest(
                incident => incident.Length <= MaxUsualLength || PagesWithinAnHour(incident),
                incident => incident.Alerts.Except(covered)
            ),
        ];
    }

    /// <summary>Returns the name of the shortest incident for each alert.</summary>
    private static HashSet<string> SelectShortest(
        Func<AlertIncident, bool> isMeant,
        Func<AlertIncident, IEnumerable<string>> getAlerts
    ) =>
        [
            .. from incident in All.Where(isMeant)
            from alert in getAlerts(incident)
            group incident by alert into raising
            select raising.MinBy(incident => (incident.Also is not null, incident.Length))!.Name,
        ];

    private static bool IsJustBelowAPage(AlertIncident incident) =>
        incident.JustBelow is { } name && (PageTrigger.Find(name) is not null || Matrix.PageNames.Contains(name));

    /// <summary>DiskBroken does not count: most long incidents about tickets begin with a broken disk.</summary>
    private static bool PagesWithinAnHour(AlertIncident incident) =>
        incident.Length <= TimeSpan.FromHours(1) && incident.Pages.Except(["DiskBroken"]).Any();

    /// <summary>Two clusters with the same member and peer names but different faults. A rule that omits the cluster
    /// label would confuse them.</summary>
    private static AlertIncident Namesakes =>
        new(
            "peers-are-ill-in-every-way",
            "16:00",
            ["PeerNotReplicating", "LearnerStuck", "PeerSnapshot", "MemberDown"],
            run =>
            {
                IncidentSteps.Play(run, Added("learner", 5, 6, 8, 9) + Added("voter", 7));
                IncidentSteps.Play(run, "2:00-16:00 fail /stat 500 of 4; 2:00-16:00 fail /stat 500 of 9");
                SetPeerState(run, 2, "StateReplicate", lag: 1500, active: false); // inactive: lag is not reported
                SetPeerState(run, 3, "StateProbe", lag: 1500); // probed, so its lag is not reported either
                SetPeerState(run, 4, "StateReplicate", lag: 1500); // down, which MemberDown reports
                SetPeerState(run, 5, "StateReplicate", lag: 1100); // a slow learner
                SetPeerState(run, 6, "StateProbe", lag: 0); // a learner that has not responded yet
                SetPeerState(run, 7, "StateProbe", lag: 0); // a probed voter
                SetPeerState(run, 8, "StateSnapshot", lag: 1500); // a learner that receives a snapshot
                SetPeerState(run, 9, "StateProbe", lag: 0); // a learner that is down
            }
        )
        {
            Members = 9,
            Shape = options => AlertIncident.Quick(options) with { Members = 4 },
            JustBelow = "PeerLagging",
            Also = new("the-same-peers-are-ill-in-other-ways", "16:00", [], run =>
            {
                IncidentSteps.Play(run, Added("learner", 7, 8, 9));
                SetPeerState(run, 6, "StateSnapshot", lag: 0);
                SetPeerState(run, 7, "StateReplicate", lag: 900);
            }) { Members = 9, Shape = options => AlertIncident.Quick(options) with { Members = 6 } },
        };

    /// <summary>Every 20 minutes one disk starts dropping and another breaks, and each takes hours to
    /// migrate.</summary>
    private static AlertIncident QueuesGrow =>
        new("the-queues-of-repairs-and-drops-grow", "5:00:00", ["RepairQueueGrows"], run =>
        {
            foreach (var i in Enumerable.Range(0, 9))
            {
                IncidentSteps.Play(
                    run,
                    $"{(20 * i) + 2}:00 disk {i + 1} dropping; {(20 * i) + 2}:00 disk {i + 37} broken"
                );
            }
        })
        {
            Shape = options =>
                AlertIncident.Quick(options) with
                {
                    BlobnodesPerIdc = 12,
                    SchedulersRun = true,
                    Timings = options.Timings with { RepairJob = TimeSpan.FromMinutes(40) },
                },
            Pages = ["DiskBroken"],
            StepSeconds = 120,
            PollSeconds = 60,
        };

    /// <summary>One of an IDC's two proxies is down, so clients use the other proxy.</summary>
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

    private static void SetPeerState(IncidentRun run, ulong peer, string state, ulong lag, bool active = true) =>
        run.Stat("2:00", "16:00", null, stat => Peer(stat, peer, row =>
            {
                row["state"] = state;
                row["active"] = active;
                row["match"] = (ulong)Raft(stat)["commit"]! - lag;
            }));

    /// <summary>The tickets of space-running-out fire at 20:00 sharp, and one scrape later with sidecars.</summary>
    private static string GetLength(Scenario scenario) =>
        scenario.RepeatEvery is not null ? "3:15"
        : scenario.Name == "space-running-out" ? "19:00"
        : "20:00";

    private static AlertIncident Played(Scenario scenario, string often, string lasts, string alerts) =>
        new($"scenario-{scenario.Name}{often}", lasts, IncidentTable.ParseTickets(alerts), run =>
            scenario.Play(run.Cluster)
        )
        {
            Pages = IncidentTable.ParsePages(alerts),
            Shape = options => scenario.Configure(options with { FirstLeader = null }),
            PollSeconds = scenario.RepeatEvery is null ? 15 : 5, // one-time faults last for minutes
            Cause = $"{scenario.Name}{often}" switch
            {
                "leader-lost" => "election",
                "quorum-lost" => "quorum_lost",
                "host-lost" => "hosts_down",
                _ => "",
            },

            VolumeScan = scenario.Name == "volume-at-risk" ? TimeSpan.FromMinutes(1) : TimeSpan.Zero,
        };

    /// <summary>Returns the alerts of a scenario, as incidents.txt writes them. A brief fault raises none.</summary>
    private static string RaisedBy(string scenario) =>
        scenario switch
        {
            "disk-broken" => "!DiskBroken",
            "disk-corrupt" => "DiskCorrupt",
            "disk-expired" => "BlobnodeDown NoSpareHost",
            "disk-failing" => "!DiskBroken",
            "disk-hung" => "!DiskHung",
            "disk-slow" => "DiskSlow",
            "follower-hung" => "!MemberFault",
            "host-lost" => "!AllClientsFail !HostsDown BlobnodeDown NoSpareHost",
            "idc-lost" => "!AllClientsFail !HostsDown",
            "leader-hung" => "!MemberFault",
            "member-isolated" => "!MemberFault MemberIsolated",
            "proxies-lost" => "!SomeClientsFail ServiceOffline",
            "quorum-lost" => "!QuorumDown",
            "repair-off" => "!DiskBroken !RepairBlocked",
            "repair-progress" => "!DiskBroken",
            "repair-stalled" => "!DiskBroken",
            "service-offline" => "!SomeClientsFail SchedulerLeaderDown ServiceOffline",
            "space-running-out" => "!AllClientsFail !OutOfSpace",
            "switch-ineffective" => "TaskSwitchIneffective",
            "volume-at-risk" => "!DataAtRisk !DiskBroken VolumeOneLossLeft",
            _ => "",
        };
}
