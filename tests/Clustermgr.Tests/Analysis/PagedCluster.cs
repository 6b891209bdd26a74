using Clustermgr.Configuration;
using Clustermgr.Sources.Sidecars;
using Clustermgr.Sources.Volumes;
using static ClustermgrExporter.Tests.Support.Cluster;

namespace Clustermgr.Tests.Analysis;

/// <summary>Plays faults through the whole analysis, in rounds of 15 s. Each of three IDCs has a proxy, and two racks
/// of two blobnodes with two disks. Blobnode 12 is the third of z1, at 10.1.1.2, and has the disks 121 and 122.
/// </summary>
/// <remarks>A script has phases such as "60 down=1 proxy=0, 120": seconds, and the faults that hold meanwhile. A fault
/// selects the things whose number begins with its value, so down=1 stops all blobnodes of z1. Some words also set up
/// the whole script: dns (access services from DNS), canary, EC6P6 (no spare host), stored (an earlier process saw disk
/// 121 fail a day ago), and already (the first phase began before the exporter).</remarks>
internal sealed class PagedCluster
{
    private const int Round = 15,
        WarmUp = 180;

    private const string Canary = "access0:9500";

    private static readonly DiskReading[] Disks =
    [
        .. from idc in Enumerable.Range(0, 3)
        from host in Enumerable.Range(0, 4)
        from disk in Enumerable.Range(1, 2)
        select new DiskReading(
            (ulong)((100 * idc) + (10 * host) + disk),
            $"http://10.1.{idc}.{host}:8889",
            $"/data{disk}",
            $"z{idc}",
            $"r{host / 2}",
            Readonly: false
        )
        {
            FreeChunks = 100,
            UsedChunks = 10,
        },
    ];

    private static readonly ServiceInstance[] Blobnodes =
    [
        .. Disks.Select(disk => new ServiceInstance("BLOBNODE", disk.Host, disk.Idc)).Distinct(),
    ];

    private static readonly ServiceInstance[] Proxies =
    [
        .. Enumerable.Range(0, 3).Select(idc => new ServiceInstance("PROXY", $"http://10.3.{idc}.0:9600", $"z{idc}")),
    ];

    private readonly ClusterTracker _tracker = new(ClusterMemory.None);
    private readonly Dictionary<ulong, long> _operations = [];
    private readonly List<string> _changes = [];
    private readonly List<(int Seconds, PageList Paging)> _rounds = [];
    private string[] _faults = [];
    private int _seconds = -WarmUp;
    private int _unitsLeft = 150;

    private PagedCluster(int accessServices, ExporterRole role, string script) =>
        Analysis = new(
            Of(
                new AnalysisSettings(new() { SchedulerInterval = TimeSpan.FromSeconds(30) }) { Role = role },
                "a",
                "b",
                "c"
            ) with
            {
                CodeModes = new([
                    new(
                        CodeMode.Find(script.Contains("EC6P6", StringComparison.Ordinal) ? "EC6P6" : "EC6P3"),
                        0,
                        long.MaxValue
                    ),
                ]),
                Access = new([
                    .. from number in Enumerable.Range(0, accessServices)
                    select new AccessRecord(new($"http://access{number}:9500"), IsCanary: false)
                    {
                        Listing = new([1], []),
                    },
                ])
                {
                    AreFromDns = script.Contains("dns", StringComparison.Ordinal),
                },
                Disks = script.Contains("stored", StringComparison.Ordinal)
                    ? DiskRecords.Restore(
                        ImmutableDictionary<ulong, DateTimeOffset?>.Empty.Add(121, Start.AddDays(-1)),
                        false
                    )
                    : DiskRecords.None,
                Canaries = script.Contains("canary", StringComparison.Ordinal) ? [new(Canary)] : [],
            }
        );

    public ClusterAnalysis Analysis { get; private set; }

    /// <summary>When each page opened, with its scope, and when it resolved.</summary>
    public string Timeline => string.Join(", ", _changes);

    private DateTimeOffset Now => Start.AddSeconds(_seconds + WarmUp);

