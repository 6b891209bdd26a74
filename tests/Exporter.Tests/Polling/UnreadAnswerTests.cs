namespace ClustermgrExporter.Tests.Polling;

/// <summary>Breaks each kind of answer of each role. No answer is not a good answer.</summary>
public sealed class UnreadAnswerTests
{
    private const int Member = 9998,
        Blobnode = 8889,
        Scheduler = 9800,
        Proxy = 9600,
        Access = 9500;

    private const string Stalled = "repair stalled; disk 9 broken",
        Dropping = "repair held; disk 9 readonly; disk 9 dropping";

    /// <summary>Each kind of request, with the faults that make the exporter send it.</summary>
    private static readonly Request[] Requests =
    [
        new("stat", Member, "/stat") { Alert = "QuorumDown|MonitoringBlind", IsGuarded = true },
        new("switches", Member, @"/config/get\?key=(?!code_mode).*")
        {
            Alert = "/config/get|QuorumDown",
            IsGuarded = true,
        },
        new("code modes", Member, @"/config/get\?key=code_mode") { IsGuarded = true },
        new("own code modes", Member, @"/config/get\?key=code_mode_extend") { HasOwnCodeMode = true, IsGuarded = true },
        new("normal disks", Member, @"/disk/list\?status=1&count=200(&marker.*)?")
        {
            Alert = "status=1",
            IsGuarded = true,
        },
        new("abnormal disks", Member, @"/disk/list\?status=[2-5].*") { Alert = "status=2", IsGuarded = true },
        new("dropping disks", Member, "/disk/droppinglist") { IsGuarded = true },
        new("new disks", Member, @"/disk/list\?count.*", "disk 9 repaired") { Alert = "/disk/list cannot" },
        new(
            "disks of a host",
            Member,
            @"/disk/list\?.*host=.*",
            "disk 1 broken; disk 9 broken; disk 17 broken; io 25 failing; repair stalled"
        )
        {
            Alert = "host=HOST",
        },
        new("units", Member, @"/volume/unit/list\?.*", Stalled) { Alert = "/volume/unit/list" },
        new("jobs", Member, @"/kv/list\?.*", Dropping) { Alert = "/kv/list" },
        new("active volumes", Member, @"/v2/volume/list\?.*", Dropping) { Alert = "/v2/volume/list" },
        new("volumes", Member, @"/volume/list\?.*") { Alert = "/volume/list", IsGuarded = true },
        new("services", Member, "/service/list") { IsGuarded = true },
        new("live services", Member, @"/service/get\?.*") { Alert = "/service/get", IsGuarded = true },
        new("blobnode probes", Blobnode, "/stat") { Alert = "blobnode processes" },
        new("blobnode metrics", Blobnode, "/metrics") { IsGuarded = true },
        new("bad shards", Blobnode, "/shard/stat/.*", "inspect 9 bad 3")
        {
            Version = ServerVersion.V35,
            Alert = "/shard/stat|DiskCorrupt",
        },
        new("inspection", Blobnode, "/inspect/stat.*", "inspect 9 bad 3") { Alert = "DiskCorrupt" },
        new("scheduler statistics", Scheduler, "/stats"),
        new("forwarded statistics", Scheduler, "/stats/leader|/leader/stats", "service SCHEDULER off z0")
        {
            Alert = "SchedulerLeaderDown",
        },
        new("scheduler metrics", Scheduler, "/metrics") { Version = ServerVersion.V36 },
        new("scheduler probes", Scheduler, "/") { Alert = "scheduler" },
        new("proxy probes", Proxy, "/") { Alert = "ClientsFail" },
        new("access metrics", Access, "/metrics") { Alert = "AccessNotMeasured" },
        new("access listing", Access, "/access/status"),
        new("access probes", Access, "/", "service ACCESS off z0") { Alert = "ClientsFail|AccessNotMeasured" },
    ];

    /// <summary>The cases that raise no alert, each with its reason.</summary>
    private static readonly (Func<string, Failure, bool, bool> Applies, string Reason)[] Exceptions =
    [
        (
            (name, _, fromStart) =>
                name.EndsWith(" probes", StringComparison.Ordinal) && name != "access probes" && fromStart,
            "no process of that role in that IDC has ever answered"
        ),
        (
            (name, failure, _) => name is "proxy probes" or "scheduler probes" && failure != Failure.Timeout,
            "a supported CubeFS lacks that answer: any response to / proves that the process runs"
        ),
        (
            (name, _, _) => name == "scheduler probes",
            "the statistics of a scheduler stand in for its probes, which are not sent"
        ),
        (
            (name, failure, _) => name == "access listing" && failure == Failure.NotFound,
            "a supported CubeFS lacks that answer on this port, if its profiler has a port of its own"
        ),
    ];

    public enum Failure
    {
        Unexpected,
        NotFound,
        Timeout,
    }

    public static TheoryData<string, Failure, bool> Cases =>
        [
            .. (
                from request in Requests
                from failure in Enum.GetValues<Failure>()
                from fromStart in (bool[])[true, false]
                select (request.Name, failure, fromStart)
            ).SampleEvery(53),
        ];

    public static TheoryData<string, Failure> Failures =>
        [
            .. (
                from request in Requests
                where request.Fault.Length == 0
                from failure in Enum.GetValues<Failure>()
                select (request.Name, failure)
            ).SampleEvery(23),
        ];

