using ClustermgrExporter.Configuration;
using ClustermgrExporter.Logging;
using Serilog.Events;

namespace ClustermgrExporter.Commands.Serve;

/// <param name="Source">The source of the configuration; null if the clusters are simulated.</param>
internal sealed record ServeOptions(
    ConfigSource? Source,
    ServerOptions Server,
    LogEventLevel LogLevel,
    LogFormat LogFormat,
    bool CheckOnly
);
