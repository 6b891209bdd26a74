namespace Clustermgr.Configuration;

/// <summary>The delays and thresholds of pages. docs/alerting.md explains the defaults.</summary>
public sealed record PagingSettings
{
    public static readonly PagingSettings Default = new();

    /// <summary>The delays that the configuration changes.</summary>
    public ImmutableSortedDictionary<PageTrigger, TimeSpan> Delays { get; init; } =
        ImmutableSortedDictionary<PageTrigger, TimeSpan>.Empty;

    /// <summary>How long a fault must stay away before its page resolves.</summary>
    public TimeSpan HoldDown { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>The expired disks of an IDC that page, if data or writes are at risk.</summary>
    public double ExpiredPercent { get; init; } = 10;

    /// <summary>The failed writes or reads of clients that page.</summary>
    public double FailingPercent { get; init; } = 5;

    public double FailingShare => FailingPercent / 100;

    public TimeSpan GetDelay(PageTrigger trigger) =>
        Delays.TryGetValue(trigger, out var delay)
            ? delay
            : TimeSpan.FromSeconds(
                trigger switch
                {
                    PageTrigger.QuorumLost => 10,
                    PageTrigger.MemberHangs => 15,
                    PageTrigger.MemberIsolated => 30,
                    PageTrigger.NoLeader or PageTrigger.RequestsFail or PageTrigger.AccessDown => 45,
                    PageTrigger.ClusterBlind or PageTrigger.LeaderDisagreement or PageTrigger.ProxiesDown => 60,
                    PageTrigger.ClientsCannotWrite => 75,
                    PageTrigger.SchedulerLeaderDown or PageTrigger.LeaderFlapping => 120,
                    PageTrigger.ApplyStalled or PageTrigger.NoAllocatableVolumes or PageTrigger.VolumeAtRisk => 300,
                    PageTrigger.ExpiredSurge => 420,
                    PageTrigger.NoQuorumMargin or PageTrigger.BrokenInTwoIdcs => 600,
                    PageTrigger.RepairOffWithBrokenDisks or PageTrigger.RepairHasNoTarget => 900,
                    _ => 0,
                }
            );

    /// <summary>How long a fault may pause without starting its delay again.</summary>
    public static TimeSpan GetTolerance(PageTrigger trigger) =>
        TimeSpan.FromSeconds(
            trigger switch
            {
                PageTrigger.ClusterBlind
                or PageTrigger.QuorumLost
                or PageTrigger.NoLeader
                or PageTrigger.MemberHangs
                or PageTrigger.LeaderDisagreement => 0,
                PageTrigger.LeaderFlapping => 150,
                PageTrigger.RequestsFail => 120,
                _ => 60,
            }
        );

    public bool Equals(PagingSettings? other) =>
        other is not null
        && (HoldDown, ExpiredPercent, FailingPercent) == (other.HoldDown, other.ExpiredPercent, other.FailingPercent)
        && Delays.SequenceEqual(other.Delays);

    public override int GetHashCode() => HashCode.Combine(HoldDown, ExpiredPercent, FailingPercent);
}
