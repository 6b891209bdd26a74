using System.Text.Json.Serialization;

namespace ClustermgrExporter.Alerting.State;

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true,
    UseStringEnumConverter = true
)]
[JsonSerializable(typeof(SavedVersion))]
[JsonSerializable(typeof(SavedAlerts))]
internal sealed partial class SavedAlertsJson : JsonSerializerContext;
