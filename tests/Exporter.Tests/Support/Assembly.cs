using ClustermgrExporter.Tests.Alerting;
using ClustermgrExporter.Tests.Explored;

[assembly: TestCollectionOrderer(typeof(IncidentsFirst))]

namespace ClustermgrExporter.Tests.Support;

/// <summary>Starts the test classes that simulate the most incidents first, because they take the longest.</summary>
public sealed class IncidentsFirst()
    : SlowestFirst(
        typeof(MatrixTests),
        typeof(VariantTests),
        typeof(RestartedExporterTests),
        typeof(ExploredTests),
        typeof(JsonReaderTests),
        typeof(SendingTests),
        typeof(IncidentTests),
        typeof(PromtoolTests),
        typeof(EndingAlertTests)
    );
