namespace ClustermgrExporter.EndToEnd.Support;

/// <summary>The times and notifications of one incident, from the fault to the resolved notification.</summary>
internal sealed record LiveIncident(
    string Cluster,
    DateTimeOffset Fault,
    Notification Page,
    DateTimeOffset FixedAt,
    Notification Resolved
)
{
    public TimeSpan UntilPaged => Page.At - Fault;

    public TimeSpan UntilResolved => Resolved.At - FixedAt;

    /// <summary>Waits for the page, fixes the fault, waits for the resolved notification, and prints how long each step
    /// took.</summary>
    /// <param name="paged">An additional wait between the page and the fix.</param>
    public static async Task<LiveIncident> PlayAsync(
        AlertChain chain,
        string cluster,
        DateTimeOffset fault,
        Func<CancellationToken, Task> paged,
        Func<CancellationToken, Task> fix,
        CancellationToken ct
    )
    {
        var page = await chain.PageAsync(cluster, ct);
        await paged(ct);
        var fixedAt = TimeProvider.System.GetUtcNow();
        await fix(ct);
        var resolved = await chain.ResolvedAsync(cluster, ct);
        var incident = new LiveIncident(cluster, fault, page, fixedAt, resolved);
        await incident.PrintAsync(chain, ct);
        return incident;
    }

    private async Task PrintAsync(AlertChain chain, CancellationToken ct)
    {
        var course = await chain.GetTimelineAsync(Cluster, Fault, ct);
        Console.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"{Cluster}: page [{string.Join(", ", Page.FiringAlerts)}] {UntilPaged.TotalSeconds:0.0} s after "
                    + $"the fault, fixed after {(FixedAt - Fault).TotalSeconds:0.0} s, resolved "
                    + $"{UntilResolved.TotalSeconds:0.0} s later; Prometheus: {course}"
            )
        );
    }
}
