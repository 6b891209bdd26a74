namespace ClustermgrSimulator.Http;

internal static class JsonFields
{
    extension(JsonObject fields)
    {
        /// <summary>Removes null fields. Callers use null for fields that the simulated clustermgr does not
        /// send.</summary>
        public JsonObject OmitNulls()
        {
            foreach (var (name, _) in fields.Where(field => field.Value is null).ToList())
            {
                fields.Remove(name);
            }
            return fields;
        }
    }

    extension(JsonObject? body)
    {
        public string? GetText(string name) =>
            body?[name] is JsonValue value && value.TryGetValue(out string? text) ? text : null;

        public ulong? GetNumber(string name) =>
            body?[name] is JsonValue value && value.TryGetValue(out ulong number) ? number : null;

        public bool? GetFlag(string name) =>
            body?[name] is JsonValue value && value.TryGetValue(out bool flag) ? flag : null;
    }
}
