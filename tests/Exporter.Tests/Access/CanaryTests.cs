using Clustermgr.Timing;
using ClustermgrExporter.Access;
using ClustermgrSimulator.Access;
using ClustermgrSimulator.Storage;

namespace ClustermgrExporter.Tests.Access;

/// <summary>Runs the canary against a simulated access service, and against recorded responses of a real one.</summary>
public sealed class CanaryTests : IDisposable
{
    private static readonly CanaryAddress Access = new(new("http://10.4.0.1:9500"));

    private readonly ManualClock _clock = new(new(2026, 12, 1, 0, 0, 0, TimeSpan.Zero));
    private readonly SimulatedCluster _cluster;
    private readonly RecordingHandler _access;
    private readonly ClusterState _state;
    private readonly Canary _canary;

    public CanaryTests()
    {
        _cluster = new(new SimulatorOptions(), _clock);
        _access = new(new SimulatorHandler([_cluster], _clock));
        var steady = new SteadyClock(_clock);
        var settings = ClustermgrExporter.Tests.Support.Cluster.Rules with
        {
            TaskInterval = TimeSpan.Zero,
            DiskInterval = TimeSpan.Zero,
            ServiceInterval = TimeSpan.Zero,
        };
        var start = ClusterSnapshot.CreateInitial(
            "prod",
            [("a", "a:9998")],
            ImmutableDictionary<string, bool>.Empty,
            settings,
            steady.Now
        );
        _state = new(new ClusterAnalysis(start with { Canaries = [new(Access.Name)] }), steady);
        _canary = CreateCanary(4096);
    }

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    private CanaryRecord Record => _state.Snapshot.Canaries[0];

    private CanaryTries Tries => Record.Tries[0];

    public void Dispose()
    {
        _cluster.Dispose();
        _access.Dispose();
    }

    [Fact]
    public async Task CanaryKeepsTheLastGoodBlobAndDeletesAllOthers()
    {
        await _canary.TryAsync(Ct);
        Assert.Equal(["POST /alloc", "PUT /putat", "POST /get"], _access.TakeRequests());

        await _canary.TryAsync(Ct);
        Assert.Equal(["POST /alloc", "PUT /putat", "POST /get", "POST /delete"], _access.TakeRequests());
        Assert.Equal(1, _cluster.StoredBlobs);
        Assert.Equal(("", "", ""), (Tries.Put.Last!.Error, Tries.Get.Last!.Error, Record.Delete.Last!.Error));

        await _canary.CleanUpAsync();
        Assert.Equal(0, _cluster.StoredBlobs);
    }

    /// <summary>An older access service has no /alloc, so the blob's location comes from the response to
    /// /put.</summary>
    [Fact]
    public async Task CanaryFallsBackToPutWhenTheAccessServiceHasNoAlloc()
    {
        _cluster.SetAccessTrait(AccessTraits.Old, true);

        await _canary.TryAsync(Ct);

        Assert.Equal(["POST /alloc", "PUT /put", "GET /access/status", "POST /get"], _access.TakeRequests());
        Assert.Equal("", Tries.Get.Last!.Error);
        await _canary.CleanUpAsync();
        Assert.Equal(0, _cluster.StoredBlobs);
    }

    /// <summary>A gateway in front of the access service may allow only the paths that ordinary clients use.</summary>
    [Fact]
    public async Task PathBlockedByAGatewayIsNotCountedAsAWriteFailure()
    {
        _cluster.SetAccessTrait(AccessTraits.Gated, true);
        Enable("EC6P6", "EC15P12");

        await _canary.TryAsync(Ct);
        await _canary.TryAsync(Ct);

        var tries = Assert.Single(Record.Tries); // without /alloc, the canary cannot choose a code mode
        Assert.Equal((2, "", "/alloc"), (tries.Put.Successes.Length, tries.Get.Last!.Error, Record.RefusedPath));

        _cluster.SetAccessTrait(AccessTraits.Gated, false);
        _access.Writing = Task.FromResult(new HttpResponseMessage(HttpStatusCode.MethodNotAllowed));
        await _canary.TryAsync(Ct);
        Assert.Equal((3, "/putat"), (tries.Put.Successes.Length + 1, Record.RefusedPath));

        _access.Writing = null;
        await _canary.TryAsync(Ct);
        Assert.Equal("", Record.RefusedPath);
        Assert.DoesNotContain(Record.Tries, attempts => attempts.Put.Last!.Error.Length > 0);
    }

    /// <summary>A data unit holds at least 2 KiB. A smaller blob leaves units empty, and reading it would not test
    /// them.</summary>
    [Theory]
    [InlineData("EC6P6", 4096, 6 * 2048)]
    [InlineData("EC15P12", 4096, 15 * 2048)]
    [InlineData("EC6P6", 65536, 65536)]
    public async Task CanaryBlobIsLargeEnoughToFillEveryDataUnit(string mode, int size, int expected)
    {
        _cluster.SetLargeMode(LargeMode.On);
        var canary = CreateCanary(size);
        Enable(mode);

        await canary.TryAsync(Ct);

        Assert.Equal(expected, _access.Written);
        Assert.Equal(mode, Tries.CodeMode!.Name);
    }

