using Clustermgr.Client;

namespace Clustermgr.Sources.Scheduler;

/// <summary>The HTTP client for one scheduler. A failure is returned as an <see cref="Answer{T}"/>; only cancellation
/// by the caller throws. The caller disposes the transport.</summary>
/// <param name="options">Must contain the schedulers' secret, never clustermgr's.</param>
public sealed class SchedulerClient(HttpMessageHandler transport, ClientOptions options, TimeProvider time)
{
    private static readonly ResponseFormat<SchedulerReading> Stats = new(SchedulerParser.ParseStats);

    private static readonly ResponseFormat<SchedulerReading> Metrics = new(
        "no count of failed shard repairs",
        SchedulerParser.ParseMetrics
    )
    {
        HeapBytesPerByte = 2,
    };

    private static readonly ResponseFormat<SchedulerWork> Work = new("no metrics", SchedulerWork.Parse)
    {
        HeapBytesPerByte = 2,
    };

    private readonly ISchedulerReads _api = HttpApi.Create<ISchedulerReads>(transport, options, time);
    private readonly ApiCaller _caller = new(options with { IsScheduler = true }, time);

    public Uri Url => options.BaseUrl;

    /// <summary>Reads the statistics of the tasks that this scheduler runs itself.</summary>
    public Task<Answer<SchedulerReading>> GetStatsAsync(CancellationToken ct) =>
        _caller.AskAsync(Stats, _api.GetStatsAsync, ct, "/stats");

    /// <summary>Reads the errors of a follower whose statistics are empty, as on v3.6.0.</summary>
    public Task<Answer<SchedulerReading>> GetMetricsAsync(CancellationToken ct) =>
        _caller.AskAsync(Metrics, _api.GetMetricsAsync, ct, "/metrics");

    public Task<Answer<SchedulerWork>> GetWorkAsync(CancellationToken ct) =>
        _caller.AskAsync(Work, _api.GetMetricsAsync, ct);

    /// <summary>Reads the leading scheduler's task statistics. Followers forward this request to the leader.</summary>
    public async Task<Answer<SchedulerReading>> GetLeaderStatsAsync(CancellationToken ct)
    {
        var answer = await _caller.AskAsync(Stats, _api.GetLeaderStatsAsync, ct);
        if (answer.Outcome != Outcome.HttpError)
        {
            return answer;
        }
        var old = await _caller.AskAsync(Stats, _api.GetLeaderStatsOfOldReleaseAsync, ct);
        return old.Value is null ? answer : old;
    }
}
