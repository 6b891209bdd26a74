using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using ClustermgrExporter.Web.Reports;

namespace ClustermgrExporter.Web.Api;

internal sealed record ClusterReportDocument(ClusterWithHistory Cluster, ReportDocument Report);
