using Clustermgr.Sources;
using Clustermgr.Sources.Access;

namespace Clustermgr.Analysis.Clients;

/// <summary>Whether the writes, or the reads, of one access service or of all fail: a measurement, steadied by an
/// alarm. Conditions follow from the verdict. Pages follow from <see cref="RequestAlarm"/>.</summary>
public sealed record RequestVerdict
{
    public static readonly RequestVerdict None = new();

    /// <summary>From this share on, all requests count as failing.</summary>
    internal const double NearlyAll = 0.9;

    /// <summary>The seconds of readings that tell whether some requests fail, or all.</summary>
    private const int LevelWindow = 40;

    /// <summary>Whether the recent requests succeed; a burst of failures counts. Null if there are too few
    /// requests.</summary>
    public ClientCan? Answer { get; private init; }

    public bool Fails => Answer > ClientCan.Yes;

    /// <summary>The requests that the answer is about.</summary>
    public RequestCount Recent { get; private init; }

    /// <summary>Whether requests have succeeded within the last half minute, and do not count as failing.</summary>
    public bool IsFresh { get; private init; }

    internal RequestMeasurement Measured { get; private init; }

    internal RequestAlarm Alarm { get; private init; } = RequestAlarm.None;

    /// <summary>Whether requests succeed, and enough were counted to rule out waves of failures.</summary>
    internal bool IsClean =>
        !Alarm.IsRaised
        && Recent.FailedShare < Alarm.FailingShare
        && Alarm.Readings.Sum(reading => reading.Seconds) >= RequestAlarm.ShortWindow;

    /// <summary>The verdict of the moment, for the titles and the history of incidents. The newest reading decides
    /// whether requests fail, and the current requests decide how many.</summary>
    internal RequestVerdict ForIncidents
    {
        get
        {
            var (newest, share) = (Measured.NewestReading, Alarm.FailingShare);
            return this with
            {
                Answer =
                    !Fails && !newest.Fails(share) ? Answer
                    : newest.FailedShare < share ? ClientCan.Yes
                    : Measured.Current.FailedShare >= NearlyAll ? ClientCan.No
                    : ClientCan.Sometimes,
                Recent = Measured.Current,
                IsFresh = IsFresh || (Fails && !Alarm.FailsNow && newest.FailedShare < share),
            };
        }
    }

    /// <summary>Returns the next verdict. Only the alarm is carried over.</summary>
    /// <param name="kind">Selects the writes or the reads.</param>
    internal RequestVerdict Advance(TrafficWindow window, Func<Traffic, RequestCount> kind, ClusterSnapshot snapshot)
    {
        if (window.Samples.IsEmpty)
        {
            return None;
        }
        var alarm = Alarm.Advance(window, kind, snapshot);
        var share = alarm.FailingShare;
        var measured = RequestMeasurement.From(window, kind, snapshot.At, share);
        var (recent, newest) = (measured.Recent, measured.Recent.All > 0 ? alarm.NewestSample : default);
        var fails =
            (alarm.IsRaised && newest.FailedShare >= share)
            || (recent.Fails(share) && measured.LastMinute.FailedShare >= share);
        var areAll = fails && alarm.Readings.TakeSeconds(LevelWindow).GetFailedShare() >= NearlyAll;
        return new()
        {
            Measured = measured,
            Alarm = alarm,
            Answer =
                areAll ? ClientCan.No
                : fails ? ClientCan.Sometimes
                : recent.FailedShare < share || newest.FailedShare < share ? ClientCan.Yes
                : null,
            Recent = recent,
            IsFresh = !fails && measured.LastHalfMinute.FailedShare < share,
        };
    }
}
