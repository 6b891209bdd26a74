using System.Text.Json.Serialization;
using Clustermgr.Analysis.Incidents;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.History;

[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true,
    Converters = [typeof(TimeConverter), typeof(ImpactConverter), typeof(MessageConverter)]
)]
[JsonSerializable(typeof(IncidentList))]
[JsonSerializable(typeof(HistoryLine))]
[JsonSerializable(typeof(ChangeDocument))]
internal sealed partial class HistoryJson : JsonSerializerContext
{
    private sealed class ImpactConverter()
        : JsonStringEnumConverter<Impact>(JsonNamingPolicy.SnakeCaseLower, allowIntegerValues: false);

    private sealed class TimeConverter : JsonConverter<DateTimeOffset>
    {
        public override DateTimeOffset Read(
            ref Utf8JsonReader reader,
            Type typeToConvert,
            JsonSerializerOptions options
        ) => reader.GetDateTimeOffset();

        public override void Write(Utf8JsonWriter writer, DateTimeOffset value, JsonSerializerOptions options) =>
            writer.WriteStringValue(JsonText.FormatTime(value));
    }
}