    /// <summary>Each attempt tests the next code mode in rotation, plus every code mode whose last write
    /// failed.</summary>
    [Fact]
    public async Task CanaryTestsEveryEnabledCodeMode()
    {
        _cluster.SetLargeMode(LargeMode.On);
        Enable("EC6P6", "EC15P12");
        for (var i = 0; i < 4; i++)
        {
            await _canary.TryAsync(Ct);
        }
        Assert.Equal([("EC6P6", 2), ("EC15P12", 2)], CountSuccesses());
        _access.TakeRequests();

        _cluster.SetLargeMode(LargeMode.Empty);
        for (var i = 0; i < 4; i++)
        {
            await _canary.TryAsync(Ct);
        }

        Assert.Equal([("EC6P6", 4), ("EC15P12", 0)], CountSuccesses());
        Assert.Equal(5, _access.TakeRequests().Count(request => request == "POST /alloc"));
        Assert.EndsWith("has no avaliable volume", Record.Tries[1].Put.Last!.Error, StringComparison.Ordinal);

        (string, int)[] CountSuccesses() =>
            [.. Record.Tries.Select(tries => (tries.CodeMode!.Name, tries.Put.Successes.Length))];
    }

    /// <summary>Simulates a night in which the proxies could not queue deletions in Kafka.</summary>
    [Fact]
    public async Task UndeletedBlobsAreDeletedOnceDeletionsWorkAgain()
    {
        _cluster.SetAccessTrait(AccessTraits.NoKafka, true);
        for (var i = 0; i < 1100; i++)
        {
            await _canary.TryAsync(Ct);
        }
        Assert.Equal(1100, _cluster.StoredBlobs);
        Assert.Equal("the proxy cannot queue the deletion: Kafka is not responding", Record.Delete.Last!.Error);

        _cluster.SetAccessTrait(AccessTraits.NoKafka, false);
        await _canary.TryAsync(Ct); // a failed deletion is retried only after a minute
        Assert.Equal(1100, _cluster.StoredBlobs);

        _clock.Advance(TimeSpan.FromMinutes(1));
        await _canary.TryAsync(Ct);
        _clock.Advance(TimeSpan.FromMinutes(1));
        await _canary.TryAsync(Ct);
        Assert.Equal(1, _cluster.StoredBlobs);
    }

    /// <summary>The access service rejects a whole delete request if one location in it has an invalid
    /// signature.</summary>
    [Fact]
    public async Task FailedDeletionDoesNotBlockLaterDeletions()
    {
        await _canary.TryAsync(Ct);
        _access.RefusesDeletions = true;
        await _canary.TryAsync(Ct);
        _access.RefusesDeletions = false;

        await _canary.TryAsync(Ct);

        Assert.Equal(2, _cluster.StoredBlobs); // the last good blob, and the blob whose deletion failed
    }

    /// <summary>Reads start failing later than writes. A failed read is an HTTP 200 with a truncated body.</summary>
    [Fact]
    public async Task CanaryReadsTheLastGoodBlobWhileWritesFail()
    {
        await _canary.TryAsync(Ct);
        _cluster.SetService("PROXY", online: false, "z0");
        await _canary.TryAsync(Ct);
        Assert.EndsWith(
            "connection refused: it has no proxy for the cluster",
            Tries.Put.Last!.Error,
            StringComparison.Ordinal
        );
        Assert.Equal("", Tries.Get.Last!.Error);

        _clock.Advance(TimeSpan.FromSeconds(30));
        await _canary.TryAsync(Ct);

        Assert.StartsWith("cut short after", Tries.Get.Last!.Error, StringComparison.Ordinal);
        Assert.Equal(1, _cluster.StoredBlobs);
    }

    /// <summary>The response only contains "Unexpected Error", so the canary gets the reason from
    /// /access/status.</summary>
    [Fact]
    public async Task WriteErrorIncludesTheReasonFromTheAccessServiceStatus()
    {
        _cluster.SetReadOnly(1, true);
        _cluster.SetReadOnly(2, true);
        _cluster.SetReadOnly(3, true);

        await _canary.TryAsync(Ct);

        Assert.Equal("HTTP 500: Unexpected Error: it considers the cluster read-only", Tries.Put.Last!.Error);
        Assert.DoesNotContain("do-not-read", $"{_state.Snapshot}", StringComparison.Ordinal);
    }

    /// <summary>Clients time out after 10 s, but the access service reports the reason only after three attempts to
    /// reach an unresponsive host.</summary>
    [Fact]
    public async Task WriteTimesOutAfterTenSecondsAndALateResponseUpdatesTheError()
    {
        var written = new TaskCompletionSource<HttpResponseMessage>();
        _access.Writing = written.Task;
        var trying = _canary.TryAsync(Ct);
        _clock.Advance(TimeSpan.FromSeconds(10));
        await Wait.UntilAsync(() => Tries.Put.Last?.Error == "no answer within 10 s");

        written.SetResult(
            new(HttpStatusCode.InternalServerError)
            {
                Content = new StringContent("""{"error":"quorum write failed"}"""),
            }
        );
        await trying;

        Assert.Equal("HTTP 500: quorum write failed", Tries.Put.Last!.Error);
    }

