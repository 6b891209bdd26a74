using Microsoft.Extensions.Logging;
using Serilog.Core;
using Serilog.Extensions.Logging;

namespace ClustermgrExporter.Hosting;

/// <summary>Forwards Serilog events of all levels to the host application's logger, which filters them.</summary>
internal sealed class HostLog(Microsoft.Extensions.Logging.ILogger log) : ILogEventSink
{
    public static Serilog.ILogger Create(ILoggerFactory factory) =>
        new LoggerConfiguration()
            .MinimumLevel.Verbose()
            .WriteTo.Sink(new HostLog(factory.CreateLogger(nameof(ClustermgrExporter))))
            .CreateLogger();

    public void Emit(LogEvent logEvent) =>
        log.Log(
            LevelConvert.ToExtensionsLevel(logEvent.Level),
            default,
            logEvent,
            logEvent.Exception,
            static (line, _) =>
                line.Properties.TryGetValue("cluster", out var cluster)
                    ? $"{cluster.ToString("l", null)}: {line.RenderMessage(CultureInfo.InvariantCulture)}"
                    : line.RenderMessage(CultureInfo.InvariantCulture)
        );
}
