namespace ClustermgrExporter.Status.Verdicts;

internal enum Severity
{
    Ticket,
    Page,
}
