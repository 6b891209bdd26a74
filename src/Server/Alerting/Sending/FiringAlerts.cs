namespace ClustermgrExporter.Alerting.Sending;

/// <summary>The alerts that fire at one instant, by <see cref="AlertMessage.Key"/>.</summary>
/// <param name="Now">The instant in monotonic seconds.</param>
internal sealed record FiringAlerts(IReadOnlyDictionary<string, AlertMessage> Alerts, double Now, DateTimeOffset Wall)
{
    /// <summary>Whether an empty list is posted if nothing is due, to learn whether alerts would arrive.</summary>
    public bool ProbesLink { get; init; }

    /// <summary>False if a repeated "resolved" could end what another sender has opened since.</summary>
    public bool RepeatsResolved { get; init; } = true;

    /// <summary>Decides by its key whether an alert that has ended here may be resolved for all senders.</summary>
    public Func<string, bool> MayResolve { get; init; } = _ => true;
}
