using System.Runtime.Versioning;
using ClustermgrExporter.EndToEnd;
using Xunit.Sdk;
using Xunit.v3;

[assembly: SupportedOSPlatform("linux")]

// The tests mostly wait for processes: running two at a time, the default on the smallest machine, would take longer.
[assembly: Parallelization(MaxThreads = 6)]
[assembly: TestCollectionOrderer(typeof(WaitingFirst))]

namespace ClustermgrExporter.EndToEnd.Support;

/// <summary>Starts the classes first that wait for minutes of real time.</summary>
public sealed class WaitingFirst()
    : SlowestFirst(
        typeof(RehearseTests),
        typeof(DirectAlertsTests),
        typeof(DirectBesidePrometheusTests),
        typeof(RehearseScrapedTests),
        typeof(LiveAlertsTests)
    );
