namespace ClustermgrExporter.Logging;

internal enum LogFormat
{
    Logfmt,
    Json,
}
