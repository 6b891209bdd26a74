using Clustermgr.Analysis.Paging;

namespace ClustermgrExporter.Alerting;

internal enum Severity
{
    Ticket,
    Page,
}
