using ClustermgrExporter.Status.Reports;

namespace ClustermgrExporter.Web.Api;

internal sealed record ClusterReportDocument(ClusterWithHistory Cluster, ReportDocument Report);
