using Serilog.Core;
using Serilog.Events;

namespace ClustermgrExporter.Tests.Support;

/// <summary>A log that a test reads while other threads may still write to it.</summary>
internal sealed class RecordedLog : ILogEventSink
{
    private ImmutableList<string> _lines = [];

    public RecordedLog(LogEventLevel minimum = LogEventLevel.Information) =>
        Logger = new LoggerConfiguration().MinimumLevel.Is(minimum).WriteTo.Sink(this).CreateLogger();

    public Logger Logger { get; }

    /// <summary>The lines logged so far, formatted as "Warning: text".</summary>
    public ImmutableList<string> Lines => Volatile.Read(ref _lines);

    public void Clear() => Volatile.Write(ref _lines, []);

    void ILogEventSink.Emit(LogEvent logEvent) =>
        ImmutableInterlocked.Update(ref _lines, lines =>
            lines.Add($"{logEvent.Level}: {logEvent.RenderMessage(CultureInfo.InvariantCulture)}")
        );
}
