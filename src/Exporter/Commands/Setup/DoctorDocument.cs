namespace ClustermgrExporter.Commands.Setup;

/// <param name="Next">The command that sends a test page; null if a check has failed.</param>
internal sealed record DoctorDocument(bool Ok, ImmutableArray<Check> Checks, string? Next);
