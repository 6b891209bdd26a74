using System.Text.Json.Serialization;
using ClustermgrExporter.Status.Documents;
using ClustermgrExporter.Web.Reports;

namespace ClustermgrExporter.Web.Api;

/// <summary>The JSON conventions of the API and the command line: names are camelCase, unknown values are null, and
/// times are UTC with milliseconds. IDs, terms and indexes are strings, because JavaScript rounds numbers above
/// 2^53.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Serialization,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase
)]
[JsonSerializable(typeof(ClusterListDocument))]
[JsonSerializable(typeof(ClusterResponseDocument))]
[JsonSerializable(typeof(EventListDocument))]
[JsonSerializable(typeof(FleetReport))]
[JsonSerializable(typeof(AlertListDocument))]
[JsonSerializable(typeof(ExporterDocument))]
[JsonSerializable(typeof(ErrorDocument))]
[JsonSerializable(typeof(SdTarget[]))]
internal sealed partial class ApiJsonContext : JsonSerializerContext;
