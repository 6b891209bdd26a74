using static ClustermgrExporter.EndToEnd.Dashboards.DashboardClusters;

namespace ClustermgrExporter.EndToEnd.Dashboards;

/// <summary>The values that the panels of dashboards/cluster.json must show for each test cluster.</summary>
internal static class ClusterDashboardFacts
{
    private const double Year = 31_536_000;

    public static FactList Of(DashboardClusters clusters)
    {
        var facts = new FactList(rowsAreClusters: false);
        Verdict(facts);
        Tables(facts, clusters);
        Raft(facts, clusters);
        Space(facts);
        Tasks(facts, clusters);
        return facts;
    }

    private static void Verdict(FactList facts) =>
        facts
            .Panel("Clients write")
            .Is(Healthy, 1)
            .Is(QuorumLost, 0)
            .None(Empty)
            .Panel("Writable time")
            .Within(Healthy, 0.9, 1)
            .Panel("Availability")
            .Within(Healthy, 0.9, 1)
            .None(RepairOff)
            .Panel("Client requests")
            .Within(Healthy, 10, 50, ("operation", "write")) // a window of 4 s sees the requests of 10 s at once
            .None(RepairOff)
            .Panel("Time of client requests")
            .Within(Healthy, 0.005, 0.01, ("operation", "write"))
            .None(RepairOff)
            .Query("B")
            .Within(Healthy, 0.05, 0.1, ("operation", "write"))
            .Panel("Speed of tasks")
            .Is(Worked, 0, ("task", "disk_repair"))
            .Panel("Backlog in Kafka")
            .Is(Worked, 0, ("topic", "shard_repair"))
            .Panel("Failed requests")
            .Is(Healthy, 0, ("operation", "write"))
            .None(RepairOff)
            .Panel("What is broken")
            .Is(RepairOff, 2, ("title", "Degraded: disks are broken, and disk_repair is off"))
            .Is(Healthy, 0)
            .Is(Drifting, 0.75, ("title", "No incident, but a ticket is firing"))
            .None("unknown")
            .Panel("Leader")
            .Is(Healthy, 1)
            .Is(Beside, 1)
            .Is(Leaderless, 0)
            .Is(QuorumLost, 0)
            .Is(Blind, -1)
            .Is(Empty, 1)
            .Panel("Quorum reads")
            .Is(Healthy, 1)
            .Is(Beside, 1)
            .Is(QuorumLost, 0)
            .Is(Leaderless, 0)
            .Panel("Fault tolerance")
            .Is(Healthy, 1)
            .Is(Beside, 1)
            .Is(Hung, 0)
            .Is(QuorumLost, -1)
            .None(Blind)
            .Panel("IDCs with lost disks")
            .Is(Healthy, 0)
            .Is(Repairing, 1)
            .Is(TwoIdcs, 2)
            .None(Empty)
            .None(QuorumLost)
            .Panel("Broken disks")
            .Is(Healthy, 0)
            .Is(Repairing, 2)
            .Is(RepairOff, 1)
            .None(Empty)
            .Query("B")
            .Is(Healthy, 48) // with three of shardnodes
            .Panel("Capacity")
            .Within(Healthy, 1e12, 1e15)
            .Query("B")
            .Within(Healthy, 1e14, 1e15)
            .Query("C")
            .Within(Healthy, 1e13, 1e15)
            .Panel("Disk repair")
            .Is(Healthy, 1)
            .Is(Repairing, 1)
            .Is(RepairOff, -1)
            .Is(Empty, 0)
            .None(QuorumLost)
            // This panel ignores task switches that CubeFS never reads, and those that are configured to be off.
            .Panel("Tasks not running")
            .Is(Healthy, 0)
            .Is(RepairOff, 1)
            .Is(Ineffective, 2)
            .Is(NoScheduler, 6)
            .Is(Elected, 0)
            .Is(Empty, 6)
            .None(QuorumLost)
            .Panel("Space left at this rate")
            .Is(Healthy, Year)
            .Within(Filling, 1200, 5400)
            .None(Empty)
            .None(Blind);

