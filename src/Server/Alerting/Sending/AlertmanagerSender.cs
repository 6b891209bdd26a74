using Clustermgr.Client;
using Clustermgr.Collection;
using Clustermgr.Formatting;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Metrics.Telemetry;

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
    private FiringAlerts _firing = FiringAlerts.None;

    /// <summary>Alerts delivered before a restart or reload, held here until the host name has been resolved.</summary>
    private ImmutableArray<AlertMessage> _restored = [];
    private Task _resolving = Task.CompletedTask;

    public AlertmanagerConfig Config => config;

    public string Name => config.Name;

    /// <summary>The result of the last request. A failure counts only if no address accepts alerts.</summary>
    public AlertDelivery? Result { get; private set; }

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
                        .OrderByDescending(alert => (!alert.IsUnconfirmed, alert.EndsAt))
                        .Concat(GetNew().Select(alert => alert with { IsUnconfirmed = true }))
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
                return _restored.IsEmpty && Listed.All(recipient => recipient.Delivered.AllResolutionsDelivered);
            }
        }
    }

    /// <summary>Completes when no DNS lookup or request is in flight.</summary>
    public Task Idle { get; private set; } = Task.CompletedTask;

    private IEnumerable<Recipient> Listed => _recipients.Values.Where(recipient => recipient.IsListed);

    /// <summary>Restores the alerts that were delivered before a restart or reload, so they can still be
    /// resolved.</summary>
    public void Restore(ImmutableArray<AlertMessage> delivered) => _restored = delivered;

    /// <summary>Starts sending the due alerts to each address, without waiting. The next call retries
    /// failures. After a minute without alerts, an empty list tests whether alerts would arrive.</summary>
    public void Send(FiringAlerts firing)
    {
        lock (_gate)
        {
            _firing = firing;
            foreach (var recipient in _recipients.Values)
            {
                recipient.Delivered.Update(firing);
                recipient.IsDue = true;
            }
            UpdateQueueLength();
            if (_resolving.IsCompleted)
            {
                _resolving = Run(ResolveAsync);
            }
            SendToIdle();
        }
    }

    public async Task WaitUntilIdleAsync(CancellationToken ct)
    {
        while (!Idle.IsCompleted)
        {
            await Idle.WaitAsync(ct);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await WaitUntilIdleAsync(CancellationToken.None);
        telemetry.Remove(Name);
        _stop.Dispose();
    }

    private AlertmanagerClient CreateClient(IPAddress address)
    {
        var fixedName = new NameResolver(host =>
            config.Proxy is null && host == config.Url.DnsSafeHost
                ? Task.FromResult<IPAddress[]>([address])
                : Dns.GetHostAddressesAsync(host)
        );
        return connect is null
            ? AlertmanagerClient.Create(config, _tls, fixedName, time)
            : new(config, connect(), time);
    }

    /// <summary>Runs a task in the background, until the sender is disposed at most. Requires the lock.</summary>
    private Task Run(Func<CancellationToken, Task> work)
    {
        var running = RunAsync();
        Idle = Idle.IsCompleted ? running : Task.WhenAll(Idle, running);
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
        IPAddress[] addresses = [IPAddress.None]; // a proxy resolves the name itself
        try
        {
            if (config.Proxy is null)
            {
                addresses = await names.ResolveAsync(config.Url.DnsSafeHost, ct).WaitAsync(config.Timeout, time, ct);
            }
        }
        catch (Exception e) when (e is TimeoutException or SocketException)
        {
            lock (_gate)
            {
                RecordResult(AlertDelivery.FromException(e, config.Url, config.Timeout), CountInitialBacklog());
            }
            return;
        }
        lock (_gate)
        {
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

    private IEnumerable<AlertMessage> GetNew() =>
        _firing.Alerts.Values.Where(alert => alert.Sending == SendPolicy.Always);

    /// <summary>Counts the alerts that a newly found address would receive. Requires the lock.</summary>
    private int CountInitialBacklog() => _restored.Length + GetNew().Count();

    /// <summary>Starts a request to each idle address that is due. Requires the lock.</summary>
    private void SendToIdle()
    {
        var idle = _recipients.Where(entry => entry.Value is { IsListed: true, IsDue: true, IsSending: false });
        foreach (var (address, recipient) in idle)
        {
            recipient.IsSending = true;
            _ = Run(ct => SendAsync(address, recipient, ct));
        }
    }

    private async Task SendAsync(IPAddress address, Recipient recipient, CancellationToken ct)
    {
        try
        {
            using var client = CreateClient(address);
            while (await PostDueAsync(client, recipient, ct)) { }
        }
        finally
        {
            recipient.IsSending = false;
        }
        lock (_gate)
        {
            SendToIdle(); // an evaluation may have found this address busy
        }
    }

    /// <summary>Posts the next batch. Returns false if none is due, or if it must be repeated later.</summary>
    private async Task<bool> PostDueAsync(AlertmanagerClient client, Recipient recipient, CancellationToken ct)
    {
        List<AlertMessage> due;
        double now;
        lock (_gate)
        {
            due = recipient.Delivered.GetBatch(MaxBatchSize);
            // Empty requests between the resends could send each of those to the same backend of a load balancer.
            var isTested = recipient.IsAccepting && _firing.Now - recipient.SentAt <= DeliveredAlerts.ResendSeconds;
            var needsTest = recipient.IsDue && !isTested;
            (now, recipient.IsDue) = (_firing.Now, false);
            if (due.Count == 0 && !needsTest)
            {
                return false;
            }
        }
        // The first request to an address is empty, and only reads its clock.
        var nowThere = recipient.Date + time.GetElapsedTime(recipient.DateReadAt);
        var sent = nowThere is null ? [] : due;
        var delivery = await client.SendAsync(sent.Select(one => one.ToClock(nowThere!.Value, time.GetUtcNow())), ct);
        lock (_gate)
        {
            recipient.IsAccepting = delivery.Accepted;
            // A batch that was refused counts as done, because retrying it would block all other alerts.
            if (!delivery.IsRetriable)
            {
                (recipient.Date, recipient.DateReadAt) = (delivery.Date ?? time.GetUtcNow(), time.GetTimestamp());
                recipient.Delivered.Add(sent, now);
                recipient.SentAt = sent.Count > 0 ? now : recipient.SentAt;
            }
            else if (delivery.Outcome is Outcome.Timeout or Outcome.HttpError)
            {
                recipient.Delivered.AddUnconfirmed(sent, now);
            }
            RecordResult(delivery, delivery.IsRetriable ? due.Count : sent.Count);
        }
        return !delivery.IsRetriable;
    }

    /// <summary>Reports the smallest backlog of any address. Requires the lock.</summary>
    private void UpdateQueueLength() =>
        telemetry.SetQueueLength(
            Name,
            Listed.Min(recipient => (int?)recipient.Delivered.GetDue().Count()) ?? CountInitialBacklog()
        );

    /// <summary>Updates the metrics for a request, and logs when the outcome changes. Requires the lock.</summary>
    private void RecordResult(AlertDelivery delivery, int alerts)
    {
        UpdateQueueLength();
        if (!delivery.Accepted && Listed.Any(recipient => recipient.IsAccepting))
        {
            return;
        }
        if (telemetry.SetClockWarning(Name, delivery.ClockWarning) && delivery.ClockWarning.Length > 0)
        {
            log.Warning("{Alertmanager:l}: {Warning:l}", Name, delivery.ClockWarning);
        }
        if (delivery.Outcome != (Result?.Outcome ?? Outcome.Ok))
        {
            Log(delivery);
        }
        Result = delivery;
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

        /// <summary>Whether the latest evaluation still needs its request.</summary>
        public bool IsDue { get; set; } = true;

        public bool IsAccepting { get; set; }

        /// <summary>When alerts were last delivered, in monotonic seconds; null before the first.</summary>
        public double? SentAt { get; set; }

        /// <summary>Alertmanager's time in its last response; null until it has answered.</summary>
        public DateTimeOffset? Date { get; set; }

        public long DateReadAt { get; set; }
    }
}
