namespace ClustermgrSimulator.Http;

internal static class JsonFields
{
    /// <summary>Removes null fields. Callers use null for fields that the simulated clustermgr does not send.</summary>
    public static JsonObject OmitNulls(this JsonObject fields)
    {
        foreach (var (name, _) in fields.Where(field => field.Value is null).ToList())
        {
            fields.Remove(name);
        }
        return fields;
    }

    public static string? GetText(this JsonObject? body, string name) =>
        body?[name] is JsonValue value && value.TryGetValue(out string? text) ? text : null;

    public static ulong? GetNumber(this JsonObject? body, string name) =>
        body?[name] is JsonValue value && value.TryGetValue(out ulong number) ? number : null;

    public static bool? GetFlag(this JsonObject? body, string name) =>
        body?[name] is JsonValue value && value.TryGetValue(out bool flag) ? flag : null;
}
