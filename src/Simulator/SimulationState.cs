namespace ClustermgrSimulator;

/// <summary>The state and periodic work of a simulated cluster. Not thread-safe: guarded by the cluster's
/// lock.</summary>
internal sealed class SimulationState
{
    public const string ReadOnlyKey = "cluster_readonly";

    private const ulong RaftStream = 1,
        FleetStream = 2,
        VolumeStream = 3,
        RefreshStream = 4,
        ErrorStream = 5;

    /// <summary>If more disks than this stop sending heartbeats at once, expiry no longer lowers volume health
    /// scores.</summary>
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
        Switches = (options.Switches ?? GetSwitchKeys(options).ToDictionary(key => key, _ => "true")).ToDictionary();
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
            Clock.Schedule(phase, () => RefreshPeriodically(member));
        }
        Scheduler = new SimulatedScheduler(this);
        Access = new SimulatedAccess(this);
        Work = new BackgroundWork(this);
        if (options.SchedulersRun)
        {
            Scheduler.Start();
        }
    }

    public SimulatorOptions Options { get; }

    /// <summary>The simulation's internal clock. It catches up with the external TimeProvider one timer at a
    /// time.</summary>
    public ManualClock Clock { get; }
    public RaftGroup Raft { get; }
    public DiskInventory Inventory { get; }
    public VolumeSet Volumes { get; }
    public Heartbeats Heartbeats { get; }
    public List<SimulatedService> Services { get; }
    public SimulatedScheduler Scheduler { get; }
    public SimulatedAccess Access { get; }
    public BackgroundWork Work { get; }
    public Firewall Firewall { get; set; }

    public LargeMode LargeMode { get; set; }
    public Dictionary<string, string> Switches { get; }

    public DateTimeOffset Now => Clock.GetUtcNow();

    public RandomSource CreateRandom(ulong purpose, ulong occasion = 0) =>
        RandomSource.CreateFor(Options.Seed, purpose, occasion);

    /// <summary>Adds a member to the raft configuration without starting its process. Replaces any member with the same
    /// id.</summary>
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
        Clock.Schedule(Options.RefreshInterval, () => RefreshPeriodically(member));
        Raft.OnLinksChanged();
    }

    /// <summary>Since June 2026, a key of the cluster overrides the members' files once it is set.</summary>
    public bool IsReadOnly(Member member) =>
        Options.Has(Difference.ReadOnlyKey) && Switches.TryGetValue(ReadOnlyKey, out var value)
            ? value == "true"
            : member.ReadOnly;

    /// <summary>Stores a task switch, or deletes it if the value is null. Returns false without a quorum.</summary>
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
        // Real members each undercount used chunks by a different, constant amount.
        var error = (long)(CreateRandom(ErrorStream, member.Id).NextDouble() * 4) * Inventory.Disks.Count / 12;
        member.Space = new JsonObject
        {
            ["space_stat"] = SpaceStat.Create(this, member, false, disk => Heartbeats.IsExpired(disk, member), error),
            ["shard_node_space_stat"] = Options.Has(Difference.Shardnodes)
                ? SpaceStat.Create(this, member, true, _ => false, 0)
                : null,
        }.OmitNulls();
    }

    private void RefreshPeriodically(Member member)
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
        Clock.Schedule(Options.RefreshInterval, () => RefreshPeriodically(member));
    }

    /// <summary>Returns the test for expired disks that the member applies when it computes volume health.</summary>
    public Func<Disk, bool> GetExpiryTest(Member member) =>
        Inventory.Disks.Count(disk => disk.Host.SilentSince is not null) <= MaxSilentDisksCounted
            ? disk => Heartbeats.IsExpired(disk, member)
            : _ => false;

    /// <summary>Computes can_alloc_volume for /stat. The leader's count drops to 0 only after the proxies have tried to
    /// allocate; a follower's count never drops.</summary>
    public int CountAllocatable(Member member)
    {
        if (member.Role != Role.Leader)
        {
            return Volumes.AllocatableAsKnown;
        }
        var isExpired = GetExpiryTest(member);
        _nothingAllocatableSince =
            Volumes.All.Exists(volume => volume.IsAllocatable(isExpired)) || TryCreateVolume(isExpired)
                ? null
                : _nothingAllocatableSince ?? Now;
        return Now - _nothingAllocatableSince >= Options.Timings.NextAllocation ? 0 : Volumes.AllocatableAsKnown;
    }

    /// <summary>A new volume takes an entry of the raft log.</summary>
    public bool TryCreateVolume(Func<Disk, bool> isExpired) =>
        Volumes.TryCreate(Inventory, isExpired) && Raft.Propose();

    /// <summary>Records when the quorum is lost and regained, because heartbeats are not stored without one. Call this
    /// after each simulation step.</summary>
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

    /// <summary>Whether the member has a recent heartbeat from the blobnode. Healthy blobnodes can expire while another
    /// member is hung or partitioned, and after a lost quorum until their next heartbeat.</summary>
    public bool IsHeard(string blobnode, Member member) =>
        Inventory.Blobnodes.Find(host => host.Url == blobnode) is not { } host
        || (
            !(_quorumBackAt is { } back && Now < host.GetNextHeartbeat(back, Options.Timings.HeartbeatInterval))
            && (
                Raft.Members.TrueForAll(other => other is { IsolatedAt: null, Hung: false })
                || !Heartbeats.IsExpired(host, member)
            )
        );

    /// <summary>Whether clustermgr lists the service instance as live in /service/get.</summary>
    public bool IsListedLive(SimulatedService service)
    {
        var expiry =
            service.Name == SimulatedAccess.Proxy ? Options.Timings.ProxyExpiry : Options.Timings.ServiceExpiry;
        return service.Online
            ? !(Now - Heartbeats.GetWaitingSince(service.Host) > Options.Timings.HeartbeatExpiry + expiry)
            : Now - service.OfflineSince < expiry;
    }

    /// <summary>Returns the task switches that exist in a clustermgr version.</summary>
    private static IEnumerable<string> GetSwitchKeys(SimulatorOptions options) =>
        [
            "disk_repair",
            "balance",
            "disk_drop",
            "blob_delete",
            "shard_repair",
            "volume_inspect",
            .. options.Has(Difference.DiskMetrics) ? ["data_inspect"] : Array.Empty<string>(),
            .. options.Has(Difference.Shardnodes) ? ["shard_disk_repair"] : Array.Empty<string>(),
            .. options.Has(Difference.ShardnodeDeletions) ? ["shard_node_blob_delete"] : Array.Empty<string>(),
        ];

    /// <summary>Creates the default service instances for the configured IDCs and hosts.</summary>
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
        foreach (var host in Inventory.Blobnodes)
        {
            yield return new SimulatedService("BLOBNODE", host.Url, host.Idc);
            // Only on CubeFS master are workers separate services; in releases they run inside the blobnodes.
            if (Options.Has(Difference.Workers))
            {
                yield return new SimulatedService("WORKER", host.Url.Replace(":8889", ":9910"), host.Idc);
            }
        }
    }
}