    /// <summary>Plays the script after three healthy minutes.</summary>
    public static PagedCluster Play(string script, int accessServices = 0, ExporterRole? role = null)
    {
        var cluster = new PagedCluster(accessServices, role ?? new CentralExporter(), script);
        var earlier = script.Split(", ")[0].Split(' ') is [_, "already", .. var faults] ? faults : [];
        foreach (
            var words in $"{WarmUp} {string.Join(' ', earlier)}, {script}".Split(", ").Select(phase => phase.Split(' '))
        )
        {
            cluster._faults = words[1..];
            var end = cluster._seconds + int.Parse(words[0], CultureInfo.InvariantCulture);
            for (; cluster._seconds < end; cluster._seconds += Round)
            {
                cluster.Poll();
            }
        }
        return cluster;
    }

    public static string Name(PageKey key) => $"{key.Kind} {key.Subject}".TrimEnd();

    /// <summary>Returns each new value of something about the pages, with its time. Null values are left out.</summary>
    public string Trace(Func<PageList, object?> select) =>
        string.Join(
            ", ",
            _rounds
                .Select(round => (round.Seconds, Text: $"{select(round.Paging)}"))
                .Aggregate(ImmutableList<(int Seconds, string Text)>.Empty, (changes, round) =>
                    changes.LastOrDefault().Text == round.Text ? changes : changes.Add(round)
                )
                .Where(change => change.Text.Length > 0)
                .Select(change => $"{change.Seconds} {change.Text}")
        );

    private void Poll()
    {
        var before = Analysis.Paging;
        var snapshot = ReadSidecar(RunCanary(ReadAccess(ReadHosts(ReadDisks(ReadMembers(Analysis.Snapshot))))));
        snapshot = CountLostUnits(snapshot);
        Analysis = _tracker.Advance(Analysis, snapshot with { At = Now });
        _rounds.AddRange(_seconds < 0 ? [] : [(_seconds, Analysis.Paging)]);
        _changes.AddRange([
            .. from page in Analysis.Paging.Open
            where !before.IsOpen(page.Key)
            select $"{_seconds} +{Name(page.Key)}{(page.Scope is { } scope ? $" ({scope})" : "")}",
            .. from page in before.Open where !Analysis.Paging.IsOpen(page.Key) select $"{_seconds} -{Name(page.Key)}",
        ]);
    }

    private bool Has(string fault, string number = "") =>
        _faults.Any(word =>
            word.Split('=') is var parts
            && parts[0] == fault
            && (parts is [_] || number.StartsWith(parts[1], StringComparison.Ordinal))
        );

    private bool Has(string fault, DiskReading disk) => Has(fault, $"{disk.Id:000}");

    private bool Has(string fault, ServiceInstance host) =>
        Has(fault, string.Concat(new Uri(host.Host).Host.Split('.')[2..]));

