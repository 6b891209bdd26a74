using System.Text.Json.Nodes;

namespace ClustermgrExporter.Commands.Status;

/// <param name="At">The timestamp of the newest cluster report.</param>
internal sealed record StatusJsonDocument(int Version, string? At, int ExitCode, ImmutableArray<JsonObject> Clusters);
