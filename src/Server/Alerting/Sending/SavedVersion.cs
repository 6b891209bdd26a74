using System.Text.Json.Serialization;

namespace ClustermgrExporter.Alerting.Sending;

internal sealed record SavedVersion(int Version);
