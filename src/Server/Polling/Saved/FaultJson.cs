using System.Text.Json.Serialization;

namespace ClustermgrExporter.Polling.Saved;

[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    UseStringEnumConverter = true,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true
)]
[JsonSerializable(typeof(FaultDocument))]
[JsonSerializable(typeof(ProcessDocument))]
internal sealed partial class FaultJson : JsonSerializerContext;
