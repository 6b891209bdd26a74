namespace ClustermgrExporter.Polling;

internal enum Severity
{
    Ticket,
    Page,
}
