namespace ClustermgrExporter.Alerting;

internal enum Severity
{
    Ticket,
    Page,
}
