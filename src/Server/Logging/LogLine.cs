using Serilog.Formatting.Display;
using Serilog.Parsing;

namespace ClustermgrExporter.Logging;

/// <summary>Converts a log event to the ordered key-value pairs that the logfmt and JSON formats both write.</summary>
internal static partial class LogLine
{
    /// <summary>The :l format omits the quotes that Serilog would put around strings in a message.</summary>
    private static readonly MessageTemplateTextFormatter Message = new("{Message:l}", CultureInfo.InvariantCulture);

    /// <summary>Returns the fields in output order: ts, level, msg, the event's properties, err, stack.</summary>
    /// <param name="withStack">Whether to include stack traces below error level. Errors always include them, because
    /// an exception at that level is a bug.</param>
    public static IEnumerable<KeyValuePair<string, LogEventPropertyValue>> GetFields(LogEvent logEvent, bool withStack)
    {
        yield return Text(
            "ts",
            logEvent.Timestamp.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss.fff'Z'", CultureInfo.InvariantCulture)
        );
        yield return Text("level", FormatLevel(logEvent.Level));
        yield return Text("msg", RenderMessage(logEvent));
        // Skip properties that would repeat the whole message, and ASP.NET Core's EventId, which is only noise.
        var inMessage = GetWholeMessage(logEvent.MessageTemplate);
        var fields = logEvent
            .Properties.Where(property => property.Key != "EventId" && !inMessage.Contains(property.Key))
            .Select(property => KeyValuePair.Create(FormatKey(property.Key), property.Value));
        foreach (var field in fields.OrderBy(field => field.Key, StringComparer.Ordinal))
        {
            yield return field;
        }
        if (logEvent.Exception is not { } exception)
        {
            yield break;
        }
        yield return Text("err", FormatExceptionChain(exception));
        if (withStack || logEvent.Level >= LogEventLevel.Error)
        {
            yield return Text("stack", exception.ToString());
        }
    }

    /// <summary>Returns the properties of a message template that has no words of its own, such as "{Sentence}{More}".
    /// Logging those as fields would repeat the message.</summary>
    private static HashSet<string> GetWholeMessage(MessageTemplate template) =>
        template.Tokens.OfType<TextToken>().Any(token => token.Text.Any(char.IsLetter))
            ? []
            : [.. template.Tokens.OfType<PropertyToken>().Select(token => token.PropertyName)];

    private static KeyValuePair<string, LogEventPropertyValue> Text(string key, string value) =>
        new(key, new ScalarValue(value));

    private static string FormatLevel(LogEventLevel level) =>
        level switch
        {
            LogEventLevel.Information => "info",
            LogEventLevel.Warning => "warn",
            LogEventLevel.Error => "error",
            LogEventLevel.Fatal => "fatal",
            _ => "debug",
        };

    private static string RenderMessage(LogEvent logEvent)
    {
        var message = new StringWriter();
        Message.Format(logEvent, message);
        return message.ToString();
    }

    /// <summary>Converts a property name to a snake_case key that does not collide with built-in keys such as
    /// ts.</summary>
    private static string FormatKey(string name)
    {
        if (name == "SourceContext")
        {
            return "logger";
        }
        var key = InvalidKeyCharacter().Replace(NextWord().Replace(name, "_"), "_").ToLowerInvariant();
        return key is "ts" or "level" or "msg" or "err" or "stack" or "logger" or "" ? $"field_{key}" : key;
    }

    private static string FormatExceptionChain(Exception e) =>
        $"{e.GetType().Name}: {e.Message}"
        + (e.InnerException is { } inner ? $" <- {FormatExceptionChain(inner)}" : "");

    [GeneratedRegex("(?<=[a-z])(?=[A-Z])")]
    private static partial Regex NextWord();

    [GeneratedRegex("[^A-Za-z0-9._]")]
    private static partial Regex InvalidKeyCharacter();
}
