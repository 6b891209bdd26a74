using System.Text.Json.Nodes;
using ClustermgrSimulator.Access;
using ClustermgrSimulator.Scheduling;

namespace ClustermgrSimulator;

/// <summary>The state of a simulated cluster, and its periodic work. Not thread-safe: the cluster's gate guards
/// it.</summary>
internal sealed class SimulationState
{
    private const ulong RaftStream = 1,
        FleetStream = 2,
        VolumeStream = 3,
        RefreshStream = 4,
        ErrorStream = 5;

    /// <summary>When more disks fall silent at once, health scores stay as they are.</summary>
    private const int MaxSilentDisksCounted = 2000;

    private DateTimeOffset? _nothingAllocatableSince,
        _noQuorumSince,
        _quorumBackAt;

    public SimulationState(SimulatorOptions options, DateTimeOffset now)
    {
        Options = options;
        Clock = new ManualClock(now);
        var random = CreateRandom(RaftStream);
        var refreshRandom = CreateRandom(RefreshStream);
        Raft = new RaftGroup(options.Timings, random, Clock, options.WritesPerSecond);
        Inventory = new DiskInventory(options, CreateRandom(FleetStream), now);
        Volumes = new VolumeSet(options, Inventory, CreateRandom(VolumeStream));
        Services = [.. options.Services ?? CreateServices()];
        Heartbeats = new Heartbeats(this);
        Switches = (
            options.Switches ?? GetSwitchKeys(options.Version).ToDictionary(key => key, _ => "true")
        ).ToDictionary();
        for (var i = 1; i <= options.Members; i++)
        {
            var http = options.MemberHosts is { } hosts ? hosts[i - 1] : $"10.0.0.{i}:9998";
            Raft.Members.Add(new Member((ulong)i, http, $"10.0.0.{i}:10110") { Listed = true });
        }
        var first = options.FirstLeader ?? (ulong)(1 + random.NextInt(options.Members));
        Raft.Begin(Raft.Find(first)!, options.FirstTerm ?? (ulong)(2 + random.NextInt(7)), options.FirstIndex);
        foreach (var member in Raft.Members)
        {
            Refresh(member);
            var phase = refreshRandom.NextDelay(new Delay(TimeSpan.Zero, options.RefreshInterval));
            Clock.Schedule(phase, () => RefreshForEver(member));
        }
        Scheduler = new SimulatedScheduler(this);
        Access = new SimulatedAccess(this);
        if (options.SchedulersRun)
        {
            Scheduler.Start();
        }
    }

    public SimulatorOptions Options { get; }

    /// <summary>The time of the cluster, which follows that of its provider from event to event.</summary>
    public ManualClock Clock { get; }
    public RaftGroup Raft { get; }
    public DiskInventory Inventory { get; }
    public VolumeSet Volumes { get; }
    public Heartbeats Heartbeats { get; }
    public List<SimulatedService> Services { get; }
    public SimulatedScheduler Scheduler { get; }
    public SimulatedAccess Access { get; }
    public Firewall Firewall { get; set; }

    public LargeMode LargeMode { get; set; }
    public Dictionary<string, string> Switches { get; }

    public DateTimeOffset Now => Clock.GetUtcNow();

    public RandomSource CreateRandom(ulong purpose, ulong occasion = 0) =>
        RandomSource.CreateFor(Options.Seed, purpose, occasion);

    /// <summary>Lists a member whose process does not run yet. Replaces an earlier member with that id.</summary>
    public void Add(ulong id, string httpHost, string raftHost, bool learner)
    {
        Raft.Propose();
        Raft.Members.RemoveAll(m => m.Id == id);
        var member = new Member(id, httpHost, raftHost)
        {
            Listed = true,
            Learner = learner,
            StartedAt = Now,
            HeardAt = Now,
        };
        Raft.Members.Add(member);
        Refresh(member);
        Clock.Schedule(Options.RefreshInterval, () => RefreshForEver(member));
        Raft.OnLinksChanged();
    }

    /// <summary>Stores a switch; null makes it unset. False: not committed, there is no leader with a
    /// majority.</summary>
    public bool SetSwitch(string key, string? value)
    {
        if (!Raft.Propose())
        {
            return false;
        }
        if (value is null)
        {
            Switches.Remove(key);
        }
        else
        {
            Switches[key] = value;
        }
        return true;
    }

    public void Refresh(Member member)
    {
        Raft.AdvanceLog();
        Inventory.FillTo(Now);
        member.RefreshDue = false;
        // Members undercount used chunks differently, and keep on doing so.
        var error = (long)(CreateRandom(ErrorStream, member.Id).NextDouble() * 4) * Inventory.Disks.Count / 12;
        member.Space = new JsonObject
        {
            ["space_stat"] = SpaceStat.Create(
                Options,
                Inventory,
                false,
                disk => Heartbeats.IsExpired(disk, member),
                error
            ),
            ["shard_node_space_stat"] =
                Options.Version == ServerVersion.Master
                    ? SpaceStat.Create(Options, Inventory, shardnodes: true, _ => false, 0)
                    : null,
        }.OmitNulls();
    }

