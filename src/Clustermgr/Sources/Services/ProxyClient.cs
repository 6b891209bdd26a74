using Refit;

namespace Clustermgr.Sources.Services;

/// <summary>Asks a proxy whether it lives.</summary>
/// <param name="transport">The caller disposes it.</param>
public sealed class ProxyClient(HttpMessageHandler transport, TimeSpan timeout, TimeProvider time)
{
    /// <returns>Ok for any HTTP answer.</returns>
    /// <exception cref="OperationCanceledException"><paramref name="ct"/> was cancelled.</exception>
    public async Task<Outcome> AskAsync(Uri url, CancellationToken ct)
    {
        var api = HttpApi.Create<IProxyReads>(transport, url);
        try
        {
            return await Deadline.RunAsync(
                async stop =>
                {
                    using var response = await api.GetAsync(stop);
                    return Outcome.Ok;
                },
                timeout,
                time,
                ct
            );
        }
        catch (Exception e) when (HttpApi.IsFailure(e) && !ct.IsCancellationRequested)
        {
            return e is TimeoutException ? Outcome.Timeout : TransportFailure.FromException(e, url.Scheme).Outcome;
        }
    }
}

public interface IProxyReads
{
    /// <summary>404: a proxy has no page here.</summary>
    [Get("/")]
    Task<HttpResponseMessage> GetAsync(CancellationToken ct);
}
