using System.Runtime.Versioning;
using Xunit.v3;

[assembly: SupportedOSPlatform("linux")]

// The tests mostly wait for child processes, so run more in parallel than the default of one per core.
[assembly: Parallelization(MaxThreads = 6)]
[assembly: TestCollectionOrderer(typeof(WaitingFirst))]

namespace ClustermgrExporter.EndToEnd.Support;

/// <summary>Starts the slowest test classes first: they wait for minutes of real time.</summary>
public sealed class WaitingFirst()
    : SlowestFirst(
        typeof(RehearseTests),
        typeof(DirectAlertsTests),
        typeof(DirectBesidePrometheusTests),
        typeof(RehearseScrapedTests),
        typeof(LiveAlertsTests)
    );
