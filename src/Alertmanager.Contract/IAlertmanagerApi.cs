using Refit;

namespace ClustermgrExporter.Alerting.Sending;

internal interface IAlertmanagerApi
{
    [Post("/api/v2/alerts")]
    Task<HttpResponseMessage> PostAlertsAsync([Body] HttpContent alerts, CancellationToken ct);

    /// <param name="filter">A label matcher, such as name="value".</param>
    [Get("/api/v2/alerts?active=true")]
    Task<HttpResponseMessage> GetActiveAlertsAsync(string filter, CancellationToken ct);

    [Get("/api/v2/alerts/groups")]
    Task<HttpResponseMessage> GetGroupsAsync(string? filter, CancellationToken ct);

    [Get("/metrics")]
    Task<HttpResponseMessage> GetMetricsAsync(CancellationToken ct);

    [Get("/api/v2/status")]
    Task<HttpResponseMessage> GetStatusAsync(CancellationToken ct);

    [Get("/api/v2/silences")]
    Task<HttpResponseMessage> GetSilencesAsync(CancellationToken ct);
}
