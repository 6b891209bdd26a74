using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Clustermgr.Sources.Disks;

namespace ClustermgrExporter.Commands;

internal sealed record ApiName(string Name, string? Address = null);
