using Clustermgr.Formatting;
using ClustermgrSimulator.Raft;
using ClustermgrSimulator.Storage;

namespace ClustermgrExporter.Scenarios.Dashboards;

/// <param name="Key">The values of the labels that identify the row; empty for a tile.</param>
/// <param name="CanBeKnown">False if no exporter could know the value, which may then be absent.</param>
internal sealed record TrueRow(string Key, double Min, double Max, bool CanBeKnown = true)
{
    public TrueRow(string key, double value)
        : this(key, value, value) { }
}

/// <summary>The true result of the queries that show one fact.</summary>
/// <param name="By">The labels that identify a row.</param>
internal sealed record TruePanel(string[] Queries, string[] By, Func<TrueCluster, IEnumerable<TrueRow>> Find)
{
    private const int Poll = 10,
        Lists = 60 + Poll;

    public static readonly ImmutableArray<TruePanel> All =
    [
        .. OfRaft(),
        .. OfClients(),
        .. OfStorage().Concat(OfRepairs()).Select(FromLists),
    ];

    /// <summary>The interval of the source, and one poll. Raft needs 20 s to notice a failure.</summary>
    public TimeSpan Lag { get; private init; } = TimeSpan.FromSeconds(20 + Poll);

    private Func<TrueCluster, bool> CanBeKnown { get; init; } = cluster => cluster.MembersUp > 0;

    public List<TrueRow> GetRows(TrueCluster cluster) =>
        [.. Find(cluster).Select(row => row with { CanBeKnown = row.CanBeKnown && CanBeKnown(cluster) })];

    private static TruePanel[] OfRaft() =>
        [
            Tile(cluster => cluster.Leaders, "cluster/Leader/A", "fleet/Clusters/C"),
            Flag(cluster => cluster.Leaders == 0, "fleet/No leader/A"),
            Flag(cluster => cluster.HasQuorum, "cluster/Quorum reads/A"),
            Tile(cluster => cluster.Margin, "cluster/Fault tolerance/A", "fleet/Clusters/E"),
            Flag(cluster => cluster.Margin <= 0, "fleet/No fault tolerance/A"),
            Tile(cluster => cluster.MembersUp, "fleet/Clusters/F") with
            {
                CanBeKnown = _ => true,
            },
            Flag(cluster => cluster.MembersUp == 0, "fleet/No member answers/A") with
            {
                CanBeKnown = _ => true,
            },
            Members("A", (_, member) => new(member.HttpHost, TrueCluster.Answers(member) ? 1 : 0)),
            Members("B", (_, member) => Reported(member, 1, $" {LabelNames.ToLabel(member.Role)}")),
            Members("C", (_, member) => Reported(member, 1, $" {member.Id}")),
            Members("D", (_, member) => Reported(member, member.Leader)),
            Members("E", (_, member) => Reported(member, member.Term)),
            Members("F", FindLag) with
            {
                CanBeKnown = cluster => cluster.CanBeListed,
            },
            Members("G", FindSafety),
            Members("H", (cluster, member) =>
                new(member.HttpHost, cluster.GetSilence(member) - Poll, cluster.GetSilence(member) + Poll)
            ),
            Members("I", (_, member) => Reported(member, member.ReadOnly ? 1 : 0)),
        ];

    private static TruePanel[] OfClients() =>
        [
            new(["cluster/Clients write/A", "fleet/Clusters/D"], [], cluster => [FindWrites(cluster)]),
            Flag(cluster => cluster.FailedShare >= 0.05, "fleet/Clients cannot write/A"),
        ];

