namespace ClustermgrExporter.Tests.Support;

/// <summary>Serves an exporter's alerts and its cluster synchronously, on the test's thread.</summary>
internal sealed class ExporterApi(ExploredExporter exporter) : HttpMessageHandler
{
    protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken ct) =>
        Task.FromResult(
            new HttpResponseMessage
            {
                Content = new StringContent(
                    ApiAnswers.Ask(exporter.Registry, exporter.Alerting, request.RequestUri!.PathAndQuery)
                ),
            }
        );
}
