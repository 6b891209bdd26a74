using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace ClustermgrExporter.Web.Api;

internal sealed record EventListDocument(string? At, ImmutableArray<EventDocument> Events);
