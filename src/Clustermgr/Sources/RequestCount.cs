namespace Clustermgr.Sources;

/// <summary>Requests of one kind, without those that failed by their client's mistake.</summary>
public readonly record struct RequestCount(long Succeeded, long Failed)
{
    /// <summary>Fewer failures prove nothing, whatever their share.</summary>
    internal const int MinFailures = 10;

    public long All => Succeeded + Failed;

    /// <summary>Null without requests.</summary>
    public double? FailedShare => All == 0 ? null : (double)Failed / All;

    internal bool IsNegative => Succeeded < 0 || Failed < 0;

    public bool Fails(double share) => Failed >= MinFailures && FailedShare >= share;

    public RequestCount Add(RequestCount other) => new(Succeeded + other.Succeeded, Failed + other.Failed);

    public RequestCount Since(RequestCount earlier) => new(Succeeded - earlier.Succeeded, Failed - earlier.Failed);

    /// <summary>Statuses above 599 are those of other services, passed on.</summary>
    internal RequestCount Add((int Status, long Count) responses) =>
        Add(
            new RequestCount(
                responses.Status is >= 200 and < 300 ? responses.Count : 0,
                responses.Status >= 500 ? responses.Count : 0
            )
        );

    /// <summary>Whether one sample shows a fault. One failure among many requests may be a background error.</summary>
    public bool ShowsFault(double share) => FailedShare >= share && (Failed > 1 || All < MinFailures);
}
