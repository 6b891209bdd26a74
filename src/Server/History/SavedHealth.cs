namespace ClustermgrExporter.History;

/// <param name="Minutes">One <see cref="ClientHealth"/> state character per minute, oldest first.</param>
/// <param name="Failure">The ongoing period of client failures; null if there is none.</param>
internal sealed record SavedHealth(string Minutes, TimeRange? Failure = null);
