namespace ClustermgrExporter.Commands.Alerting;

/// <param name="Took">Whether every Alertmanager accepted the test alert.</param>
internal sealed record AlertingTestDocument(string Alertname, bool Took, AlertmanagerAnswer[] Answers);
