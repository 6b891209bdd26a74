using Clustermgr.Sources.Access;

namespace Clustermgr.Analysis.Clients;

/// <summary>Failures can come in waves, and then one good reading is no recovery.</summary>
internal static class FailureWaves
{
    /// <summary>Replaces an all-clear with "intermittently" between two waves of failures.</summary>
    /// <param name="kind">Selects the verdict on writes or on reads.</param>
    public static ClientAnswer? WithholdAllClear(
        ClientAnswer? latest,
        ClientRequests requests,
        Func<(RequestVerdict Writes, RequestVerdict Reads), RequestVerdict> kind
    )
    {
        var all = kind((requests.Writes, requests.Reads));
        var unsteady = requests.Counted.RemoveAll(access =>
            kind(requests.GetVerdicts(access)) is var own && !MayReturn(own) && !HasJustFailed(own)
        );
        if (latest is { Answer: not ClientCan.Yes } || (unsteady.IsEmpty && !MayReturn(all)))
        {
            return latest;
        }
        return new(ClientCan.Sometimes, latest?.Obstacle ?? WriteObstacle.Requests, latest?.Where ?? [])
        {
            Tried = latest?.Tried,
            LastWorkedAt = latest?.LastWorkedAt,
            HasRecovered =
                latest?.Obstacle is null
                && !unsteady.Any(access => HasJustFailed(kind(requests.GetVerdicts(access))))
                && !HasJustFailed(all),
            FailedPercent = HasJustFailed(all) ? requests.GetFailedPercent(all.Measured.Current) : null,
            Failing =
            [
                .. (unsteady.IsEmpty ? requests.Counted : unsteady).Select(access => (access.Name, "on and off")),
            ],
        };
    }

    /// <summary>Whether some requests have failed within half a minute. A good reading may then be chance.</summary>
    private static bool HasJustFailed(RequestVerdict verdict) =>
        verdict.Fails && verdict.Measured.Current.Fails(verdict.Alarm.FailingShare);

    /// <summary>Whether failures have come back after a good reading before, or have only just dipped below the failing
    /// share.</summary>
    private static bool MayReturn(RequestVerdict verdict) =>
        verdict.Recent.All > 0
        && (verdict.Alarm.IsRaised || verdict.Fails)
        && (CountWaves(verdict.Alarm) > 1 || verdict.Measured.NewestReading.ShowsFault(verdict.Alarm.FailingShare / 2));

    private static int CountWaves(RequestAlarm alarm)
    {
        var failing = alarm
            .Readings.TakeSeconds(TrafficWindow.MaxReach.TotalSeconds)
            .ConvertAll(reading => reading.Count.ShowsFault(alarm.FailingShare));
        return failing.Where((fails, index) => fails && (index == 0 || !failing[index - 1])).Count();
    }
}
