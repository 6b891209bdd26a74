namespace ClustermgrExporter.Status.Reports;

/// <summary>Selects the colour of terminal text. Colour is never the only carrier of information.</summary>
internal enum TextStyle
{
    None,
    Heading,
    Healthy,
    Ticket,
    Page,
}
