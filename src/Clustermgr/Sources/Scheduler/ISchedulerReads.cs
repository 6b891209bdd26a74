using Refit;

namespace Clustermgr.Sources.Scheduler;

public interface ISchedulerReads
{
    [Get("/stats")]
    Task<HttpResponseMessage> GetStatsAsync(CancellationToken ct);

    [Get("/metrics")]
    Task<HttpResponseMessage> GetMetricsAsync(CancellationToken ct);

    /// <summary>Returns 502 with an empty body while the leading scheduler is down.</summary>
    [Get("/stats/leader")]
    Task<HttpResponseMessage> GetLeaderStatsAsync(CancellationToken ct);

    /// <summary>The path of /stats/leader in CubeFS v3.2.</summary>
    [Get("/leader/stats")]
    Task<HttpResponseMessage> GetLeaderStatsOfOldReleaseAsync(CancellationToken ct);
}
