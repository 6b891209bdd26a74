using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace ClustermgrExporter.Commands;

/// <summary>Serializes the -o json output of commands, in the same style as the HTTP API.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Serialization,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    NewLine = "\n"
)]
[JsonSerializable(typeof(StatusJsonDocument))]
[JsonSerializable(typeof(StatusCluster))]
[JsonSerializable(typeof(JsonObject))]
[JsonSerializable(typeof(AlertDocument[]), GenerationMode = JsonSourceGenerationMode.Default)]
[JsonSerializable(typeof(TaskListDocument))]
[JsonSerializable(typeof(MemberListDocument))]
[JsonSerializable(typeof(LeaderShowDocument))]
[JsonSerializable(typeof(DiskListDocument))]
[JsonSerializable(typeof(DiskReport))]
[JsonSerializable(typeof(WriteDocument))]
[JsonSerializable(typeof(VersionDocument))]
[JsonSerializable(typeof(HealthDocument))]
[JsonSerializable(typeof(Setup.DoctorDocument))]
[JsonSerializable(typeof(AlertingTestDocument))]
internal sealed partial class CommandJsonContext : JsonSerializerContext;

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