    [Theory]
    [MemberData(nameof(Cases))]
    public void AnAlertNamesWhatCannotBeReadWithinTwentyMinutes(string name, Failure failure, bool fromStart)
    {
        var request = Requests.Single(request => request.Name == name);
        using var site = new Site(request, fromStart ? failure : null);
        site.Run(fromStart ? 0 : 10);
        site.Failure = failure;
        site.Play(request.Fault);

        site.Run(20);

        if (Exceptions.Any(exception => exception.Applies(name, failure, fromStart)))
        {
            Assert.Equal("", site.Firing);
            return;
        }
        Assert.Matches(request.Alert ?? request.Path, site.Firing);
        Assert.NotEqual(VerdictKind.Healthy, site.Status.Verdict.Kind);
    }

    [Theory]
    [MemberData(nameof(Failures))]
    public void ABrokenDiskAndALostQuorumStillPage(string name, Failure failure)
    {
        var request = Requests.Single(request => request.Name == name);
        using var site = new Site(request, failure);
        site.Run(2);

        site.Play("repair stalled; disk 5 broken");
        site.Run(8);
        Assert.Matches(
            name == "stat" || (name, failure) is ("switches", Failure.Timeout) ? request.Alert! : "DiskBroken",
            site.Firing
        );

        site.Play("kill 2 3");
        site.Run(2);
        Assert.Matches(name == "stat" ? request.Alert! : "QuorumDown", site.Firing);
    }

    [Theory]
    [MemberData(nameof(Failures))]
    public void OnlyTheGuardsThatUseTheAnswerRefuse(string name, Failure failure)
    {
        var request = Requests.Single(request => request.Name == name);
        using var admin = new AdminCliFixture(request.Options);
        admin.Break("disk 5 readonly");
        admin.Network = cluster => new RequestRecorder(cluster)
        {
            Intercept = (sent, ct) => request.Break(sent, failure, ct),
        };

        var drop = admin.Run("disk drop 5 --dry-run");
        Assert.True(request.IsGuarded == (drop.Exit != 0), admin.Screen);

        var without = admin.Run("status --without-host=10.1.0.1");
        Assert.True(!request.IsGuarded || without.Exit != 0, admin.Screen);
    }

    [Fact]
    public void TheTableHasEachKindOfRequestThatTheExporterSends()
    {
        using var site = new Site(Requests[0], null);

        site.Play("disk 1 repaired; disk 17 broken; inspect 20 bad 3; service ACCESS off z0; " + Dropping);
        site.Run(5);
        site.Play("service SCHEDULER off z0");
        site.Run(1);

        Assert.All(site.Sent, url => Assert.Contains(Requests, request => request.Matches(url)));
    }

    private sealed record Request(string Name, int Port, string Path, string Fault = "")
    {
        private readonly Regex _path = new($"^({Path})$");

        /// <summary>A pattern of the firing alerts; null if they name <see cref="Path"/>.</summary>
        public string? Alert { get; init; }

        /// <summary>Whether dropping a disk and stopping a host depend on the answer.</summary>
        public bool IsGuarded { get; init; }

        public ServerVersion Version { get; init; } = ServerVersion.Master;

        public bool HasOwnCodeMode { get; init; }

        public SimulatorOptions Options =>
            new()
            {
                Version = Version,
                HasOwnCodeMode = HasOwnCodeMode,
                FirstLeader = 1,
                SchedulersRun = true,
                BlobnodesPerIdc = 6,
            };

        public bool Matches(Uri url) => url.Port == Port && _path.IsMatch(url.PathAndQuery);

        public Task<HttpResponseMessage>? Break(HttpRequestMessage sent, Failure? failure, CancellationToken ct) =>
            (Matches(sent.RequestUri!) ? failure : null) switch
            {
                Failure.Timeout => SimulatedPolling.Hang(sent, ct),
                Failure.NotFound => SimulatedPolling.Respond(HttpStatusCode.NotFound, "404 page not found"),
                Failure.Unexpected => SimulatedPolling.Respond(HttpStatusCode.OK, """{"status":"ok"}"""),
                _ => null,
            };
    }

    /// <summary>A cluster with clients, and an exporter with the default intervals.</summary>
    private sealed class Site : IDisposable
    {
        private readonly ManualClock _clock = new();
        private readonly SimulatedCluster _cluster;
        private readonly SimulatedExporter _exporter;

        public Site(Request request, Failure? failure)
        {
            (Failure, _cluster) = (failure, new(request.Options, _clock));
            Play("traffic 2");
            var config = new ExporterConfig
            {
                Clusters = [StatusCliFixture.Config(_cluster) with { Access = [new("http://10.4.0.1:9500")] }],
                VolumeScanInterval = TimeSpan.FromMinutes(request.Name == "volumes" ? 5 : 0),
            };
            _exporter = new("exporter:19998", config, Connect, _clock) { DecidesTickets = true };

            RequestRecorder Connect() =>
                new(new SimulatorHandler([_cluster], _clock))
                {
                    IsRecording = false,
                    Intercept = (sent, ct) =>
                    {
                        Sent.Add(sent.RequestUri!);
                        return request.Break(sent, Failure, ct);
                    },
                };
        }

        public Failure? Failure { get; set; }

        public HashSet<Uri> Sent { get; } = [];

        public ClusterStatus Status => _exporter.Registry.Statuses.Single();

        public string Firing =>
            string.Join(
                '\n',
                Status.Alerts.Where(alert => alert.IsFiring).Select(alert => $"{alert.Name}: {alert.Sentence}")
            );

        public void Play(string commands)
        {
            foreach (
                var command in commands.Split(
                    ';',
                    StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries
                )
            )
            {
                Assert.StartsWith("done", SimulatorCommands.Execute(_cluster, command), StringComparison.Ordinal);
            }
        }

        public void Run(int minutes)
        {
            for (var step = 0; step < minutes * 4; step++)
            {
                _clock.Advance(TimeSpan.FromSeconds(15));
                _exporter.Scrape();
            }
        }

        public void Dispose()
        {
            _exporter.Stop();
            _cluster.Dispose();
        }
    }
}
