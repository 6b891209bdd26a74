using Clustermgr.Client;
using Clustermgr.Collection;
using ClustermgrExporter.Alerting.Sending;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Metrics.Telemetry;
using Serilog.Core;
using Serilog.Events;

namespace ClustermgrExporter.Commands.Rehearse;

/// <summary>Sends the alerts of a rehearsal with the exporter's normal sender, and prints delivery errors.</summary>
internal sealed class RehearsalOutbox : IAsyncDisposable
{
    private readonly AlertingTelemetry _telemetry = new();
    private readonly TimeProvider _time;
    private readonly AlertmanagerSender _sender;
    private readonly AlertmanagerClient _client;
    private readonly Action<string> _print;
    private bool _isGroupingKnown;

    public RehearsalOutbox(AlertmanagerConfig config, Action<string> print, TimeProvider time)
    {
        (_time, _print) = (time, print);
        _client = AlertmanagerClient.Create(
            config,
            CollectorFactory.CreateTlsOptions(config.Tls),
            new NameResolver(),
            time
        );
        var log = new LoggerConfiguration().WriteTo.Sink(new PrintSink(print)).CreateLogger();
        _sender = new(config, new NameResolver(), _telemetry, time, log);
    }

    public bool HasDeliveredAll => _telemetry.Dropped.IsEmpty && _telemetry.Waiting.Values.All(count => count == 0);

    /// <summary>Sends the alerts and waits until the delivery attempt has succeeded or failed.</summary>
    /// <param name="firing">All firing alerts. A previously sent alert that is missing here is resolved.</param>
    /// <param name="age">Monotonic time since the start of the rehearsal.</param>
    public async Task SendAsync(IEnumerable<AlertMessage> firing, string scenario, TimeSpan age)
    {
        var now = _time.GetUtcNow();
        var messages = firing.Select(message => AddRehearsalNotice(message, scenario));
        _sender.Send(new(messages.ToDictionary(message => message.Key), age.TotalSeconds, now));
        await _sender.WaitUntilIdleAsync(CancellationToken.None);
        if (!_isGroupingKnown && firing.Any() && HasDeliveredAll)
        {
            await _client.ReadGroupsAsync("rehearsal=\"true\"", WarnAboutGrouping, CancellationToken.None);
        }
    }

    public ValueTask DisposeAsync()
    {
        _client.Dispose();
        return _sender.DisposeAsync();
    }

    /// <summary>A real alert that joins the group of a rehearsal is sent only after group_interval.</summary>
    private void WarnAboutGrouping(JsonElement groups)
    {
        _isGroupingKnown = groups.GetArrayLength() > 0;
        var shared = groups
            .EnumerateArray()
            .Select(group => group.GetProperty("labels").EnumerateObject().ToList())
            .FirstOrDefault(labels =>
                !labels.Exists(label => $"{label.Name}={label.Value}".Contains("rehearsal", StringComparison.Ordinal))
            );
        if (shared is not null)
        {
            _print(
                $"warning: Alertmanager groups this rehearsal with real alerts, by [{string.Join(", ", shared.Select(label => label.Name))}]. "
                    + "A real page can now wait for group_interval. Add rehearsal to group_by, or use test-page."
            );
        }
    }

    private static AlertMessage AddRehearsalNotice(AlertMessage message, string scenario) =>
        message with
        {
            Annotations =
            [
                .. message.Annotations.Select(text =>
                    text.Key switch
                    {
                        "summary" => new(text.Key, $"REHEARSAL: {text.Value}"),
                        "description" => new(
                            text.Key,
                            $"{text.Value} This is a rehearsal of the scenario {scenario}: nothing is broken."
                        ),
                        _ => text,
                    }
                ),
            ],
        };

    private sealed class PrintSink(Action<string> print) : ILogEventSink
    {
        public void Emit(LogEvent logEvent) => print(logEvent.RenderMessage(CultureInfo.InvariantCulture));
    }
}
