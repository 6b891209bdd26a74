using Refit;

namespace Clustermgr.Sources.Scheduler;

/// <summary>The client of one scheduler, which never sends clustermgr's token. Every failure is returned as an answer
/// with an outcome and a sentence; only cancellation by the caller throws.</summary>
/// <param name="transport">The caller disposes it.</param>
/// <param name="options">With the secret of the schedulers.</param>
public sealed class SchedulerClient(HttpMessageHandler transport, ClientOptions options, TimeProvider time)
{
    private static readonly ResponseFormat<SchedulerReading> Stats = new(SchedulerParser.ParseStats);

    private readonly ISchedulerReads _api = HttpApi.Create<ISchedulerReads>(transport, options, time);
    private readonly ApiCaller _caller = new(options with { IsScheduler = true }, time);

    public Uri Url => options.BaseUrl;

    /// <summary>The tasks that this scheduler runs itself.</summary>
    public Task<Answer<SchedulerReading>> GetStatsAsync(CancellationToken ct) =>
        _caller.AskAsync(Stats, _api.GetStatsAsync, ct);

    /// <summary>The tasks of the scheduler that leads, to which the others forward.</summary>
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

/// <summary>The read endpoints of a cluster's scheduler.</summary>
public interface ISchedulerReads
{
    [Get("/stats")]
    Task<HttpResponseMessage> GetStatsAsync(CancellationToken ct);

    /// <summary>502 with an empty body while the leader is dead.</summary>
    [Get("/stats/leader")]
    Task<HttpResponseMessage> GetLeaderStatsAsync(CancellationToken ct);

    /// <summary>The same in v3.2.</summary>
    [Get("/leader/stats")]
    Task<HttpResponseMessage> GetLeaderStatsOfOldReleaseAsync(CancellationToken ct);
}
