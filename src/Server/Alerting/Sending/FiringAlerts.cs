namespace ClustermgrExporter.Alerting.Sending;

/// <summary>The alerts that fire at one instant, by <see cref="AlertMessage.Key"/>.</summary>
/// <param name="Now">The instant in monotonic seconds.</param>
internal sealed record FiringAlerts(IReadOnlyDictionary<string, AlertMessage> Alerts, double Now, DateTimeOffset Wall)
{
    public static readonly FiringAlerts None = new(ImmutableDictionary<string, AlertMessage>.Empty, 0, default);

    /// <summary>Null in a central exporter.</summary>
    public SidecarGate? Gate { get; init; }
}
