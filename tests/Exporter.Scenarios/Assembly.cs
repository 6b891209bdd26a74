using ClustermgrExporter.Scenarios;
using ClustermgrExporter.Scenarios.Alerts;
using ClustermgrExporter.Scenarios.Explored;
using ClustermgrExporter.Scenarios.Sites;

[assembly: TestCollectionOrderer(typeof(IncidentsFirst))]

namespace ClustermgrExporter.Scenarios;

/// <summary>Starts the test classes that simulate the most incidents first, because they take the longest.</summary>
public sealed class IncidentsFirst()
    : SlowestFirst(
        typeof(SiteTests),
        typeof(HiddenFaultTests),
        typeof(CrashLoopTests),
        typeof(MatrixTests),
        typeof(VariantTests),
        typeof(RestartedExporterTests),
        typeof(ExploredTests),
        typeof(JsonReaderTests),
        typeof(IncidentTests),
        typeof(PromtoolTests),
        typeof(EndingAlertTests)
    );
