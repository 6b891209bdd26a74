using ClustermgrExporter.Logging;
using Serilog.Core;
using Serilog.Events;
using Serilog.Formatting;

namespace ClustermgrExporter.Tests.Support;

/// <summary>Writes the program's log to a <see cref="TextWriter"/> instead of stderr.</summary>
internal sealed class WrittenLog(ITextFormatter formatter, TextWriter output) : ILogEventSink
{
    private readonly Lock _gate = new();

    public static Logger Create(LogEventLevel level, LogFormat format, TextWriter output) =>
        LoggingSetup
            .Configure(level)
            .WriteTo.Sink(new WrittenLog(LoggingSetup.CreateFormatter(level, format), output))
            .CreateLogger();

    void ILogEventSink.Emit(LogEvent logEvent)
    {
        lock (_gate)
        {
            formatter.Format(logEvent, output);
        }
    }
}