    private static TruePanel[] OfStorage() =>
        [
            Tile(
                cluster => cluster.Disks.Count(TrueCluster.IsOutOfService),
                "cluster/Broken disks/A",
                "fleet/Clusters/G"
            ),
            Tile(cluster => cluster.Disks.Count(TrueCluster.HoldsData), "cluster/Broken disks/B"),
            Flag(cluster => cluster.Disks.Exists(TrueCluster.IsOutOfService), "fleet/With broken disks/A"),
            Tile(
                cluster => cluster.Disks.Where(IsLost).DistinctBy(disk => disk.Host.Idc).Count(),
                "cluster/IDCs with lost disks/A"
            ),
            Tile(cluster => cluster.RepairSwitch, "cluster/Disk repair/A", "fleet/Clusters/H"),
            Flag(cluster => cluster.RepairSwitch < 0, "fleet/Repair off with broken disks/A"),
            Tile(cluster => cluster.StoppedTasks, "cluster/Tasks not running/A"),
            Tile(cluster => cluster.LostUnits.Count(), "cluster/Degraded volumes/A"),
            Tile(
                cluster => 6 - cluster.LostUnits.DefaultIfEmpty().Max(),
                "cluster/Units the worst volume can lose/A",
                "fleet/Clusters/L"
            ),
            Tile(cluster => cluster.GetSpace("used_space"), "cluster/Capacity/A"),
            Tile(cluster => cluster.GetSpace("total_space"), "cluster/Capacity/B"),
            Tile(cluster => cluster.GetSpace("writable_space"), "cluster/Capacity/C"),
            Tile(cluster => cluster.WritableShare, "fleet/Clusters/I"),
            Flag(cluster => cluster.IsFull && cluster.WritableShare < 0.05, "fleet/Nearly full/A"),
            // A forecast needs six hours of samples, so any value would be invented.
            new(["fleet/Clusters/J"], [], _ => []),
            new(["cluster/Disks that are not normal/A"], ["disk_id", "state"], cluster =>
                FindAbnormal(cluster).DefaultIfEmpty(new("", 0))
            ),
            Idcs("A", disks => disks.Count()),
            Idcs("B", disks => disks.Count(disk => TrueCluster.HoldsData(disk) && !IsLost(disk) && !disk.Readonly)),
            Idcs("C", disks => (double)disks.Count(TrueCluster.IsSilent) / disks.Count(TrueCluster.HoldsData)),
            Idcs("D", disks =>
                disks.Count(disk => disk.Status == SimulatedDiskStatus.Broken || TrueCluster.IsHung(disk))
            ),
            Idcs("E", disks => disks.Count(disk => disk.Status == SimulatedDiskStatus.Repairing)),
            Idcs("F", disks => disks.Count(disk => disk.Readonly)),
            Idcs("G", disks => disks.Count(disk => disk.Dropping)),
        ];

    private static TruePanel[] OfRepairs() =>
        [
            Repairs(FindShareDone, "cluster/Disks to repair or drop/A", "cluster/Jobs done/A"),
            Repairs((_, repair) => new("", repair.Left), "cluster/Disks to repair or drop/B"),
            Repairs(
                (cluster, repair) => Estimate(cluster, repair, 60 / GetJobSeconds(cluster)),
                "cluster/Disks to repair or drop/C"
            ),
            Repairs(
                (cluster, repair) => Estimate(cluster, repair, repair.Left * GetJobSeconds(cluster)),
                "cluster/Disks to repair or drop/D"
            ),
            Repairs((cluster, repair) => Age(cluster.GetPause(repair)), "cluster/Disks to repair or drop/E"),
            new(["cluster/Waiting jobs/A"], ["task"], cluster =>
                [new("disk_repair", cluster.Repairs.Values.Sum(repair => repair.Left)), new("disk_drop", 0)]
            ),
            // A job moves 12 MiB. The counter is read once a minute, so a short range may see two minutes at once.
            new(["cluster/Speed of tasks/A"], ["task"], cluster =>
                [
                    new("disk_repair", 0, 2 * (12 << 20) / GetJobSeconds(cluster), CanBeKnown: false),
                    new("disk_drop", 0, 0, CanBeKnown: false),
                ]
            ),
            // No incident has deletions, or shards to repair.
            new(["cluster/Backlog in Kafka/A"], ["topic"], _ =>
                [new("blob_delete", 0, 0, CanBeKnown: false), new("shard_repair", 0, 0, CanBeKnown: false)]
            ),
            Tile(cluster => cluster.Repairs.Count, "cluster/Disks that wait/A"),
            Tile(cluster => cluster.Disks.Count(disk => disk.Dropping), "cluster/Disks that wait/B"),
            new(["cluster/Time since the last progress/A"], [], cluster =>
                cluster.Repairs.Values.Select(cluster.GetPause).Order().Take(1).Select(Age)
            ),
            // No incident drops a disk.
            new(["cluster/Time since the last progress/B"], [], _ => []),
        ];

