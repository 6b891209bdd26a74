using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Clustermgr.Sources.Disks;

namespace ClustermgrExporter.Web.Api;

internal sealed record LabelDocument(string Name, string Value);