    private static void Tables(FactList facts, DashboardClusters clusters)
    {
        var now = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds();
        var hung = ("member", clusters.Follower(Hung, First));
        var leader = ("member", clusters.Member(Hung, clusters.Leader(Hung)));
        var lagging = ("member", clusters.Follower(Lagging, First));
        facts
            .Panel("Firing alerts")
            .Within(
                RepairOff,
                now - 600_000,
                now + 600_000,
                ("alertname", "ClustermgrRepairBlocked"),
                ("severity", "critical"),
                ("subject", "disk_repair")
            )
            .Within(
                Leaderless,
                now - 600_000,
                now + 600_000,
                ("alertname", "ClustermgrQuorumDown"),
                ("severity", "critical")
            )
            .Within(
                Ineffective,
                now - 600_000,
                now + 600_000,
                ("alertname", "ClustermgrTaskSwitchIneffective"),
                ("severity", "warning"),
                ("subject", "balance")
            )
            .Is(Healthy, 0, ("note", "No alert is firing"))
            .None("unknown")
            .Panel("Members")
            .Is(Hung, 0, hung)
            .Is(Hung, 1, leader)
            .Query("B")
            .Is(Hung, 1, leader, ("state", "leader"))
            .None(Hung, hung)
            .Query("C")
            .Is(Hung, 1, leader, ("node_id", $"{clusters.Leader(Hung)}"))
            .Query("D")
            .Is(Hung, clusters.Leader(Hung), leader)
            .Is(Leaderless, 0, ("member", clusters.Member(Leaderless, 1)))
            .Query("E")
            .Within(Hung, 1, 1000, leader)
            .Query("F")
            .Is(Lagging, Lag, lagging)
            .Is(Hung, 0, leader)
            .Query("G")
            .Is(Hung, 0, leader)
            .Is(Healthy, 1, ("member", clusters.Member(Healthy, 1)))
            .Query("H")
            .Within(Hung, 3, 600, hung)
            .Within(Hung, 0, 30, leader)
            .Query("I")
            .Is(Lagging, 1, lagging)
            .Is(Hung, 0, leader)
            .Panel("Disks that are not normal")
            .Is(Ineffective, 0, ("disk_id", "9"), ("state", "corrupt"))
            .Within(
                RepairOff,
                now - 600_000,
                now + 600_000,
                ("disk_id", "5"),
                ("host", clusters.Sim(RepairOff).Blobnodes[1]),
                ("path", "/data/disk1"),
                ("idc", "z0"),
                ("rack", "rack1"),
                ("state", "broken")
            )
            .Within(Repairing, now - 600_000, now + 600_000, ("disk_id", "6"), ("state", "repairing"))
            .Within(Repairing, now - 600_000, now + 600_000, ("disk_id", "7"), ("state", "dropping"))
            .Is(Healthy, 0)
            .Panel("Background tasks")
            .Is(Healthy, 1, ("task", "disk_repair"))
            .Is(RepairOff, 2, ("task", "disk_repair"))
            .Is(Ineffective, 3, ("task", "balance"))
            .Is(Ineffective, 3, ("task", "vol_inspect"))
            .Is(Ineffective, 4, ("task", "disk_drop"))
            .Is(QuorumLost, 5, ("task", "disk_repair"));
    }

    private static void Raft(FactList facts, DashboardClusters clusters)
    {
        var hung = ("member", clusters.Follower(Hung, First));
        var other = ("member", clusters.Follower(Hung, First + 1));
        var leader = ("member", clusters.Member(Hung, clusters.Leader(Hung)));
        var lagging = ("member", clusters.Follower(Lagging, First));
        facts
            .Panel("Members over time")
            .Is(Hung, 0, hung)
            .Is(Hung, 1, leader)
            .Is(Hung, 2, other)
            .Panel("Leader that each member names")
            .Is(Hung, clusters.Leader(Hung), other)
            .Is(Leaderless, 0, ("member", clusters.Member(Leaderless, 1)))
            .Panel("Commit rate")
            .Within(Hung, 0, 1000, leader)
            .Panel("Term and elections")
            .Within(Hung, 1, 1000, leader)
            .Panel("Lag of each peer")
            .Is(Lagging, Lag, ("peer", $"{clusters.Followers[Lagging][First]}"))
            .Within(Lagging, 0, 100, ("peer", $"{clusters.Followers[Lagging][First + 1]}"))
            .Panel("Committed, not applied")
            .Is(Lagging, Backlog, lagging)
            .Panel("Peers as the leader sees them")
            .Is(Hung, 0, ("peer", $"{clusters.Followers[Hung][First]}"))
            .Is(Hung, 1, ("peer", $"{clusters.Followers[Hung][First + 1]}"))
            .Is(Hung, 5, ("peer", $"{clusters.Leader(Hung)}"))
            .Within(Lagging, 0, 3, ("peer", $"{Learner}"));
    }