    private static TruePanel FromLists(TruePanel panel) =>
        panel with
        {
            Lag = TimeSpan.FromSeconds(Lists),
            CanBeKnown = cluster => cluster.CanBeListed,
        };

    private static TruePanel Tile(Func<TrueCluster, double> find, params string[] queries) =>
        new(queries, [], cluster => [new("", find(cluster))]);

    private static TruePanel Flag(Func<TrueCluster, bool> holds, string query) =>
        Tile(cluster => holds(cluster) ? 1 : 0, query);

    private static TruePanel Members(string column, Func<TrueCluster, Member, TrueRow> find) =>
        new([$"cluster/Members/{column}"], ["member", "state", "node_id"], cluster =>
            cluster.State.Raft.Members.Select(member => find(cluster, member))
        );

    private static TruePanel Idcs(string column, Func<IEnumerable<Disk>, double> count) =>
        new([$"cluster/Disks by IDC/{column}"], ["idc"], cluster =>
            cluster.Disks.GroupBy(disk => disk.Host.Idc, (idc, disks) => new TrueRow(idc, count(disks)))
        );

    private static TruePanel Repairs(Func<TrueCluster, TrueRepair, TrueRow> find, params string[] queries) =>
        new(queries, ["disk_id"], cluster =>
            cluster.Repairs.Select(repair => find(cluster, repair.Value) with { Key = $"{repair.Key}" })
        );

    private static TrueRow Reported(Member member, double value, string label = "") =>
        new(member.HttpHost + label, value, value, TrueCluster.Answers(member));

    /// <summary>A partitioned member fails all writes on and off, which is shown as "in part".</summary>
    private static TrueRow FindWrites(TrueCluster cluster) =>
        cluster.FailedShare switch
        {
            < 0.05 => new("", 1),
            < 0.9 => new("", 0.001, 0.999),
            _ => new("", 0, cluster.State.Raft.Members.Exists(member => member.IsolatedAt is not null) ? 0.999 : 0),
        };

    private static TrueRow FindLag(TrueCluster cluster, Member member) =>
        Reported(member, (double)cluster.State.Raft.Members.Max(other => other.LastIndex) - member.LastIndex);

    private static TrueRow FindSafety(TrueCluster cluster, Member member)
    {
        var raft = cluster.State.Raft;
        var others = raft.Voters.Count(other => other != member && raft.ServingLeader?.Reaches(other) is true);
        return new(member.HttpHost, others >= 2 ? 1 : 0);
    }

    private static bool IsLost(Disk disk) => TrueCluster.IsOutOfService(disk) || TrueCluster.IsSilent(disk);

    /// <summary>The value is when the state was first listed, in milliseconds; 0 for a measured state.</summary>
    private static IEnumerable<TrueRow> FindAbnormal(TrueCluster cluster) =>
        [
            .. from disk in cluster.Disks
            where disk.Status != SimulatedDiskStatus.Normal
            let since = cluster.GetSince(disk).ToUnixTimeMilliseconds()
            select new TrueRow(
                $"{disk.Id} {LabelNames.ToLabel(disk.Status)}",
                since - (1000 * Poll),
                since + (1000 * Lists)
            ),
            .. cluster.Disks.Where(TrueCluster.IsHung).Select(disk => new TrueRow($"{disk.Id} hung", 0)),
        ];

    /// <summary>No exporter can count the units that moved before it first listed the disk.</summary>
    private static TrueRow FindShareDone(TrueCluster cluster, TrueRepair repair)
    {
        double done = repair.Total - repair.Left;
        return new("", Math.Max(0, done - (Lists / GetJobSeconds(cluster))) / repair.Total, done / repair.Total);
    }

    /// <summary>A rate needs three minutes of progress, and may be off by a third.</summary>
    private static TrueRow Estimate(TrueCluster cluster, TrueRepair repair, double value) =>
        new(
            "",
            value * 2 / 3,
            value * 4 / 3,
            repair.Left > 0 && (repair.Total - repair.Left) * GetJobSeconds(cluster) >= 180
        );

    private static TrueRow Age(double seconds) => new("", seconds - Lists, seconds + Lists);

    private static double GetJobSeconds(TrueCluster cluster) => cluster.State.Options.Timings.RepairJob.TotalSeconds;
}
