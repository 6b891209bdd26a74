using ClustermgrExporter.Tests.Alerting;
using ClustermgrExporter.Tests.Explored;

[assembly: TestCollectionOrderer(typeof(IncidentsFirst))]

namespace ClustermgrExporter.Tests.Support;

/// <summary>Starts the test classes that simulate the most incidents first, because they take the longest.</summary>
public sealed class IncidentsFirst()
    : SlowestFirst(
        typeof(MatrixTests),
        typeof(JsonReaderTests),
        typeof(ExploredTests),
        typeof(VariantTests),
        typeof(SendingTests),
        typeof(RestartedExporterTests),
        typeof(IncidentTests),
        typeof(PromtoolTests),
        typeof(EndingAlertTests)
    );
