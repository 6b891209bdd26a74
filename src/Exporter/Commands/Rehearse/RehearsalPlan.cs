using ClustermgrExporter.Configuration;
using ClustermgrSimulator.Scenarios;

namespace ClustermgrExporter.Commands.Rehearse;

/// <param name="Alertmanager">Where to send alerts; null to serve metrics for Prometheus instead.</param>
/// <param name="Duration">Null to run until every paging alert has fired.</param>
/// <param name="Force">True to run even if the rehearsal could be mistaken for a real cluster.</param>
internal sealed record RehearsalPlan(
    Scenario Scenario,
    string Cluster,
    AlertmanagerConfig? Alertmanager,
    TimeSpan? Duration,
    bool Force
);
