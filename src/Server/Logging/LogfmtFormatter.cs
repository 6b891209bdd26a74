using Serilog.Formatting;
using Serilog.Formatting.Json;

namespace ClustermgrExporter.Logging;

/// <summary>Writes log events as logfmt, such as <c>ts=… level=info msg="polling starts" cluster=prod-z0</c>.</summary>
internal sealed partial class LogfmtFormatter(bool withStacks) : ITextFormatter
{
    private static readonly JsonValueFormatter Values = new(typeTagName: null);

    public void Format(LogEvent logEvent, TextWriter output)
    {
        var fields = LogLine
            .GetFields(logEvent, withStacks)
            .Select(field => $"{field.Key}={Escape(Format(field.Value))}");
        output.Write($"{string.Join(' ', fields)}\n");
    }

    /// <summary>Returns the value unchanged if it needs no quoting, or else as a quoted JSON string.</summary>
    public static string Escape(string value)
    {
        if (Bare().IsMatch(value))
        {
            return value;
        }
        var quoted = new StringWriter();
        JsonValueFormatter.WriteQuotedJsonString(value, quoted);
        return Unprintable().Replace($"{quoted}", static match => $"\\u{(int)match.Value[0]:X4}");
    }

    private static string Format(LogEventPropertyValue value)
    {
        if (value is ScalarValue { Value: string or IFormattable } scalar)
        {
            return scalar.Value is DateTimeOffset time
                ? time.UtcDateTime.ToString("O", CultureInfo.InvariantCulture)
                : Convert.ToString(scalar.Value, CultureInfo.InvariantCulture)!;
        }
        var text = new StringWriter();
        Values.Format(value, text);
        return text.ToString();
    }

    [GeneratedRegex("""\A[!#-<>-\[\]-~]+\z""")]
    private static partial Regex Bare();

    /// <summary>Matches characters that JSON quoting leaves unescaped: controls, Unicode line breaks, lone
    /// surrogates.</summary>
    [GeneratedRegex(
        @"[\u007F-\u009F\u2028\u2029\uFEFF]|[\uD800-\uDBFF](?![\uDC00-\uDFFF])|(?<![\uD800-\uDBFF])[\uDC00-\uDFFF]"
    )]
    private static partial Regex Unprintable();
}