    private ClusterSnapshot ReadMembers(ClusterSnapshot snapshot)
    {
        IdcReading[] idcs =
        [
            .. from idc in Disks.GroupBy(disk => disk.Idc)
            let expired = idc.Count(disk => Has("down", disk) || Has("expired", disk))
            let broken = idc.Count(disk => Has("broken", disk))
            let repairing = idc.Count(disk => Has("repairing", disk))
            select new IdcReading
            {
                Idc = idc.Key,
                Total = idc.Count(),
                Available = idc.Count() - expired - broken - repairing,
                Expired = expired,
                Broken = broken,
                Repairing = repairing,
            },
        ];
        ulong[] nodes = [1, 2, 3];
        var hasQuorum = nodes.Count(IsRunning) > 1 && !Has("election");
        foreach (var node in nodes)
        {
            var reading = (
                node == 1 && hasQuorum
                    ? Leader(
                        1,
                        5,
                        [.. nodes.Select(peer => Peer(peer, IsRunning(peer) && !Has("isolated", $"{peer}")))]
                    )
                    : Follower(node, 5, hasQuorum && !Has("isolated", $"{node}") ? 1UL : 0)
            ).WithSpace(idcs);
            // Writes need three blobnodes in each IDC.
            var isFull = Has("full", $"{node}") || idcs.Any(idc => idc.Expired > 2);
            reading = reading with
            {
                ReadOnly = Has("read-only", $"{node}"),
                Blobnodes = reading.Blobnodes! with { Writable = isFull ? 0 : 400 },
                Shardnodes = Has("expired-shardnodes")
                    ? new()
                    {
                        Idcs =
                        [
                            new()
                            {
                                Idc = "z1",
                                Total = 4,
                                Available = 4,
                                Expired = 4,
                            },
                        ],
                    }
                    : null,
            };
            snapshot = snapshot.Apply(
                (int)node - 1,
                IsRunning(node) ? Ok(reading, _seconds + WarmUp)
                    : Has("stopped", $"{node}")
                        ? new Answer<StatReading>(Outcome.Refused, null, "refused", Now, default)
                    : new Answer<StatReading>(Outcome.Timeout, null, "timeout", Now, TimeSpan.FromSeconds(3))
                    {
                        Unresponsiveness = Has("off", $"{node}")
                            ? Unresponsiveness.Unreachable
                            : Unresponsiveness.Hangs,
                    }
            );
        }
        return snapshot
            .ApplyQuorum(hasQuorum)
            .Apply(TaskReading.DiskRepair, new SwitchReading(Has("no-repair") ? "false" : "true"), Now);

        bool IsRunning(ulong node) => !Has("stopped", $"{node}") && !Has("frozen", $"{node}") && !Has("off", $"{node}");
    }

    private ClusterSnapshot ReadDisks(ClusterSnapshot snapshot)
    {
        var normal = Disks
            .Where(disk => !Has("broken", disk) && !Has("repairing", disk) && !Has("repaired", disk))
            .ToList();
        var counters = snapshot.DiskIo;
        foreach (var host in normal.Where(disk => !Has("down", disk)).GroupBy(disk => disk.Host))
        {
            counters = counters.Add(host.Key, host.ToDictionary(disk => disk.Id, Count), Now);
        }
        foreach (var disk in normal.Where(disk => Has("unread", disk)))
        {
            var (known, io) = (counters.ByHost[disk.Host], counters.Find(disk.Host, disk.Id)!);
            counters = counters with
            {
                ByHost = counters.ByHost.SetItem(disk.Host, known.Replace(io, io with { ReadFailure = "timeout" })),
            };
        }
        counters = counters with
        {
            HeldBack = normal
                .Where(disk => Has("held-back", disk))
                .GroupBy(disk => disk.Host)
                .ToImmutableDictionary(host => host.Key, host => HeldBackDisks.Create(host.Key, 1, [.. host])),
        };
        snapshot = snapshot.Apply(new HostChunks(Now, Now).Add(new([.. normal], 0), Now).Complete(Now));
        snapshot = Has("no-lists")
            ? snapshot
            : snapshot.Fold(
                (DiskState.Broken, List("broken")),
                (DiskState.Repairing, List("repairing")),
                (DiskState.Repaired, List("repaired"))
            );
        foreach (var record in snapshot.Disks.Disks.Where(_ => Has("moving") || Has("not-moving")))
        {
            snapshot = snapshot.ApplyUnits(record, _unitsLeft -= Has("moving") ? 1 : 0, Now);
        }
        snapshot = Has("no-scheduler")
            ? snapshot.ApplySchedulerFailure(Outcome.Refused, "refused", Now, leaderAnswers: false)
            : snapshot with
            {
                Scheduler = new() { Outcome = Outcome.Ok, LeaderAnswers = true },
            };
        return snapshot with
        {
            DiskIo = counters,
            ShardnodeDisks = new([
                .. List("shardnode").Rows.Select(disk => new DiskRecord(disk, DiskState.Broken, default)),
            ]),
        };

        DiskList List(string fault) => new(Now, [.. Disks.Where(disk => Has(fault, disk))], Truncated: false);

        DiskCounters Count(DiskReading disk)
        {
            var isHung = Has("hung", disk);
            var done = _operations[disk.Id] = _operations.GetValueOrDefault(disk.Id) + (isHung ? 0 : 100);
            var counted = new DiskCounters();
            counted.Pools[1] = new(isHung ? done + 1 : done, done, done * 8);
            return counted;
        }
    }

