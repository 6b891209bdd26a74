using System.Collections.Concurrent;
using ClustermgrExporter.Scenarios.Replay;

namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>Replays incidents recorded from real clusters through the exporter and the alert rules.</summary>
internal static class RecordedIncidents
{
    private static readonly ConcurrentDictionary<string, Lazy<AlertTimeline>> Timelines = new();

    public static IReadOnlyList<string> Names { get; } = [.. Recording.Names];

    /// <summary>Returns the pages expected for a recording. In quorum-lost, the followers were down for 40 s. In
    /// disks-expired, too few hosts were writable for 90 s. Most other faults were too short to fire an
    /// alert.</summary>
    public static string[] Pages(string recording) =>
        recording switch
        {
            // In all of these, a disk is being repaired.
            "disks-and-switches"
            or "follower-hung"
            or "healthy"
            or "leader-hung"
            or "leader-killed"
            or "leadership-transfer" => ["DiskBroken"],
            "quorum-lost" => ["DiskBroken", "QuorumDown"],
            "disks-expired" => ["AllClientsFail", "DiskBroken"],
            _ => [],
        };

    public static AlertTimeline Timeline(string recording) =>
        Timelines.GetOrAdd(recording, _ => new(() => Play(recording).Evaluate(Matrix.Rules))).Value;

    /// <summary>Replays a recording with a scrape every 5 s, because the recordings are short.</summary>
    public static InputSeries Play(string name)
    {
        var input = new InputSeries(TimeSpan.FromSeconds(5));
        var second = 0;
        // disks-expired ends during its fault, one poll before the page.
        foreach (var page in ReplayFixture.Of(name).EverySecond(beyond: name == "disks-expired" ? 5 : 0))
        {
            if (second++ % 5 == 0)
            {
                input.Add(page.Samples);
            }
        }
        return input;
    }
}
