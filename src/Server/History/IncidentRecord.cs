using System.Text.Json.Serialization;
using Clustermgr.Analysis.Incidents;
using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.History;

/// <summary>A fault and its recovery, as stored and as served by the API. All times are wall-clock times.</summary>
/// <param name="Cause">The cause that <paramref name="Title"/> describes.</param>
/// <param name="Title">The title at the incident's worst impact.</param>
/// <param name="Impact">The worst impact, including the recovery phase.</param>
/// <param name="End">When the incident was first seen to be over, or else when it was last observed.</param>
/// <param name="Unobserved">The periods in which the exporter was stopped or frozen, or its clock jumped.</param>
/// <param name="Omitted">The number of entries dropped from the middle of lists that grew too long.</param>
internal sealed record IncidentRecord(
    string Id,
    string Cluster,
    Cause Cause,
    string Title,
    Impact Impact,
    DateTimeOffset Begin,
    DateTimeOffset End,
    bool Ongoing,
    ImmutableArray<Cause> Causes,
    ImmutableArray<string> Subjects,
    ImmutableArray<TimeRange> WriteFailures,
    ImmutableArray<TimeRange> ReadFailures,
    ImmutableArray<TimeRange> Unobserved,
    ImmutableArray<FiredAlert> Alerts,
    ImmutableArray<TimelineEntry> Events,
    int Omitted
)
{
    private const int MaxListedSubjects = 4;

    /// <summary>Null if no access service was measured during the incident.</summary>
    public FailedRequests? FailedRequests { get; init; }

    /// <summary>The title without its impact. Null in records that were stored before 1.5.0.</summary>
    public string? Fault { get; init; }

    /// <summary>Stored records without a fault have it only in their title.</summary>
    public string GetFault() => Fault ?? Title.Split(": ", 2)[^1];

    /// <summary>A finished incident after the period was recorded by a clock that ran ahead.</summary>
    public bool Overlaps(TimeRange period) => Ongoing || (End >= period.From && Begin <= period.To);

    /// <summary>Returns how long writes have failed in all; null if they never did.</summary>
    public TimeSpan? GetWritesFailedFor() =>
        WriteFailures.IsEmpty ? null : TimeSpan.FromTicks(WriteFailures.Sum(range => (range.To - range.From).Ticks));

    /// <summary>The same as text, with a leading "~" if the time is an estimate.</summary>
    public Message? DescribeWritesFailedFor() =>
        GetWritesFailedFor() is { } time
            ? Message.ForDuration(
                (WriteFailures.Any(range => range.Estimated) ? "~" : "") + DurationText.FormatRough(time)
            )
            : null;

    /// <summary>Lists the subjects if there are several, because the title names only one.</summary>
    public Message DescribeSubjects() =>
        Subjects.Length < 2
            ? Message.Verbatim("")
            : UiMessages.InBrackets(ListSubjects(MaxListedSubjects), Subjects.Length > MaxListedSubjects ? ", …" : "");

    public Message ListSubjects(int max) => Subjects.Take(max).Select(Message.ForSubject).Aggregate(Messages.List);

    /// <summary>The translatable title and fault. Null in the API, and in what 2.0.0 has stored.</summary>
    public Message? TitleWords { get; init; }

    public Message? FaultWords { get; init; }

    [JsonIgnore]
    public Message Headline => TitleWords ?? Message.Verbatim(Title);

    public IncidentRecord WithoutWords() =>
        this with
        {
            TitleWords = null,
            FaultWords = null,
            Events = [.. Events.Select(entry => entry with { Words = null })],
        };
}

internal sealed record FiredAlert(string Name, DateTimeOffset At);
