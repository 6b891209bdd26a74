namespace ClustermgrExporter.Formatting;

/// <summary>The status levels of a cluster, worst first.</summary>
internal enum StatusLevel
{
    Page,
    Ticket,
    Unknown,
    Good,
}
