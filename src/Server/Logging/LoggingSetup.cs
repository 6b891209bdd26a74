using Serilog.Configuration;
using Serilog.Core;
using Serilog.Formatting;

namespace ClustermgrExporter.Logging;

internal static class LoggingSetup
{
    private const int MaxWaiting = 10_000;

    public static Logger Create(LogEventLevel level, LogFormat format)
    {
        var lines = CreateFormatter(level, format);
        var formatter = JournalFormatter.IsStandardError() ? new JournalFormatter(lines) : lines;
        // Write from a background thread and drop events on overflow, so a blocked stderr cannot stall polling.
        var queue = LoggerSinkConfiguration.CreateSink(to =>
            to.Async(sinks => sinks.Console(formatter, standardErrorFromLevel: LevelAlias.Minimum), MaxWaiting)
        );
        return Configure(level).WriteTo.Sink(new FlushDeadline(queue)).CreateLogger();
    }

    public static ITextFormatter CreateFormatter(LogEventLevel level, LogFormat format)
    {
        // Include stack traces for all exceptions only at debug level, because they are long.
        var withStacks = level <= LogEventLevel.Debug;
        return format == LogFormat.Json ? new JsonLineFormatter(withStacks) : new LogfmtFormatter(withStacks);
    }

    /// <param name="level">The minimum level. Most framework logs are also limited to warnings and above.</param>
    public static LoggerConfiguration Configure(LogEventLevel level)
    {
        var frameworks = level > LogEventLevel.Warning ? level : LogEventLevel.Warning;
        return new LoggerConfiguration()
            .Enrich.FromLogContext()
            .MinimumLevel.Is(level)
            .MinimumLevel.Override("Microsoft", frameworks)
            .MinimumLevel.Override("System", frameworks)
            .MinimumLevel.Override("Microsoft.AspNetCore.Server.Kestrel.Https", level)
            // The host also throws every error that it logs; the exporter reports those itself, without a stack trace.
            .MinimumLevel.Override("Microsoft.Extensions.Hosting.Internal.Host", LogEventLevel.Fatal)
            // If this category is enabled, ASP.NET Core creates an unused trace activity for every request.
            .MinimumLevel.Override("Microsoft.AspNetCore.Hosting.Diagnostics", LevelAlias.Off);
    }

    /// <summary>Gives up the last flush if the reader of the log has stalled.</summary>
    private sealed class FlushDeadline(ILogEventSink queue) : ILogEventSink, IDisposable
    {
        private static readonly TimeSpan Limit = TimeSpan.FromSeconds(3);

        public void Emit(LogEvent logEvent) => queue.Emit(logEvent);

        public void Dispose()
        {
            var flush = new Thread(((IDisposable)queue).Dispose) { IsBackground = true };
            flush.Start();
            flush.Join(Limit);
        }
    }
}
