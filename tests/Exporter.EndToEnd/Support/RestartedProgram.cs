namespace ClustermgrExporter.EndToEnd.Support;

internal enum RestartedProgram
{
    Exporter,
    Prometheus,
    Alertmanager,
}
