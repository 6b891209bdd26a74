using Clustermgr.Client;
using Clustermgr.Collection;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Telemetry;

namespace ClustermgrExporter.Alerting.Sending;

/// <summary>Sends alerts to one configured Alertmanager in the background, with at most one request in flight per IP
/// address. If the host name has several addresses, as a Kubernetes headless service does, each address gets every
/// alert; otherwise that instance would report the alert as resolved. A failure counts only while no address accepts
/// alerts, because the name may have an IPv6 address on which nothing listens.</summary>
/// <exception cref="InvalidDataException">A certificate cannot be read.</exception>
internal sealed class AlertmanagerSender(
    AlertmanagerConfig config,
    NameResolver names,
    AlertingTelemetry telemetry,
    TimeProvider time,
    ILogger log,
    Func<HttpMessageHandler>? connect = null
) : IAsyncDisposable
{
    private const int MaxBatchSize = 64;

    private readonly TlsOptions? _tls = CollectorFactory.CreateTlsOptions(config.Tls);
    private readonly CancellationTokenSource _stop = new();
    private readonly Lock _gate = new();
    private readonly Dictionary<IPAddress, Recipient> _recipients = [];
    private FiringAlerts _firing = new(ImmutableDictionary<string, AlertMessage>.Empty, 0, default);

    /// <summary>Alerts delivered before a restart or reload, held here until the host name has been resolved.</summary>
    private ImmutableArray<AlertMessage> _restored = [];
    private Outcome _outcome = Outcome.Ok;
    private Task _resolving = Task.CompletedTask;
    private Task _running = Task.CompletedTask;

    public AlertmanagerConfig Config => config;

    public string Name => config.Name;

    /// <summary>Why the last request reached no address; null if it reached one.</summary>
    public string? Failure { get; private set; }

    /// <summary>The alerts that were sent, or are being sent, to any address and are not yet resolved there.</summary>
    public ImmutableArray<AlertMessage> Delivered
    {
        get
        {
            lock (_gate)
            {
                return
                [
                    .. _recipients
                        .Values.SelectMany(recipient => recipient.Delivered.Firing)
                        .Concat(_restored)
                        .Concat(_firing.Alerts.Values.Where(alert => alert.Sending == Sending.Always))
                        .OrderByDescending(alert => alert.EndsAt)
                        .DistinctBy(alert => alert.Key),
                ];
            }
        }
    }

    /// <summary>Whether every resolved alert has been delivered to all current addresses.</summary>
    public bool AllResolutionsDelivered
    {
        get
        {
            lock (_gate)
            {
                return _restored.IsEmpty
                    && _recipients.Values.All(recipient =>
                        !recipient.IsListed || recipient.Delivered.AllResolutionsDelivered
                    );
            }
        }
    }

    /// <summary>Completes when no DNS lookup or request is in flight.</summary>
    public Task Idle => _running;

    /// <summary>Restores the alerts that were delivered before a restart or reload, so they can still be
    /// resolved.</summary>
    public void Restore(ImmutableArray<AlertMessage> delivered) => _restored = delivered;

    /// <summary>Starts sending the due alerts to each address, without waiting. The next call retries
    /// failures.</summary>
    public void Send(FiringAlerts firing)
    {
        lock (_gate)
        {
            _firing = firing;
            foreach (var recipient in _recipients.Values)
            {
                recipient.Delivered.Update(firing);
                recipient.IsProbeDue = firing.ProbesLink;
            }
            UpdateQueueLength();
            var isDue =
                _recipients.Values.Any(IsDue)
                || (
                    !_recipients.Values.Any(recipient => recipient.IsListed)
                    && (firing.ProbesLink || CountInitialBacklog() > 0)
                );
            if (isDue && _resolving.IsCompleted)
            {
                _resolving = Run(ResolveAsync);
            }
            SendToIdle();
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        while (!_running.IsCompleted)
        {
            await _running;
        }
        telemetry.Remove(Name);
        _stop.Dispose();
    }

    /// <summary>Sends one alert to every address without retrying. Returns a successful result if there is
    /// one.</summary>
    public static async Task<AlertDelivery> SendOnceAsync(
        AlertmanagerConfig config,
        AlertMessage alert,
        TimeProvider time,
        CancellationToken ct
    )
    {
        var (addresses, failure) = await ResolveAsync(config, new NameResolver(), time, ct);
        if (failure is { } unresolved)
        {
            return unresolved;
        }
        var tls = CollectorFactory.CreateTlsOptions(config.Tls);
        var deliveries = await Task.WhenAll(
            addresses.Select(async address =>
            {
                using var client = CreateClient(config, tls, address, time);
                return await client.SendAsync([alert], ct);
            })
        );
        return deliveries.MaxBy(delivery => delivery.Accepted)!;
    }

    private static AlertmanagerClient CreateClient(
        AlertmanagerConfig config,
        TlsOptions? tls,
        IPAddress address,
        TimeProvider time
    )
    {
        var names = config.Proxy is null
            ? new NameResolver(host =>
                host == config.Url.DnsSafeHost
                    ? Task.FromResult<IPAddress[]>([address])
                    : Dns.GetHostAddressesAsync(host)
            )
            : new NameResolver();
        return AlertmanagerClient.Create(config, tls, names, time);
    }

    private static async Task<(IPAddress[] Addresses, AlertDelivery? Failure)> ResolveAsync(
        AlertmanagerConfig config,
        NameResolver names,
        TimeProvider time,
        CancellationToken ct
    )
    {
        if (config.Proxy is not null)
        {
            return ([IPAddress.None], null); // the proxy resolves the name
        }
        try
        {
            var resolving = names.ResolveAsync(config.Url.DnsSafeHost, ct);
            return (await resolving.WaitAsync(config.Timeout, time, ct), null);
        }
        catch (Exception e) when (e is TimeoutException or SocketException)
        {
            return ([], AlertDelivery.FromException(e, config.Url, config.Timeout));
        }
    }

    /// <summary>Runs a task in the background until it completes or the sender is disposed. Requires the
    /// lock.</summary>
    private Task Run(Func<CancellationToken, Task> work)
    {
        var running = RunAsync();
        _running = _running.IsCompleted ? running : Task.WhenAll(_running, running);
        return running;

        async Task RunAsync()
        {
            await Task.Yield();
            try
            {
                await work(_stop.Token);
            }
            catch (OperationCanceledException) when (_stop.IsCancellationRequested)
            {
                // Shutting down. The next sender resends the firing alerts.
            }
            catch (Exception e)
            {
                log.Error(e, "internal error while sending alerts to {Alertmanager:l}; please report it", Name);
            }
        }
    }

    /// <summary>Resolves the host name and sends to any new addresses. If DNS fails, the old addresses stay in
    /// use.</summary>
    private async Task ResolveAsync(CancellationToken ct)
    {
        var (addresses, failure) = await ResolveAsync(config, names, time, ct);
        lock (_gate)
        {
            if (failure is { } unresolved)
            {
                RecordResult(unresolved, CountInitialBacklog());
                return;
            }
            foreach (var address in addresses.Except(_recipients.Keys))
            {
                var recipient = _recipients[address] = new();
                recipient.Delivered.Restore(_restored, _firing);
            }
            _restored = [];
            foreach (var (address, recipient) in _recipients.ToList())
            {
                // Keep an address that left DNS while it has alerts: if it returns, they must be resolved there.
                recipient.IsListed = addresses.Contains(address);
                if (!recipient.IsListed && recipient.Delivered.IsEmpty)
                {
                    _recipients.Remove(address);
                }
            }
            SendToIdle();
        }
    }

    /// <summary>Whether an address has alerts waiting to be sent. The caller must hold the lock.</summary>
    private static bool IsDue(Recipient recipient) =>
        recipient.IsListed && (recipient.IsProbeDue || recipient.Delivered.GetDue().Any());

    /// <summary>Counts the alerts that a newly found address would receive. The caller must hold the lock.</summary>
    private int CountInitialBacklog() =>
        _restored.Length + _firing.Alerts.Values.Count(alert => alert.Sending == Sending.Always);

    /// <summary>Starts a request to each idle address that has alerts due. The caller must hold the lock.</summary>
    private void SendToIdle()
    {
        foreach (var (address, recipient) in _recipients.Where(entry => !entry.Value.IsSending && IsDue(entry.Value)))
        {
            recipient.IsSending = true;
            _ = Run(ct => SendAsync(address, recipient, ct));
        }
    }

    private async Task SendAsync(IPAddress address, Recipient recipient, CancellationToken ct)
    {
        try
        {
            using var client = connect is null
                ? CreateClient(config, _tls, address, time)
                : new AlertmanagerClient(config, connect(), time);
            while (TakeDue(recipient, out var now) is { } batch)
            {
                var delivery = await client.SendAsync(batch, ct);
                lock (_gate)
                {
                    recipient.IsAccepting = delivery.Accepted;
                    recipient.Delivered.ReachedSince = delivery.IsRetriable
                        ? null
                        : recipient.Delivered.ReachedSince ?? _firing.Now;
                    // Treat a batch rejected as invalid as done, because retrying it would block all other alerts.
                    // After a timeout or an HTTP error the batch may have arrived, so track it and send it again.
                    if (!delivery.IsRetriable || delivery.Outcome is Outcome.Timeout or Outcome.HttpError)
                    {
                        recipient.Delivered.Add(batch, now, isAccepted: !delivery.IsRetriable);
                    }
                    RecordResult(delivery, batch.Count);
                    if (delivery.IsRetriable)
                    {
                        recipient.IsSending = false;
                        return;
                    }
                }
            }
        }
        catch
        {
            lock (_gate)
            {
                recipient.IsSending = false;
            }
            throw;
        }
    }

    /// <summary>Returns the next batch for an address, or null after marking it idle if nothing is due.</summary>
    private List<AlertMessage>? TakeDue(Recipient recipient, out double now)
    {
        lock (_gate)
        {
            now = _firing.Now;
            List<AlertMessage> due = [.. recipient.Delivered.GetDue().Take(MaxBatchSize)];
            recipient.IsSending = due.Count > 0 || recipient.IsProbeDue;
            recipient.IsProbeDue = false;
            return recipient.IsSending ? due : null;
        }
    }

    /// <summary>Updates the queue length metric from the address with the smallest backlog. Requires the
    /// lock.</summary>
    private void UpdateQueueLength() =>
        telemetry.SetQueueLength(
            Name,
            _recipients
                .Values.Where(recipient => recipient.IsListed)
                .Select(recipient => recipient.Delivered.GetDue().Count())
                .DefaultIfEmpty(CountInitialBacklog())
                .Min()
        );

    /// <summary>Updates the metrics for a request, and logs when the outcome changes. The caller must hold the
    /// lock.</summary>
    private void RecordResult(AlertDelivery delivery, int alerts)
    {
        UpdateQueueLength();
        if (
            !delivery.Accepted
            && _recipients.Values.Any(recipient => recipient is { IsListed: true, IsAccepting: true })
        )
        {
            return;
        }
        if (telemetry.SetClockWarning(Name, delivery.ClockWarning) && delivery.ClockWarning.Length > 0)
        {
            log.Warning("{Alertmanager:l}: {Warning:l}", Name, delivery.ClockWarning);
        }
        if (delivery.Outcome != _outcome)
        {
            _outcome = delivery.Outcome;
            Log(delivery);
        }
        Failure = delivery.IsRetriable ? $"{Name}: {LabelNames.ToLabel(delivery.Outcome)}" : null;
        if (alerts == 0)
        {
            return;
        }
        telemetry.CountSent(Name, LabelNames.ToLabel(delivery.Outcome), alerts);
        if (!delivery.Accepted && !delivery.IsRetriable)
        {
            telemetry.CountDropped(Name, alerts);
        }
    }

    private void Log(AlertDelivery delivery)
    {
        if (delivery.Accepted)
        {
            log.Information("alerts reach {Alertmanager:l} again", Name);
            return;
        }
        log.Warning(
            "alerts do not reach {Alertmanager:l}: {Detail:l}; {Next:l}",
            Name,
            delivery.Detail,
            delivery.IsRetriable
                ? "retrying until delivery succeeds"
                : "valid alerts may have been accepted; firing alerts are resent in a minute"
        );
    }

    private sealed class Recipient
    {
        public DeliveredAlerts Delivered { get; } = new();

        /// <summary>Whether the latest successful DNS lookup returned this address.</summary>
        public bool IsListed { get; set; } = true;

        public bool IsSending { get; set; }

        public bool IsProbeDue { get; set; }

        public bool IsAccepting { get; set; }
    }
}
