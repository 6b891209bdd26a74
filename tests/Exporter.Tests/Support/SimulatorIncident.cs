namespace ClustermgrExporter.Tests.Support;

/// <summary>Reproduces a recorded incident in the simulator, and compares the responses with the recording.</summary>
internal sealed class SimulatorIncident(string recording)
{
    private readonly Recording _recorded = Recording.Of(recording);
    private readonly ManualClock _clock = new();

    /// <summary>The seconds by which a change may be earlier or later than recorded: one poll interval plus
    /// jitter.</summary>
    public double Tolerance { get; init; } = 1.1;

    /// <summary>Disk statistics need a wider tolerance: they change at the next refresh, whose timing is not
    /// recorded.</summary>
    public double DiskTolerance { get; init; } = 11;

    public ServerVersion Version { get; init; } = ServerVersion.Master2025;

    public string? Secret { get; init; }

    /// <summary>The secret with which the poller signs its requests.</summary>
    public string? SecretSent { get; init; }

    /// <summary>The random seed, chosen so that the same member wins the election as in the recording.</summary>
    public ulong Seed { get; init; } = 1;

    public ulong FirstLeader { get; init; }

    public Timings Timings { get; init; } = new();

    public bool Disks { get; init; } = true;

    public required Dictionary<string, string> Switches { get; init; }

    /// <summary>Sets up the disk states that the cluster had at the start of the recording.</summary>
    public Action<SimulatedCluster> Before { get; init; } = static _ => { };

    /// <summary>The simulator action for each recorded event, keyed by a substring of the event's
    /// description.</summary>
    public Dictionary<string, Action<SimulatedCluster>> Acts { get; init; } = [];

    public void AssertMatchesRecording()
    {
        var members = _recorded.Members;
        using var cluster = new SimulatedCluster(
            new SimulatorOptions
            {
                Seed = Seed,
                Version = Version,
                MemberHosts = members,
                FirstLeader = FirstLeader,
                FirstTerm = 7,
                FirstIndex = 170,
                WritesPerSecond = 0.1,
                Idcs = ["z0"],
                BlobnodesPerIdc = Disks ? 1 : 0,
                DisksPerBlobnode = 8,
                Volumes = Disks ? 5 : 0,
                Switches = Switches,
                Services = Services(),
                RefreshInterval = TimeSpan.FromSeconds(10),
                Secret = Secret,
                Timings = Timings,
            },
            _clock
        );
        Before(cluster);
        Assert.Equal(Acts.Count, _recorded.Events.Count(e => e.What != "start"));
        foreach (var (what, act) in Acts)
        {
            cluster.Schedule(Replay.WarmUp + TimeSpan.FromSeconds(_recorded.At(what)), act);
        }
        var last = _recorded.Answers.Max(a => a.T);
        var simulated = new Replay(cluster, _clock, SecretSent).Run(last);
        foreach (var member in members)
        {
            Compare(member, simulated, last);
        }
    }

    private void Compare(string member, IReadOnlyList<RecordedAnswer> simulated, double last)
    {
        foreach (var path in _recorded.Answers.Select(a => a.Path).Distinct())
        {
            var then = _recorded.Of(member, path);
            var now = simulated.Where(a => a.Member == member && a.Path == path);
            now = now.Where(a => a.T <= last).ToList();
            if (path != "/stat")
            {
                Func<RecordedAnswer, string> summarize =
                    path.StartsWith("/disk", StringComparison.Ordinal) ? AnswerTimeline.DiskList
                    : path.StartsWith("/service", StringComparison.Ordinal) ? AnswerTimeline.Services
                    : AnswerTimeline.Text;
                AnswerTimeline
                    .Of(member + path, then, summarize)
                    .MustBe(AnswerTimeline.Of(member + path, now, summarize), Tolerance + 5);
                continue;
            }
            AnswerTimeline
                .Of(member + " raft", then, AnswerTimeline.Raft(FirstTermOf(then)))
                .MustBe(AnswerTimeline.Of(member + " raft", now, AnswerTimeline.Raft(7)), Tolerance);
            AnswerTimeline
                .Of(member + " disks", then.Where(Answered), AnswerTimeline.Disks)
                .MustBe(AnswerTimeline.Of(member + " disks", now.Where(Answered), AnswerTimeline.Disks), DiskTolerance);
        }

        static bool Answered(RecordedAnswer a) => a.Status == 200;
    }

    private static ulong FirstTermOf(IEnumerable<RecordedAnswer> answers)
    {
        if (answers.FirstOrDefault(a => a.Status == 200)?.Body is not { } body)
        {
            return 0;
        }
        using var json = System.Text.Json.JsonDocument.Parse(body);
        return json.RootElement.GetProperty("raft_status").GetProperty("term").GetUInt64();
    }

    private SimulatedService[] Services()
    {
        const string Host = "http://127.0.0.1:8899";
        if (!Disks)
        {
            return [];
        }
        SimulatedService[] blobnode = [new("BLOBNODE", Host, "z0")];
        return Version == ServerVersion.Master2025 ? [.. blobnode, new("WORKER", Host, "z0")] : blobnode;
    }
}
