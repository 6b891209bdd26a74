namespace ClustermgrExporter.Verdicts;

internal enum Severity
{
    Ticket,
    Page,
}
