namespace ClustermgrExporter.History;

internal sealed record TimelineEntry(DateTimeOffset At, string Text);
