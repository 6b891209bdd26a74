using Clustermgr.Client;
using Clustermgr.Configuration;

namespace ClustermgrExporter.Alerting.Sending;

/// <summary>A dead man's switch: sends a GET request every minute to a service that raises an alarm when the requests
/// stop. Any 2xx response is a success.</summary>
internal sealed class Heartbeat(NameResolver names, TimeProvider time, ILogger log) : IAsyncDisposable
{
    private const double IntervalSeconds = 60;

    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(10);

    private readonly CancellationTokenSource _stop = new();
    private double? _lastSentSeconds;
    private string _lastLogged = "";

    public Task Idle { get; private set; } = Task.CompletedTask;

    /// <param name="now">The monotonic time in seconds.</param>
    public void SendIfDue(Uri url, HttpProxy? proxy, double now)
    {
        if (now - _lastSentSeconds < IntervalSeconds || !Idle.IsCompleted)
        {
            return;
        }
        _lastSentSeconds = now;
        Idle = SendAsync(url, proxy);
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await Idle;
        _stop.Dispose();
    }

    private async Task SendAsync(Uri url, HttpProxy? proxy)
    {
        var failure = "";
        try
        {
            var status = await Deadline.RunAsync(GetStatusAsync, RequestTimeout, time, _stop.Token);
            failure = status is >= 200 and < 300 ? "" : $"HTTP {status}";
        }
        catch (Exception e) when (HttpApi.IsFailure(e))
        {
            failure = AlertDelivery.FromException(e, url, RequestTimeout).Detail;
        }
        if (failure == _lastLogged || _stop.IsCancellationRequested)
        {
            return;
        }
        _lastLogged = failure;
        // Log only the host, because the path of a heartbeat URL is often a secret.
        if (failure.Length > 0)
        {
            log.Warning("the heartbeat does not reach {Host:l}: {Failure:l}; retrying every minute", url.Host, failure);
        }
        else
        {
            log.Information("the heartbeat reaches {Host:l} again", url.Host);
        }

        async Task<int> GetStatusAsync(CancellationToken ct)
        {
            using var http = new HttpMessageInvoker(
                new LoginHandler(null, HttpProxy.AddLogin(proxy, ClustermgrTransport.Create(null, names, proxy)))
            );
            using var request = new HttpRequestMessage(HttpMethod.Get, url);
            request.Headers.Add("User-Agent", BuildVersion.UserAgent);
            using var answer = await http.SendAsync(request, ct);
            return (int)answer.StatusCode;
        }
    }
}
