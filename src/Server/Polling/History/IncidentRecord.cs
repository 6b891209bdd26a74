using System.Text.Json.Serialization;

namespace ClustermgrExporter.Polling.History;

/// <summary>A fault with its recovery, as it is stored, served and printed, in wall-clock time.</summary>
/// <param name="Cause">That of <paramref name="Title"/>.</param>
/// <param name="Title">When it first was at its worst.</param>
/// <param name="Impact">The worst, also during its recovery.</param>
/// <param name="End">When it was first seen to be over; else when it was last observed.</param>
/// <param name="Causes">All that were found, in that order.</param>
/// <param name="Unobserved">When the exporter was stopped or frozen, or its clock jumped.</param>
/// <param name="Omitted">How many entries are missing in the middle of lists that grew too long.</param>
internal sealed record IncidentRecord(
    string Id,
    string Cluster,
    string Cause,
    string Title,
    Impact Impact,
    DateTimeOffset Begin,
    DateTimeOffset End,
    bool Ongoing,
    ImmutableArray<string> Causes,
    ImmutableArray<string> Subjects,
    ImmutableArray<TimeRange> WriteFailures,
    ImmutableArray<TimeRange> ReadFailures,
    ImmutableArray<TimeRange> Unobserved,
    ImmutableArray<FiredAlert> Alerts,
    ImmutableArray<TimelineEntry> Events,
    int Omitted
)
{
    /// <summary>The title in all languages; after a restart in English.</summary>
    [JsonIgnore]
    public Message Headline
    {
        get => field ?? Message.Verbatim(Title);
        init;
    }
}

internal sealed record TimeRange(DateTimeOffset From, DateTimeOffset To);

internal sealed record FiredAlert(string Name, DateTimeOffset At);

internal sealed record TimelineEntry(DateTimeOffset At, string Text);

/// <summary>/api/v1/incidents, the newest first.</summary>
internal sealed record IncidentList(ImmutableArray<IncidentRecord> Incidents);

[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true,
    Converters = [typeof(TimeConverter), typeof(ImpactConverter)]
)]
[JsonSerializable(typeof(IncidentList))]
[JsonSerializable(typeof(HistoryLine))]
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
