namespace ClustermgrExporter.Commands;

internal static class CommandJson
{
    /// <summary>The JSON schema version of the disk, task, member and leader commands. Incremented when a field is
    /// removed or changes its meaning, not when one is added.</summary>
    public const int AdminVersion = 2;

    private static readonly CommandJsonContext IndentedContext = new(
        new JsonSerializerOptions(CommandJsonContext.Default.Options) { WriteIndented = true }
    );

    public static string Format<T>(T document, bool indented = true) =>
        JsonSerializer.Serialize(document, typeof(T), indented ? IndentedContext : CommandJsonContext.Default) + "\n";
}
