using WireMock.RequestBuilders;
using WireMock.ResponseBuilders;
using WireMock.Server;

namespace Clustermgr.Tests.Parsing;

/// <summary>The scheduler client with recorded responses, responses of older releases, and invalid responses.</summary>
public sealed class SchedulerTests : ClientTestBase
{
    private static JsonArray Recorded =>
        JsonNode
            .Parse(File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "Recordings/scheduler/scheduler.json")))!
            .AsArray();

    /// <summary>CubeFS v3.2 serves the leader's statistics at /leader/stats.</summary>
    [Fact]
    public async Task LeaderStatsAreReadFromTheV32Path()
    {
        using var server = WireMockServer.Start();
        server
            .Given(Request.Create().WithPath("/leader/stats"))
            .RespondWith(Response.Create().WithBody(BodyOf("leader, idle, asked of the leader")));
        var answer = await Bounded(Scheduler(new Uri(server.Url!)).GetLeaderStatsAsync(Ct));
        Assert.True(answer.Value!.IsFromLeader);
    }

    [Fact]
    public async Task IdleSchedulerReportsAllTasksWithoutJobs()
    {
        var answer = await StatsOfAsync(BodyOf("leader, idle, asked of the leader"));
        Assert.Equal(Outcome.Ok, answer.Outcome);
        Assert.Equal(
            [
                new TaskReading("disk_repair", true, 0, 0, 0, 0, 0, null),
                new TaskReading("disk_drop", false, 0, 0, 0, 0, null, null),
                new TaskReading("balance", false, 0, 0, 0, null, null, null),
                new TaskReading("manual_migrate", null, 0, 0, 0, null, null, null),
                new TaskReading("volume_inspect", false, null, null, null, null, null, null),
                new TaskReading("shard_repair", false, null, null, null, null, null, 0)
                {
                    LostBlobErrors = 0,
                    UnrecoveredErrors = 0,
                },
                new TaskReading("blob_delete", false, null, null, null, null, null, 0),
                new TaskReading("shard_disk_repair", false, 0, 0, 0, 0, 0, null),
            ],
            answer.Value!.Tasks.Select(task => task with { TriesByMinute = null, BytesPerMinute = null })
        );
        var forwarded = await StatsOfAsync(BodyOf("the same through a follower (forwarded)"));
        Assert.Equivalent(answer.Value.Tasks, forwarded.Value!.Tasks, strict: true);
    }

    [Fact]
    public async Task TheTriesOfBlobDeleteAreThoseOfTheLast15MinutesAndTheCurrentOne()
    {
        var path = Path.Combine(AppContext.BaseDirectory, "Recordings", "busy", "leader-stats.json");

        var answer = await StatsOfAsync(await File.ReadAllTextAsync(path, Ct));

        var tries = answer.Value!.Task("blob_delete")!.TriesByMinute!;
        Assert.Equal((700, 23), (tries.Sum(minute => minute.Succeeded), tries.Sum(minute => minute.Failed)));
    }

    [Theory, InlineData("\"[1.2MiB 3]\""), InlineData("[1,2]"), InlineData("null")]
    public async Task UnreadableTriesAreUnknownAndKeepTheErrors(string perMinute)
    {
        var answer = await StatsOfAsync(
            $$$"""{"blob_delete":{"total_err_cnt":4,"failed_per_min":"[0 4]","success_per_min":{{{perMinute}}}}}"""
        );

        Assert.Equal((4, null), (answer.Value!.Tasks[0].Errors, answer.Value.Tasks[0].TriesByMinute));
    }

    /// <summary>A scheduler returns 502 when it forwards the request to a dead leader.</summary>
    [Fact]
    public async Task Status502IsAnHttpError() => Is(Outcome.HttpError, await StatsOfAsync("", 502));

    /// <summary>Older releases list the tasks at the top level, and a follower lists only some of the tasks.</summary>
    [Fact]
    public async Task OldReleaseAndFollowerResponsesAreParsed()
    {
        var old = await StatsOfAsync(
            """{"disk_repair":{"enable":true,"repairing_disks":[7,3],"total_tasks_cnt":9,"repaired_tasks_cnt":-1}}"""
        );
        var repair = Assert.Single(old.Value!.Tasks);
        Assert.Equal((9, 0), (repair.Total, repair.Done)); // the scheduler reports -1 just after a repair starts
        var follower = await StatsOfAsync(BodyOf("a follower's own"));
        Assert.Equal(["shard_repair", "blob_delete"], follower.Value!.Tasks.Select(task => task.Task));
        Assert.False(follower.Value.IsFromLeader);
    }

    [Theory]
    [InlineData("""{"disk_repair":{},"blobnode":{"disk_repair":{}}}""", "a task is listed twice")]
    [InlineData("""{"raft_status":{}}""", "the response contains no scheduler task")]
    [InlineData("""[]""", "the body is not an object")]
    [InlineData("""{"blobnode":{"blobnode":{"disk_repair":{}}}}""", "the response contains no scheduler task")]
    public async Task DuplicateTasksAndNonSchedulerBodiesAreInvalid(string body, string reason)
    {
        var answer = await StatsOfAsync(body);
        Assert.Equal(Outcome.Invalid, answer.Outcome);
        Assert.StartsWith(reason, answer.Detail, StringComparison.Ordinal);
    }

    /// <summary>A scheduler needs no token, and its address might belong to a third party.</summary>
    [Fact]
    public async Task AuthTokenIsNeverSentToAScheduler()
    {
        using var server = WireMockServer.Start();
        server.Given(Request.Create()).RespondWith(Response.Create().WithStatusCode(403));
        var answer = await Bounded(Scheduler(new Uri(server.Url!)).GetStatsAsync(Ct));
        Assert.Equal(Outcome.Auth, answer.Outcome);
        Assert.DoesNotContain(server.LogEntries.Single().RequestMessage!.Headers!.Keys, name =>
            name.Contains("TOKEN", StringComparison.OrdinalIgnoreCase)
        );
    }

    private static string BodyOf(string what) =>
        Recorded.Single(answer => (string?)answer!["what"] == what)!["body"]!.GetValue<string>();

    private static void Is<T>(Outcome expected, Answer<T> answer)
        where T : class => Assert.Equal((expected, null), (answer.Outcome, answer.Value));

    [Fact]
    public async Task DeletionsThatWaitForACompactionAreNoErrors()
    {
        var answer = await StatsOfAsync(
            """
            {"blob_delete":{"enable":true,"total_err_cnt":80,
            "err_stats":["chunk is compacting: 92.50%[74]","i/o timeout: 7.50%[6]"]}}
            """
        );

        Assert.Equal(6, answer.Value!.Task(TaskReading.BlobDelete)!.Errors);
    }

    private Task<Answer<SchedulerReading>> StatsOfAsync(string body, int status = 200) =>
        AnswerAsync(status, body, client => client.GetStatsAsync(Ct));

    private async Task<Answer<T>> AnswerAsync<T>(int status, string body, Func<SchedulerClient, Task<Answer<T>>> ask)
        where T : class
    {
        await using var server = RawServer.Once(RawServer.Response(status, body));
        return await Bounded(ask(Scheduler(server.Url)));
    }

    private SchedulerClient Scheduler(Uri url) => new(Http, new(url, null, TimeSpan.FromSeconds(3), 8 << 20), Clock);
}
