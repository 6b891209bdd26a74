namespace Clustermgr.Analysis.Hosts;

/// <summary>The outages of one process that follow each other closely, as when a supervisor keeps restarting
/// it.</summary>
/// <param name="DownAt">When the newest outage was confirmed.</param>
/// <param name="UpAt">When the newest outage ended; null while it lasts.</param>
/// <param name="Span">The time from the first outage to the newest.</param>
/// <param name="Downtime">The sum of the outages that have ended.</param>
public sealed record OutageSeries(
    ProcessKey Process,
    DateTimeOffset DownAt,
    DateTimeOffset? UpAt = null,
    int Count = 1,
    TimeSpan Span = default,
    TimeSpan Downtime = default,
    TimeSpan LongestOutage = default,
    TimeSpan LongestPause = default
)
{
    /// <summary>Seven minutes, and the time to notice a change. Kubernetes waits up to five before a restart.</summary>
    private static readonly TimeSpan EndsAfter = TimeSpan.FromMinutes(7.5);

    /// <summary>On average, at least this much of an outage passes before it is confirmed.</summary>
    private static readonly TimeSpan Unseen = TimeSpan.FromSeconds(5);

    /// <summary>Two outages can be a change and its rollback.</summary>
    internal bool IsLoop => Count > 2;

    /// <summary>Returns null once the process has stayed up, or has stayed down.</summary>
    internal OutageSeries? Advance(bool isDown, DateTimeOffset now) =>
        (isDown, UpAt) switch
        {
            _ when now - (UpAt ?? DownAt) > EndsAfter => null,
            (true, { } upAt) => this with
            {
                DownAt = now,
                UpAt = null,
                Count = Count + 1,
                Span = Span + (now - DownAt),
                LongestPause = Max(LongestPause, now - upAt),
            },
            (false, null) => this with
            {
                UpAt = now,
                Downtime = GetDowntime(now),
                LongestOutage = Max(LongestOutage, now - DownAt),
            },
            _ => this,
        };

    internal TimeSpan GetDowntime(DateTimeOffset now) =>
        UpAt is null && now > DownAt ? Downtime + Unseen + (now - DownAt) : Downtime;

    /// <summary>False once an outage is much longer than the earlier ones, as when systemd has given up.</summary>
    internal bool ReturnsByItself(DateTimeOffset now) =>
        Count > 1 && (UpAt ?? now) - DownAt <= (2 * LongestOutage) + TimeSpan.FromSeconds(30);

    private static TimeSpan Max(TimeSpan first, TimeSpan second) => first > second ? first : second;
}

/// <param name="Address">The name of a member or an access service, the URL of another process, or an IDC.</param>
public sealed record ProcessKey(string Service, string Address)
{
    internal const string Member = "clustermgr",
        Access = "access service";

    /// <summary>Clients need any one proxy of their IDC, so these also count together as one process.</summary>
    internal const string ProxiesOfIdc = "proxies";

    /// <summary>A fault can strike each member as soon as it leads.</summary>
    internal static readonly ProcessKey Leader = new(Member, "leader");

    internal string Name => Address.Split("://")[^1];
}
