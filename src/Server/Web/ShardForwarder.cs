using Clustermgr.Client;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Polling;

namespace ClustermgrExporter.Web;

/// <summary>Fetches a cluster's web pages from the shard that polls it, so that links work through one
/// address.</summary>
/// <param name="shardUrl">The base URL of a shard, with {shard} for its number; null to forward nothing.</param>
internal sealed class ShardForwarder(string? shardUrl, Func<ClusterShare?> getShare)
{
    public const string Placeholder = "{shard}";

    /// <summary>Prevents a loop while shards disagree on their number.</summary>
    private const string ForwardedHeader = "X-Clustermgr-Forwarded";

    private static readonly string[] RequestHeaders = ["Authorization", "Cookie", "Accept-Language", "Accept-Encoding"];

    private static readonly Lazy<HttpClient> Http = new(() =>
        new(ClustermgrTransport.Create(null, new NameResolver()))
        {
            Timeout = TimeSpan.FromSeconds(5),
            MaxResponseContentBufferSize = 32 << 20,
        }
    );

    public RequestDelegate Wrap(RequestDelegate local) =>
        context =>
            shardUrl is not null
            && getShare() is { } share
            && !context.Request.Headers.ContainsKey(ForwardedHeader)
            && (string?)context.Request.Query["cluster"] is { Length: > 0 } cluster
            && Shard.Owner(cluster, share.Count) is var owner
            && owner != share.Shard
                ? ForwardAsync(
                    context,
                    shardUrl.Replace(Placeholder, $"{owner}", StringComparison.Ordinal).TrimEnd('/'),
                    local
                )
                : local(context);

    private static async Task ForwardAsync(HttpContext context, string shard, RequestDelegate local)
    {
        using var request = new HttpRequestMessage
        {
            RequestUri = new($"{shard}{context.Request.Path}{context.Request.QueryString}"),
        };
        request.Headers.Add(ForwardedHeader, "1");
        foreach (var name in RequestHeaders.Where(context.Request.Headers.ContainsKey))
        {
            request.Headers.TryAddWithoutValidation(name, $"{context.Request.Headers[name]}");
        }
        try
        {
            using var response = await Http.Value.SendAsync(request, context.RequestAborted);
            context.Response.StatusCode = (int)response.StatusCode;
            response.Headers.TransferEncodingChunked = null;
            foreach (var (name, values) in response.Headers.Concat(response.Content.Headers))
            {
                context.Response.Headers[name] = values.ToArray();
            }
            await response.Content.CopyToAsync(context.Response.Body, context.RequestAborted);
        }
        catch (Exception e) when (HttpApi.IsFailure(e) && !context.Response.HasStarted)
        {
            // A runbook is needed most while its shard is down.
            await (
                context.Request.Path == WebPaths.Status
                    ? PlainText.WriteAsync(
                        context,
                        StatusCodes.Status502BadGateway,
                        $"the shard of this cluster cannot be read at {shard}: {Describe(e, request.RequestUri)}\n"
                    )
                    : local(context)
            );
        }
    }

    private static string Describe(Exception e, Uri shard) =>
        TransportFailure.FromException(e, shard.Scheme) switch
        {
            (Outcome.Tls, _) =>
                "the TLS handshake failed; add the CA of the shards to those of the system, or name it in SSL_CERT_FILE",
            _ when e is OperationCanceledException => "it does not answer",
            var (_, detail) => TextSanitizer.Clean(detail),
        };
}
