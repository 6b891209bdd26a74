using ClustermgrSimulator.Access;
using ClustermgrSimulator.Faults;
using ClustermgrSimulator.Raft;
using ClustermgrSimulator.Storage;

namespace ClustermgrExporter.Scenarios.Dashboards;

/// <summary>The repair of one disk, or its wait for a repair.</summary>
internal sealed record TrueRepair(int Total, int Left, DateTimeOffset AdvancedAt);

/// <summary>What the dashboards are meant to show, from the internal state of the simulator.</summary>
internal sealed class TrueCluster(SimulatedCluster cluster)
{
    private readonly Dictionary<ulong, DateTimeOffset> _answeredAt = [];
    private readonly Dictionary<(uint, SimulatedDiskStatus), DateTimeOffset> _since = [];
    private SentRequests _sent;

    public SimulationState State => cluster.State;
    public List<Disk> Disks => State.Inventory.Disks;
    public Dictionary<uint, TrueRepair> Repairs { get; private set; } = [];
    public double FailedShare { get; private set; }

    public bool HasQuorum => State.Raft.ServingLeader is not null;
    public int MembersUp => State.Raft.Members.Count(Answers);
    public bool CanBeListed => HasQuorum && MembersUp > 0;
    public int Margin => Truth.GetMargin(State) ?? State.Raft.Voters.Count(voter => voter.Alive) - 2;

    public int Leaders =>
        MembersUp == 0 ? -1
        : HasQuorum ? 1
        : 0;
    public int RepairSwitch =>
        State.Scheduler.IsEnabled("disk_repair") ? 1
        : Repairs.Count > 0 ? -1
        : 0;

    /// <summary>Every scheduler deletes blobs and repairs shards. Only the leading one runs the other tasks.</summary>
    public int StoppedTasks =>
        ((string[])["disk_repair", "balance", "disk_drop", "volume_inspect"]).Count(task =>
            !State.Scheduler.IsEnabled(task) || State.Scheduler.Leader is not { Online: true }
        ) + ((string[])["blob_delete", "shard_repair"]).Count(task => !State.Scheduler.IsEnabled(task));

    public IEnumerable<int> LostUnits => TrueSeries.CountMissing(State).Where(lost => lost > 0);
    public double WritableShare => GetSpace("writable_space") / (GetSpace("total_space") / 2);
    public bool IsFull =>
        Disks.GroupBy(disk => disk.Host.Idc).Any(idc => idc.Sum(disk => disk.Free) < 0.05 * idc.Sum(disk => disk.Size));

    public static bool Answers(Member member) =>
        member is { Listening: true, Hung: false } && member.Faults == MemberFaults.None;

    public static bool IsHung(Disk disk) =>
        disk is { Status: SimulatedDiskStatus.Normal, Device.Fault: DiskFault.Hung };

    public static bool IsOutOfService(Disk disk) => NeedsRepair(disk) || IsHung(disk);

    public static bool IsSilent(Disk disk) =>
        disk is { Status: SimulatedDiskStatus.Normal, Host.SilentSince: not null };

    public static bool HoldsData(Disk disk) => disk.Status < SimulatedDiskStatus.Repaired;

    /// <summary>Only the statistics know the space, so the leader's last refresh is the truth.</summary>
    public double GetSpace(string field) =>
        (long)(State.Raft.ServingLeader ?? State.Raft.Members[0]).Space["space_stat"]![field]!;

    public double GetSilence(Member member) => (State.Now - _answeredAt[member.Id]).TotalSeconds;

    public double GetPause(TrueRepair repair) => (State.Now - repair.AdvancedAt).TotalSeconds;

    public DateTimeOffset GetSince(Disk disk) => _since[(disk.Id, disk.Status)];

    /// <summary>Notes what has happened since the last call.</summary>
    public void Advance()
    {
        var sent = cluster.SendClientRequests();
        FailedShare = (sent.FailedWrites - _sent.FailedWrites) / Math.Max(1.0, sent.Writes - _sent.Writes);
        _sent = sent;
        State.Raft.Members.FindAll(Answers).ForEach(member => _answeredAt[member.Id] = State.Now);
        Disks.ForEach(disk => _since.TryAdd((disk.Id, disk.Status), State.Now));
        Repairs = Disks.Where(NeedsRepair).ToDictionary(disk => disk.Id, AdvanceRepair);
    }

    private static bool NeedsRepair(Disk disk) =>
        disk.Status is SimulatedDiskStatus.Broken or SimulatedDiskStatus.Repairing;

    private TrueRepair AdvanceRepair(Disk disk)
    {
        var left = State.Volumes.GetVolumesOn(disk).Count();
        var before = Repairs.GetValueOrDefault(disk.Id);
        return before?.Left == left ? before : new(Math.Max(before?.Total ?? 0, left), left, State.Now);
    }
}
