using System.Text.Json;
using System.Text.Json.Serialization;

namespace ClustermgrExporter.Storage;

internal sealed record FaultDocument(int Version, ImmutableArray<SavedFaults> Clusters);
