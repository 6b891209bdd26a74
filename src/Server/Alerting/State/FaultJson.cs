using System.Text.Json.Serialization;
using Clustermgr.Analysis.Paging;
using Clustermgr.Configuration;

namespace ClustermgrExporter.Alerting.State;

[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    UseStringEnumConverter = true,
    Converters = [typeof(PageTriggerConverter), typeof(PageSubjectConverter)],
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true
)]
[JsonSerializable(typeof(FaultDocument))]
internal sealed partial class FaultJson : JsonSerializerContext;

internal sealed class PageTriggerConverter : JsonConverter<PageTrigger>
{
    public override PageTrigger Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        PageTrigger.Find(reader.GetString()) ?? throw new JsonException("it has an unknown trigger");

    public override void Write(Utf8JsonWriter writer, PageTrigger value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value.Name);
}

internal sealed class PageSubjectConverter : JsonConverter<PageSubject>
{
    public override PageSubject Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        PageSubject.Parse(reader.GetString()!);

    public override void Write(Utf8JsonWriter writer, PageSubject value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value.Label);
}