    private void RefreshForEver(Member member)
    {
        if (!Raft.Members.Contains(member))
        {
            return;
        }
        if (member.Alive)
        {
            Refresh(member);
        }
        else
        {
            member.RefreshDue = true;
        }
        Clock.Schedule(Options.RefreshInterval, () => RefreshForEver(member));
    }

    /// <summary>Which disks a member takes for silent when it judges volumes.</summary>
    public Func<Disk, bool> GetSilence(Member member) =>
        Inventory.Disks.Count(disk => disk.Host.SilentSince is not null) <= MaxSilentDisksCounted
            ? disk => Heartbeats.IsExpired(disk, member)
            : _ => false;

    /// <summary>The leader notices that nothing can be allocated when the proxies have tried it; the others never do.
    /// </summary>
    public int CountAllocatable(Member member)
    {
        if (member.Role != Role.Leader)
        {
            return Volumes.AllocatableAsKnown;
        }
        var silence = GetSilence(member);
        _nothingAllocatableSince =
            Volumes.All.Exists(volume => volume.IsAllocatable(silence)) || Volumes.TryCreate(Inventory, silence)
                ? null
                : _nothingAllocatableSince ?? Now;
        return Now - _nothingAllocatableSince >= Options.Timings.NextAllocation ? 0 : Volumes.AllocatableAsKnown;
    }

    /// <summary>Call it after each step: no heartbeat is stored without a quorum.</summary>
    public void TrackQuorum()
    {
        if (Raft.ServingLeader is null)
        {
            _noQuorumSince ??= Now;
            return;
        }
        _quorumBackAt = Now - _noQuorumSince > Options.Timings.HeartbeatExpiry ? Now : _quorumBackAt;
        _noQuorumSince = null;
    }

    /// <summary>Whether a member heard a blobnode lately: live ones expire while another member hangs or is
    /// partitioned, and after a lost quorum until their next heartbeat.</summary>
    public bool IsHeard(string blobnode, Member member) =>
        Inventory.Blobnodes.Find(host => host.Url == blobnode) is not { } host
        || (
            !(_quorumBackAt is { } back && Now < host.GetNextHeartbeat(back, Options.Timings.HeartbeatInterval))
            && (
                Raft.Members.TrueForAll(other => other is { IsolatedAt: null, Hung: false })
                || !Heartbeats.IsExpired(host, member)
            )
        );

    /// <summary>Whether clustermgr calls an instance live.</summary>
    public bool IsListedLive(SimulatedService service)
    {
        var expiry = service.Name == SimulatedAccess.Proxy ? Options.Timings.ProxyExpiry : TimeSpan.Zero;
        return service.Online
            ? !(Now - Heartbeats.GetWaitingSince(service.Host) > Options.Timings.HeartbeatExpiry + expiry)
            : Now - service.OfflineSince < expiry;
    }

    /// <summary>The switches that a version knows.</summary>
    private static IEnumerable<string> GetSwitchKeys(ServerVersion version) =>
        [
            "disk_repair",
            "balance",
            "disk_drop",
            "blob_delete",
            "shard_repair",
            "volume_inspect",
            .. version >= ServerVersion.V35 ? ["data_inspect"] : Array.Empty<string>(),
            .. version == ServerVersion.Master
                ? ["shard_disk_repair", "shard_node_blob_delete"]
                : Array.Empty<string>(),
        ];

    /// <summary>The services that a cluster of this size runs.</summary>
    private IEnumerable<SimulatedService> CreateServices()
    {
        foreach (var (i, idc) in Options.Idcs.Index())
        {
            if (i < 2)
            {
                yield return new SimulatedService(SimulatedScheduler.Service, $"http://10.2.{i}.1:9800", idc);
            }
            yield return new SimulatedService(SimulatedAccess.Proxy, $"http://10.3.{i}.1:9600", idc);
            yield return new SimulatedService(SimulatedAccess.Service, $"http://10.4.{i}.1:9500", idc);
        }
        foreach (var disk in Inventory.ShardnodeDisks)
        {
            yield return new SimulatedService("SHARDNODE", disk.Host.Url, disk.Host.Idc);
        }
        foreach (var host in Inventory.Blobnodes)
        {
            yield return new SimulatedService("BLOBNODE", host.Url, host.Idc);
            // In releases the workers run inside the blobnodes.
            if (Options.Version == ServerVersion.Master)
            {
                yield return new SimulatedService("WORKER", host.Url.Replace(":8889", ":9910"), host.Idc);
            }
        }
    }
}
