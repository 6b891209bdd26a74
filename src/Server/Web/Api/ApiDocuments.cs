using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace ClustermgrExporter.Web.Api;

internal sealed record ErrorDocument(string Error);
