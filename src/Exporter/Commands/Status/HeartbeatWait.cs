using Clustermgr.Admin;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Commands.Status;

/// <summary>Confirms an answer "safe" that rests on heartbeats. A process that has just stopped keeps a live heartbeat
/// for a while, and only a probe could tell sooner.</summary>
internal static class HeartbeatWait
{
    /// <summary>clustermgr lists a dead blobnode as live for 60 s, and a dead proxy or scheduler for 180 s.</summary>
    private static readonly TimeSpan BlobnodeExpiry = TimeSpan.FromSeconds(65),
        ServiceExpiry = TimeSpan.FromSeconds(185);

    /// <summary>Runs the check, and if necessary once more when those heartbeats would have expired.</summary>
    public static async Task<IClusterReport[]> CheckAsync(
        Func<Task<IClusterReport[]>> check,
        ExitRule exit,
        AdminSession session,
        CancellationToken ct
    )
    {
        var began = session.Time.GetTimestamp();
        var reports = await check();
        var trusted = reports
            .OfType<StatusReport>()
            .Where(report => exit.Answer(report) is { Safety: Safety.Safe })
            .SelectMany(FindTrusted)
            .MaxBy(processes => processes.Expiry);
        if (trusted is null)
        {
            return reports;
        }

        var wait = trusted.Expiry - session.Time.GetElapsedTime(began);
        if (wait > TimeSpan.Zero)
        {
            session.WriteError(
                $"waiting {wait.TotalSeconds:0} s to check again: no probe has reached {trusted.Description}, "
                    + "and the heartbeat of a stopped process expires only after so long"
            );
            await Task.Delay(wait, session.Time, ct);
        }
        return await check();
    }

    private static IEnumerable<Trusted> FindTrusted(StatusReport report)
    {
        if (report.Analysis.Services.CountUnreachedBlobnodes() is > 0 and var blobnodes)
        {
            yield return new(Pluralizer.Count(blobnodes, "blobnode"), BlobnodeExpiry);
            if (report.Impact!.TrustsSchedulers)
            {
                yield return new("the schedulers", ServiceExpiry);
            }
        }
        if (report.Impact!.CoLocated.Any(process => process.TrustsHeartbeats))
        {
            yield return new("the proxies that would take over", ServiceExpiry);
        }
    }

    private sealed record Trusted(string Description, TimeSpan Expiry);
}
