using Clustermgr.Client;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Alerting.Sending;

/// <summary>Posts alerts to one Alertmanager, and reads its alerts, silences and status.</summary>
internal sealed class AlertmanagerClient(AlertmanagerConfig config, HttpMessageHandler transport, TimeProvider time)
    : IDisposable
{
    private const int MaxTextBytes = 4096;

    private const int MaxListBytes = 16 << 20;

    private static readonly AlertDelivery Success = new(Outcome.Ok, "", IsRetriable: false);

    private readonly IAlertmanagerApi _api = HttpApi.Create<IAlertmanagerApi>(transport, config.Url);

    public static AlertmanagerClient Create(
        AlertmanagerConfig config,
        TlsOptions? tls,
        NameResolver names,
        TimeProvider time
    )
    {
        var connections = ClustermgrTransport.Create(tls, names, config.Proxy);
        return new(
            config,
            new LoginHandler(config.Login, HttpProxy.AddLogin(config.Proxy, connections)) { Headers = config.Headers },
            time
        );
    }

    /// <summary>Posts alerts. Failures are returned in the result; only cancellation throws.</summary>
    public async Task<AlertDelivery> SendAsync(IEnumerable<AlertMessage> alerts, CancellationToken ct)
    {
        using var content = AlertMessage.CreateContent(alerts);
        return await RequestAsync(
            stop => _api.PostAlertsAsync(content, stop),
            async (response, stop) =>
                (await ReadTextAsync(response, stop)).TrimStart().StartsWith('<')
                    ? new(
                        Outcome.Invalid,
                        "the response is an HTML page, such as a login page; check the URL",
                        IsRetriable: true
                    )
                    : Success,
            ct
        );
    }

    /// <summary>Returns the names of a cluster's active alerts in Alertmanager, except those sent by a
    /// rehearsal.</summary>
    public async Task<(AlertDelivery Answer, IReadOnlyList<string> Names)> GetRealAlertsAsync(
        string cluster,
        CancellationToken ct
    )
    {
        List<string> names = [];
        var quoted = cluster
            .Replace("\\", "\\\\", StringComparison.Ordinal)
            .Replace("\"", "\\\"", StringComparison.Ordinal);
        var answer = await ReadJsonAsync(
            stop => _api.GetActiveAlertsAsync($"cluster=\"{quoted}\"", stop),
            alerts =>
                names.AddRange(
                    alerts
                        .EnumerateArray()
                        .Select(alert => alert.GetProperty("labels"))
                        .Where(labels => !labels.TryGetProperty("rehearsal", out _))
                        .Select(labels => labels.GetProperty("alertname").GetString() ?? "")
                        .Distinct()
                ),
            ct
        );
        return (answer, names);
    }

    /// <summary>Reads the groups with a matching alert, including silenced and inhibited ones.</summary>
    public Task<AlertDelivery> ReadGroupsAsync(string? filter, Action<JsonElement> read, CancellationToken ct) =>
        ReadJsonAsync(stop => _api.GetGroupsAsync(filter, stop), read, ct);

    public Task<AlertDelivery> ReadStatusAsync(Action<JsonElement> read, CancellationToken ct) =>
        ReadJsonAsync(_api.GetStatusAsync, read, ct);

    public Task<AlertDelivery> ReadSilencesAsync(Action<JsonElement> read, CancellationToken ct) =>
        ReadJsonAsync(_api.GetSilencesAsync, read, ct);

    public Task<AlertDelivery> ReadMetricsAsync(Action<string> read, CancellationToken ct) =>
        ReadAsync(_api.GetMetricsAsync, body => read(Encoding.UTF8.GetString(body.Span)), ct);

    private Task<AlertDelivery> ReadJsonAsync(
        Func<CancellationToken, Task<HttpResponseMessage>> send,
        Action<JsonElement> read,
        CancellationToken ct
    ) => ReadAsync(send, body => read(JsonElement.Parse(body.Span)), ct);

    private Task<AlertDelivery> ReadAsync(
        Func<CancellationToken, Task<HttpResponseMessage>> send,
        Action<ReadOnlyMemory<byte>> read,
        CancellationToken ct
    ) =>
        RequestAsync(
            send,
            async (response, stop) =>
            {
                using var body = new PooledBody();
                if (!await body.FillAsync(await response.Content.ReadAsStreamAsync(stop), MaxListBytes, stop))
                {
                    throw new InvalidDataException($"it answers with more than {MaxListBytes} bytes");
                }
                read(body.Memory);
                return Success;
            },
            ct
        );

    private async Task<AlertDelivery> RequestAsync(
        Func<CancellationToken, Task<HttpResponseMessage>> send,
        Func<HttpResponseMessage, CancellationToken, Task<AlertDelivery>> read,
        CancellationToken ct
    )
    {
        AlertDelivery? statusOnly = null;
        try
        {
            return await Deadline.RunAsync(
                async stop =>
                {
                    using var response = await send(stop);
                    var (date, now) = (response.Headers.Date, time.GetUtcNow());
                    statusOnly = response.IsSuccessStatusCode ? null : CreateHttpError((int)response.StatusCode, "");
                    var answer = response.IsSuccessStatusCode
                        ? await read(response, stop)
                        : CreateHttpError((int)response.StatusCode, Clean(await ReadTextAsync(response, stop)));
                    return answer with { Date = date, Ahead = date - now };
                },
                config.Timeout,
                time,
                ct
            );
        }
        catch (TimeoutException e)
        {
            return statusOnly ?? AlertDelivery.FromException(e, config.Url, config.Timeout);
        }
        catch (InvalidDataException e)
        {
            return new(Outcome.TooLarge, e.Message, IsRetriable: false);
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException or KeyNotFoundException)
        {
            return new(Outcome.Invalid, "the response is not from the Alertmanager API v2", IsRetriable: false);
        }
        catch (Exception e) when (HttpApi.IsFailure(e) && !ct.IsCancellationRequested)
        {
            return AlertDelivery.FromException(e, config.Url, config.Timeout);
        }
    }

    /// <summary>Whether an error is that of Mimir or Cortex for a request that names no tenant.</summary>
    public static bool LacksTenant(string error) => error.Contains("no org id", StringComparison.Ordinal);

    public void Dispose() => transport.Dispose();

    private static AlertDelivery CreateHttpError(int status, string error)
    {
        var isLogin = status is 401 or 403;
        var reason =
            !isLogin ? error
            : LacksTenant(error) ? "no org id: the header X-Scope-OrgID is missing"
            : "authentication failed; check basic_auth, authorization or http_headers";
        return new(
            isLogin ? Outcome.Auth : Outcome.HttpError,
            $"HTTP {status}{(reason.Length > 0 ? ": " : "")}{reason}",
            IsRetriable: status is not (400 or 413 or 422)
        );
    }

    private string Clean(string text) =>
        TextSanitizer.Clean(
            TextSanitizer.Redact(
                text,
                [
                    config.Login?.CreateHeader().Parameter,
                    config.Login?.Secret.Reveal(),
                    .. config
                        .Headers.Where(header => header.Value.File is not null)
                        .Select(header => header.Value.Reveal()),
                ]
            )
        );

    /// <summary>Reads the start of the response body. Returns an empty string if reading fails.</summary>
    private static async Task<string> ReadTextAsync(HttpResponseMessage response, CancellationToken ct)
    {
        using var body = new PooledBody();
        try
        {
            await body.FillAsync(await response.Content.ReadAsStreamAsync(ct), MaxTextBytes, ct);
        }
        catch (Exception e) when (HttpApi.IsFailure(e) && !ct.IsCancellationRequested)
        {
            return "";
        }
        return Encoding.UTF8.GetString(body.Memory.Span);
    }
}