    private static void Space(FactList facts)
    {
        const double Raw = 45.0 * 8 * (1L << 40);
        facts
            .Panel("Writable share")
            .Within(Healthy, 0.6, 0.7, ("node_type", "blobnode"))
            .Within(Full, 0.005, 0.04, ("node_type", "blobnode"))
            .Panel("Space")
            .Is(Full, Raw, ("node_type", "blobnode"))
            .Query("B")
            .Within(Full, 0.94 * Raw, 0.98 * Raw, ("node_type", "blobnode"))
            .Query("C")
            .Within(Full, 0.02 * Raw, 0.06 * Raw, ("node_type", "blobnode"))
            .Query("D")
            .Within(Full, 0.005 * Raw, 0.04 * Raw, ("node_type", "blobnode"))
            .Panel("Free chunks by IDC")
            .Within(Healthy, 0.6, 0.7, ("idc", "z0"))
            .Within(Full, 0.01, 0.06, ("idc", "z2"))
            .Query("B")
            .Within(Healthy, 0.6, 0.7)
            .Panel("Disks by IDC")
            .Is(TwoIdcs, 15, ("idc", "z0"), ("node_type", "blobnode"))
            .Is(Healthy, 1, ("idc", "z0"), ("node_type", "shardnode"))
            .Query("B")
            .Is(TwoIdcs, 9, ("idc", "z0"), ("node_type", "blobnode"))
            .Is(Healthy, 15, ("idc", "z0"), ("node_type", "blobnode"))
            .Query("C")
            .Is(TwoIdcs, 0.4, ("idc", "z0"), ("node_type", "blobnode"))
            .Is(Healthy, 0, ("idc", "z0"), ("node_type", "blobnode"))
            .Query("D")
            .Is(TwoIdcs, 1, ("idc", "z1"), ("node_type", "blobnode"))
            .Is(TwoIdcs, 0, ("idc", "z0"), ("node_type", "blobnode"))
            .Query("E")
            .Is(Repairing, 1, ("idc", "z0"), ("node_type", "blobnode"))
            .Query("F")
            .Is(Repairing, 1, ("idc", "z0"), ("node_type", "blobnode"))
            .Query("G")
            .Is(Repairing, 1, ("idc", "z0"), ("node_type", "blobnode"))
            .Is(Healthy, 0, ("idc", "z0"), ("node_type", "blobnode"))
            .Panel("Disks by measured health")
            .Is(Ineffective, 1, ("state", "corrupt"))
            .None(Healthy, ("state", "corrupt"))
            .Panel("Unusable disks")
            .Is(TwoIdcs, 6, ("state", "silent"))
            .Is(TwoIdcs, 1, ("state", "broken"))
            .Is(Healthy, 0, ("state", "broken"));
    }

