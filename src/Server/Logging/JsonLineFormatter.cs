using Serilog.Formatting;
using Serilog.Formatting.Json;

namespace ClustermgrExporter.Logging;

internal sealed class JsonLineFormatter(bool withStacks) : ITextFormatter
{
    private static readonly JsonValueFormatter Values = new(typeTagName: null);

    public void Format(LogEvent logEvent, TextWriter output)
    {
        var separator = '{';
        foreach (var (key, value) in LogLine.GetFields(logEvent, withStacks))
        {
            output.Write(separator);
            JsonValueFormatter.WriteQuotedJsonString(key, output);
            output.Write(':');
            Values.Format(value, output);
            separator = ',';
        }
        output.Write("}\n");
    }
}
