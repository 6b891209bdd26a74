using System.Text.Json.Serialization;

namespace ClustermgrExporter.Storage;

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
