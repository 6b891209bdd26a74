namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>Measures the table of times to a page in docs/alerting.md.</summary>
public sealed partial class TimeToPageTests
{
    private const string Manual = "docs/alerting.md";

    /// <summary>Alertmanager's default group_wait.</summary>
    private const int GroupWait = 30;

    /// <summary>One scrape, and one evaluation of the rules.</summary>
    private const int PrometheusDelay = 15 + 15;

    private static readonly (string Fault, string Command, PageKind Page)[] Faults =
    [
        ("two of three members die", "kill 1 2", PageKind.QuorumDown),
        ("their hosts lose power", "vanish 1 2", PageKind.QuorumDown),
        ("all members die", "kill 1 2 3", PageKind.QuorumDown),
        ("a member hangs", "hang 3", PageKind.MemberFault),
        ("a disk fails", "io 5 failing", PageKind.DiskBroken),
        ("a disk hangs", "io 5 hung", PageKind.DiskHung),
        ("an IDC's blobnodes die", "host z2 off", PageKind.HostsDown),
        ("all proxies die", "service PROXY off", PageKind.AllClientsFail),
        ("all requests fail", "failures 100", PageKind.AllClientsFail),
    ];

    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void TheManualHasTheSlowestTimeOfEachCommonFault()
    {
        var rows =
            from row in Faults.AsParallel().AsOrdered()
            let times = Enumerable
                .Range(0, 5)
                .Select(phase => Measure(row.Command, row.Page, 240 + (7 * phase)))
                .ToList()
            let direct = RoundUp(times.Max(time => time.Sent) + GroupWait)
            let scraped = RoundUp(times.Max(time => time.Exported) + PrometheusDelay + GroupWait)
            select $"| {row.Fault} | {row.Page} | {direct} s | {scraped} s |\n";

        var manual = File.ReadAllText(Path.Combine(GoldenFile.GetRepositoryRoot(), Manual));

        Assert.Matches(Rows(), manual);
        GoldenFile.AssertMatches(Manual, Rows().Replace(manual, string.Concat(rows)));
    }

    /// <summary>Returns the seconds until the page's series is 1, and until the exporter's own alert fires.</summary>
    private static (int Exported, int Sent) Measure(string command, PageKind page, int at)
    {
        using var run = new MeasuredRun($"{at} {command}", new() { Seed = (ulong)at });
        int? exported = null;
        for (var second = 0; second < 300; second++)
        {
            var exporter = run.PlayUntil(at + second).Exporter;
            if (exporter.Analysis.Paging.Open.Any(open => open.Key.Kind == page && open.State == PageState.Firing))
            {
                exported ??= second + 1;
            }
            if (exporter.Alerts!.Values.Any(alert => alert.Name == $"{page}" && alert.IsFiring))
            {
                return (exported!.Value, second + 1);
            }
        }
        throw new InvalidOperationException($"{command} has not paged as {page} within five minutes");
    }

    private static int RoundUp(int seconds) => (seconds + 4) / 5 * 5;

    [GeneratedRegex(@"(?<=\| through Prometheus \|\n\|[-|]+\n)(?:\|.*\n)+")]
    private static partial Regex Rows();
}
