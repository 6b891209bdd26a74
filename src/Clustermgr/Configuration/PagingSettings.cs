namespace Clustermgr.Configuration;

/// <summary>A site's delays and thresholds of pages.</summary>
public sealed record PagingSettings
{
    public static readonly PagingSettings Default = new();

    /// <summary>The delays that the configuration changes.</summary>
    public ImmutableDictionary<PageTrigger, TimeSpan> Delays { get; init; } = [];

    /// <summary>How long a fault must stay away before its page resolves.</summary>
    public TimeSpan HoldDown { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>The expired disks of an IDC that page, if data or writes are at risk.</summary>
    public double ExpiredPercent { get; init; } = 10;

    /// <summary>The failed writes or reads of clients that page.</summary>
    public double FailingPercent { get; init; } = 5;

    /// <summary>Whether the exporter always sends its pages to Alertmanager itself.</summary>
    public bool SendsAlways { get; init; }

    public double FailingShare => FailingPercent / 100;

    public TimeSpan GetDelay(PageTrigger trigger) => Delays.GetValueOrDefault(trigger, trigger.Delay);

    public bool Equals(PagingSettings? other) =>
        other is not null
        && (HoldDown, ExpiredPercent, FailingPercent) == (other.HoldDown, other.ExpiredPercent, other.FailingPercent)
        && SendsAlways == other.SendsAlways
        && PageTrigger.All.All(trigger => GetDelay(trigger) == other.GetDelay(trigger));

    public override int GetHashCode() => HashCode.Combine(HoldDown, ExpiredPercent, FailingPercent);
}
