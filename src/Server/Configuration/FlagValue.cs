namespace ClustermgrExporter.Configuration;

/// <param name="Origin">The name of the flag or variable, for messages.</param>
internal sealed record FlagValue(string Text, string Origin, bool ByFlag);
