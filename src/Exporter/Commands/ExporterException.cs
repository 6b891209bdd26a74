namespace ClustermgrExporter.Commands;

/// <param name="status">The HTTP status; null if no exporter responded.</param>
internal sealed class ExporterException(string message, HttpStatusCode? status = null) : Exception(message)
{
    public HttpStatusCode? Status => status;
}