    private static void Tasks(FactList facts, DashboardClusters clusters) =>
        facts
            .Panel("Time since a request worked")
            .Within(Healthy, 0, 15, ("endpoint", "put"))
            .None(Beside)
            .Panel("Duration of requests")
            .Within(Healthy, 0, 1, ("endpoint", "get"))
            .None(Beside)
            .Panel("Disks that wait")
            .Is(Repairing, 2)
            .Is(Healthy, 0)
            .Query("B")
            .Is(Repairing, 1)
            .Is(Healthy, 0)
            .Panel("Time since the last progress")
            .Within(Repairing, 1, 600)
            .None(Healthy)
            .Query("B")
            .Within(Repairing, 1, 600)
            .None(RepairOff)
            .Panel("Switches")
            .Is(RepairOff, 1, ("task", "disk_repair"), ("state", "disabled"))
            .Is(Ineffective, 1, ("task", "balance"), ("state", "ineffective"))
            .Is(QuorumLost, 1, ("task", "balance"), ("state", "unknown"))
            .Query("B")
            .Is(RepairOff, 1, ("task", "disk_repair"))
            .Is(Elected, 0, ("task", "balance"))
            .None(Healthy)
            .Panel("Services")
            .Is(Healthy, 1, ("service", "scheduler"), ("idc", "z0"))
            .Is(NoScheduler, 0, ("service", "scheduler"), ("idc", "z0"))
            .Query("B")
            .Is(NoScheduler, 1, ("service", "scheduler"), ("idc", "z0"))
            .Is(Healthy, 0, ("service", "proxy"), ("idc", "z2"))
            .Panel("Processes that are not healthy")
            .Is(NoScheduler, 1, ("service", "scheduler"), ("idc", "z0"))
            .None(Healthy)
            .Panel("Volumes that can be allocated")
            .Within(Healthy, 1, 100)
            .Query("B")
            .Is(Healthy, 100)
            .Panel("Volumes by status")
            .Within(Healthy, 1, 100, ("status", "idle"))
            .Is(Healthy, 0, ("status", "unlocking"))
            .Panel("Jobs done")
            .Is(Worked, 0, ("disk_id", "6"), ("task", "disk_repair"))
            .Is(Worked, 0, ("disk_id", "7"), ("task", "disk_drop"))
            .Panel("Units the worst volume can lose")
            .Is(Healthy, 6)
            .Is(RepairOff, 5)
            .Panel("Degraded volumes")
            .Is(Healthy, 0)
            .Within(RepairOff, 1, 100)
            .Panel("Waiting jobs")
            .Within(Worked, 1, 100, ("task", "disk_repair"))
            .Within(Worked, 1, 100, ("task", "disk_drop"))
            .Panel("Disks to repair or drop")
            .Is(Worked, 0, ("disk_id", "6"), ("task", "disk_repair"))
            .Is(Worked, 0, ("disk_id", "7"), ("task", "disk_drop"))
            .None(Healthy)
            .Query("B")
            .Within(Worked, 1, 100, ("disk_id", "6"), ("task", "disk_repair"))
            .Query("C")
            .None(Worked, ("disk_id", "6"))
            .Within(Progressing, 0.1, 60, ("disk_id", "6"), ("task", "disk_repair"))
            .Query("D")
            // No remaining time is estimated for a repair that has finished no job.
            .None(Worked, ("disk_id", "6"))
            .Within(Progressing, 10, 6000, ("disk_id", "6"), ("task", "disk_repair"))
            .Query("E")
            .Within(Worked, 0, 600, ("disk_id", "6"), ("task", "disk_repair"))
            .Panel("Chunks used, by disk")
            .Within(Healthy, 0.3, 0.36)
            .Query("B")
            .Within(Healthy, 0.34, 0.4)
            .Query("C")
            .Within(Healthy, 0.3, 0.4, ("idc", "z0"))
            .Panel("Volumes by units left to lose")
            .Is(Worked, 0)
            .None(Beside)
            .Query("B")
            .Is(Worked, 0)
            .Query("C")
            .Is(Worked, 0)
            .Query("D")
            .Within(Worked, 1, 100)
            .Panel("Hosts short of chunks")
            .Is(Worked, 1)
            .Is(Healthy, 0)
            .Panel("Hosts with few free chunks")
            .Within(Worked, 0, 100, ("host", clusters.Sim(Worked).GetBlobnodes("z2").ElementAt(1)), ("idc", "z2"))
            .None(Healthy)
            .Query("B")
            .Within(Worked, 0, 0.1, ("host", clusters.Sim(Worked).GetBlobnodes("z2").ElementAt(1)), ("idc", "z2"));
}
