using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using ClustermgrExporter.Commands.Admin;
using ClustermgrExporter.Commands.Alerting;
using ClustermgrExporter.Commands.Disks;
using ClustermgrExporter.Commands.Serve;
using ClustermgrExporter.Commands.Status;
using ClustermgrExporter.Status.Documents;

namespace ClustermgrExporter.Commands;

/// <summary>Serializes the -o json output of commands, in the same style as the HTTP API.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Serialization,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    NewLine = "\n"
)]
[JsonSerializable(typeof(StatusJsonDocument))]
[JsonSerializable(typeof(ClusterDetail))]
[JsonSerializable(typeof(WithoutDocument))]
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
