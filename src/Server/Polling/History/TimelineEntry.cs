namespace ClustermgrExporter.Polling.History;

internal sealed record TimelineEntry(DateTimeOffset At, string Text);