    [Fact]
    public async Task CanarySelectsItsClusterOnAMultiClusterAccessService()
    {
        _state.Apply(before => before with { ClusterId = 1 });
        _cluster.SetAccessTrait(AccessTraits.Shared, true);
        for (var i = 0; i < 4; i++)
        {
            await _canary.TryAsync(Ct);
        }
        Assert.Equal((4, ""), (Tries.Put.Successes.Length, Record.InconclusiveReason));

        _cluster.SetAccessTrait(AccessTraits.Old, true);
        await _canary.TryAsync(Ct);
        await _canary.TryAsync(Ct);

        Assert.StartsWith(
            "it serves several clusters, and is too old",
            Record.InconclusiveReason,
            StringComparison.Ordinal
        );
        Assert.Empty(_state.Snapshot.CanaryTries);
    }

    [Fact]
    public async Task CanaryIsInconclusiveWhenTheAccessServiceServesAnotherCluster()
    {
        _state.Apply(before => before with { ClusterId = 7 });

        await _canary.TryAsync(Ct);

        Assert.Equal("it serves cluster 1, and not 7", Record.InconclusiveReason);
        Assert.Null(_state.Analysis.Clients.ForAlerts.Writes);
    }

    [Fact]
    public async Task RequestBodiesMatchThoseRecordedFromARealAccessService()
    {
        var recorded = JsonNode
            .Parse(await File.ReadAllTextAsync(Path.Combine(AppContext.BaseDirectory, "Recordings/access.json"), Ct))!
            .AsArray();
        var location = Answer("write a blob")["location"]!.ToJsonString();
        using var real = new FakeAccess(request =>
            request switch
            {
                "/put" => $$"""{"location":{{location}}}""",
                _ => "{}",
            }
        );
        var client = new AccessClient(real, Access.Url, null, 4096, _clock);
        var blob = (await client.PutAsync(new byte[4096], Ct)).Value!;
        await client.GetAsync(blob, Ct);
        await client.DeleteAsync([blob], Ct);

        Assert.Equal((1UL, 2, 21UL, 61149UL), (blob.ClusterId, blob.CodeMode, blob.Volume, blob.Id));
        Assert.Equal(Request("read it"), real.Bodies[1]);
        Assert.Equal(Request("delete it"), real.Bodies[2]);

        JsonNode Find(string what) => recorded.Single(entry => (string?)entry!["what"] == what)!;
        JsonNode Answer(string what) => JsonNode.Parse((string)Find(what)["answer"]!["body"]!)!;
        string Request(string what) => JsonNode.Parse((string)Find(what)["request"]!["body"]!)!.ToJsonString();
    }

    private Canary CreateCanary(int size) =>
        new(Access, new() { Access = [Access], Size = size }, _access, _state, new(_clock), _clock);

    private void Enable(params string[] modes) =>
        _state.Apply(before =>
            before.Apply(
                new CodeModePolicies([.. modes.Select(mode => new CodeModePolicy(CodeMode.Find(mode), 0, 1 << 20))])
            )
        );

    private sealed class RecordingHandler(HttpMessageHandler inner) : DelegatingHandler(inner)
    {
        private readonly List<string> _requests = [];

        public bool RefusesDeletions { get; set; }

        /// <summary>Replaces the response to /putat. If null, the simulated cluster responds.</summary>
        public Task<HttpResponseMessage>? Writing { get; set; }

        /// <summary>Size in bytes of the last blob written.</summary>
        public long? Written { get; private set; }

        public string[] TakeRequests()
        {
            string[] all = [.. _requests];
            _requests.Clear();
            return all;
        }

        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken ct)
        {
            _requests.Add($"{request.Method} {request.RequestUri!.AbsolutePath}");
            if (request.RequestUri.AbsolutePath == "/putat")
            {
                Written = request.Content!.Headers.ContentLength;
                if (Writing is not null)
                {
                    return Writing;
                }
            }
            return RefusesDeletions && request.RequestUri.AbsolutePath == "/delete"
                ? Task.FromResult(new HttpResponseMessage(HttpStatusCode.InternalServerError))
                : base.SendAsync(request, ct);
        }
    }

    private sealed class FakeAccess(Func<string, string> answer) : HttpMessageHandler
    {
        /// <summary>The body of each request, as compact JSON.</summary>
        public List<string> Bodies { get; } = [];

        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken ct)
        {
            var path = request.RequestUri!.AbsolutePath;
            var body = await request.Content!.ReadAsStringAsync(ct);
            Bodies.Add(path == "/put" ? "" : JsonNode.Parse(body)!.ToJsonString());
            return new(HttpStatusCode.OK) { Content = new StringContent(answer(path)) };
        }
    }
}