    /// <summary>With "lost=2", one volume has two units on the disks that were unavailable a round earlier.</summary>
    private ClusterSnapshot CountLostUnits(ClusterSnapshot snapshot)
    {
        var lost = Enumerable.Range(1, 9).FirstOrDefault(units => Has("lost", $"{units}"));
        var damage = new VolumeDamage(snapshot.CodeModes.Only!.Number, lost, lost, lost);
        return snapshot with
        {
            LostUnits =
                lost == 0
                    ? LostUnits.None
                    : new([.. Analysis.Storage.DiskMap.Unavailable], LostUnits.None.Counts.Add(damage, 1), []),
        };
    }

    private ClusterSnapshot ReadHosts(ClusterSnapshot snapshot) =>
        snapshot
            .Apply(
                ServiceRecord.Create(
                    ServiceRecord.Blobnode,
                    Blobnodes,
                    new([.. Blobnodes.Where(host => !Has("down", host) && !Has("expired", host))]),
                    Now
                )
            )
            .WithProxies(Proxies, proxy => !Has("proxy", proxy), Now)
            .Probed(
                Now,
                [
                    .. Blobnodes.Select(host => (host.Host, Probe(Has("down", host)))),
                    .. Proxies.Select(proxy => (proxy.Host, Probe(Has("proxy", proxy) || Has("blocked", proxy)))),
                ]
            );

    /// <summary>Each access service gets 100 writes and 100 reads a round.</summary>
    private ClusterSnapshot ReadAccess(ClusterSnapshot snapshot) =>
        snapshot with
        {
            Access = snapshot.Access with
            {
                All =
                [
                    .. from access in snapshot.Access.All
                    let number = access.Url.Host[^1..]
                    let probed = access with
                    {
                        Probes = access.Probes.Add(
                            new(Has("stuck", number) ? ProbeOutcome.Hung : Probe(Has("dead", number))),
                            [],
                            Now
                        ),
                    }
                    let counters = new AccessCounters(
                        Add(
                            access.Counters?.Writes,
                            Has("writes", number) ? 100
                                : Has("some-writes", number) ? 30
                                : 0
                        ),
                        Add(access.Counters?.Reads, Has("reads", number) ? 100 : 0),
                        0,
                        1
                    )
                    {
                        HasSuccesses = true,
                    }
                    select Has("dead", number) || Has("stuck", number) ? probed : probed.Add(counters, Now, Now),
                ],
            },
        };

    private ClusterSnapshot RunCanary(ClusterSnapshot snapshot)
    {
        var isLeaderless = Analysis.Diagnosis.IsLeaderlessForClients;
        return snapshot
            .ApplyCanary(Canary, null, CanaryStep.Put, Attempt("put"), isLeaderless)
            .ApplyCanary(Canary, null, CanaryStep.Get, Attempt("get"), isLeaderless);

        CanaryAttempt Attempt(string step) =>
            new(Now, default, Has("canary", step) ? "broken" : "") { IsAnswered = true };
    }

    /// <summary>With "clear=quorum_down", the sidecar of member a votes 0 on that kind of page.</summary>
    private ClusterSnapshot ReadSidecar(ClusterSnapshot snapshot)
    {
        PageLabels[] clear =
        [
            .. from word in _faults
            where word.StartsWith("clear=", StringComparison.Ordinal)
            select new PageLabels(word["clear=".Length..], "", "", ""),
        ];
        return snapshot with
        {
            Sidecars = clear is []
                ? []
                :
                [
                    new(
                        "a",
                        1,
                        SidecarState.Voting,
                        new("prod", 9998, clear, [], [], PolledAt: "now", Access: [], NodeId: "1")
                    ),
                ],
        };
    }

    private static RequestCount Add(RequestCount? before, int failed) =>
        new((before?.Succeeded ?? 0) + 100 - failed, (before?.Failed ?? 0) + failed);

    private static ProbeOutcome Probe(bool isDown) => isDown ? ProbeOutcome.Refused : ProbeOutcome.Answers;
}
