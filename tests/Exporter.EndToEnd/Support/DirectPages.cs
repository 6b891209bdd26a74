namespace ClustermgrExporter.EndToEnd.Support;

/// <summary>Helpers for tests in which the exporter sends alerts directly to Alertmanager, without
/// Prometheus.</summary>
internal static class DirectPages
{
    /// <summary>Starts Alertmanager with the shipped routes and a shorter group_interval, so that resolved
    /// notifications arrive sooner.</summary>
    public static Task<AlertmanagerProcess> AlertmanagerAsync(WebhookReceiver receiver) =>
        AlertmanagerProcess.StartAsync(
            ShippedAlerts
                .Alertmanager(receiver.Root)
                .Replace("group_interval: 90s", "group_interval: 20s", StringComparison.Ordinal),
            TestContext.Current.CancellationToken
        );

    public static Task<Notification> PageAsync(
        WebhookReceiver receiver,
        string cluster,
        ExporterProcess exporter,
        TimeSpan? patience = null
    ) =>
        Eventually.FindAsync(
            patience ?? AlertChain.Patience,
            $"a page of {cluster}",
            _ =>
                Task.FromResult(
                    receiver.Of(AlertChain.Pages, cluster).FirstOrDefault(notification => notification.Firing)
                ),
            () => $"{string.Join('\n', receiver.All)}\n{exporter.Child}",
            TestContext.Current.CancellationToken
        );

    /// <summary>If hosts have expired, the page stays open until clustermgr's next refresh of disk status, which can be
    /// five minutes away.</summary>
    public static Task<Notification> EndAsync(WebhookReceiver receiver, string cluster, ExporterProcess exporter) =>
        Eventually.FindAsync(
            TimeSpan.FromMinutes(5) + AlertChain.Patience,
            $"the end of the page of {cluster}",
            _ =>
                Task.FromResult(
                    receiver.Of(AlertChain.Pages, cluster).FirstOrDefault(notification => !notification.Firing)
                ),
            () => $"{string.Join('\n', receiver.All)}\n{exporter.Child}",
            TestContext.Current.CancellationToken
        );
}
