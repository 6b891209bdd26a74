using Clustermgr.Admin;
using ClustermgrExporter.Alerting.Rules;
using ClustermgrExporter.Alerting.Sending;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Commands.Alerting;

/// <summary>The command alerting, which sends an example alert, or prints the notification template.</summary>
internal static class AlertingCommand
{
    private const string Name = "ClustermgrTest";

    /// <summary>Must exceed the group_wait of any route: Alertmanager sends no notification for an alert that
    /// resolves within group_wait.</summary>
    private static readonly TimeSpan AlertLifetime = TimeSpan.FromMinutes(15);

    public static Command Create()
    {
        var file = Flag.Text("--config.file=FILE", "YAML file with alerting.");
        var severity = Flag.Text(
            "--severity=SEVERITY",
            "page or ticket, as your rules label them, or any other (default: ticket). Example: --severity=page"
        );
        var output = OutputFlag.Create();
        return new Command("alerting", "Send an example alert, or print the notification template.")
        {
            new CliCommand(
                "test",
                """
                Send one test alert to each Alertmanager of the configuration, and print the answers.

                Its labels are alertname="ClustermgrTest", cluster="test", the severity, and your external_labels. It
                resolves after 15 minutes: Alertmanager notifies your receiver once the group_wait of its route is over.

                Exit code: 0 every Alertmanager accepted it, 1 not all did, or the file is invalid, 2 a flag is invalid.
                """,
                [file, severity, output],
                (values, session) =>
                {
                    var path = values.Text(file)?.Text ?? SourceFlags.DefaultFile;
                    var json = output.Json(values);
                    if (values.Text(file) is null && !File.Exists(path))
                    {
                        values.Errors.Add("no file is named; give --config.file=exporter.yaml");
                    }
                    return ct => RunAsync(path, values.Parse.GetValue(severity) ?? "ticket", json, session, ct);
                }
            ),
            CliCommand.Print(
                "template",
                """
                Print the notification template for Alertmanager; receivers.example.yaml shows how receivers use it.

                Example: clustermgr-exporter alerting template > /etc/alertmanager/clustermgr.tmpl
                """,
                _ => EmbeddedFile.Read("clustermgr.tmpl", typeof(AlertingCommand))
            ),
        };
    }

    private static async Task<int> RunAsync(
        string file,
        string severity,
        bool json,
        AdminSession session,
        CancellationToken ct
    )
    {
        var loaded = ConfigLoader.Load(file, session.Environment);
        if (!loaded.Errors.IsEmpty || loaded.Alerting is not { } alerting)
        {
            session.Fail(loaded.Errors.DefaultIfEmpty($"{file} has no alerting; exporter.example.yaml shows it"));
            return ExitCodes.Failed;
        }
        severity = GetLabel(severity, BuiltInRules.Load(loaded.Config!));
        KeyValuePair<string, string>[] own =
        [
            new("alertname", Name),
            new("cluster", "test"),
            new("severity", severity),
        ];
        if (AlertDispatcher.GetLabels(own, alerting) is not { } labels)
        {
            session.WriteError($"alert_relabel_configs of {file} drop this alert; nothing was sent");
            return ExitCodes.Failed;
        }
        var now = session.Time.GetUtcNow();
        var alert = new AlertMessage(
            [.. labels],
            [
                KeyValuePair.Create("summary", "a test of clustermgr-exporter, nothing is broken"),
                KeyValuePair.Create("description", "Sent by clustermgr-exporter alerting test."),
            ],
            now,
            now + AlertLifetime,
            Resolved: false
        );
        var answers = new List<AlertmanagerAnswer>();
        foreach (var config in alerting.Alertmanagers)
        {
            await using var sender = new AlertmanagerSender(
                config,
                new(),
                new(),
                session.Time,
                Serilog.Core.Logger.None
            );
            sender.Send(new(new Dictionary<string, AlertMessage> { [alert.Key] = alert }, Now: 0, now));
            await sender.WaitUntilIdleAsync(ct);
            var delivery = sender.Result!;
            answers.Add(new(config.Name, "the alert", delivery.Accepted, delivery.Detail));
            if (delivery.ClockWarning.Length > 0)
            {
                session.WriteError($"{config.Name}: {delivery.ClockWarning}");
            }
            if (!json)
            {
                session.Out.WriteLine(
                    $"{config.Url}: {(delivery.Accepted ? "accepted the alert" : $"did not accept the alert: {delivery.Detail}")}"
                );
            }
        }
        var missed = answers.Count(answer => !answer.Took);
        if (json)
        {
            session.Out.Write(CommandJson.Format(new AlertingTestDocument(Name, missed == 0, [.. answers])));
        }
        else if (missed < answers.Count)
        {
            session.Out.WriteLine(
                $"{Name} fires with severity=\"{severity}\" until {alert.EndsAt:HH:mm:ss} UTC. "
                    + "Your receiver is notified after the group_wait of its route."
            );
        }
        return missed == 0 ? ExitCodes.Done : ExitCodes.Failed;
    }

    /// <summary>Translates page and ticket into the severity that most such alerts have in the rules.</summary>
    private static string GetLabel(string severity, AlertRules rules)
    {
        var used = rules.All.Where(rule => rule.IsAlert).Select(rule => rule.Severity).ToList();
        if (severity is not ("page" or "ticket") || used.Contains(severity))
        {
            return severity;
        }
        var wanted = severity == "page" ? Severity.Page : Severity.Ticket;
        var labels = used.Where(label => rules.GetSeverity(label) == wanted).GroupBy(label => label);
        return labels.MaxBy(same => same.Count())?.Key ?? severity;
    }
}

/// <param name="Sent">Always the text "the alert".</param>
/// <param name="Said">The error message; empty if Alertmanager accepted the alert.</param>
internal sealed record AlertmanagerAnswer(string Alertmanager, string Sent, bool Took, string Said);
