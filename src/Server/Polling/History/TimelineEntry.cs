using System.Text.Json.Serialization;

namespace ClustermgrExporter.Polling.History;

internal sealed record TimelineEntry(DateTimeOffset At, string Text);
