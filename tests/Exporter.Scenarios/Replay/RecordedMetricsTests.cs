namespace ClustermgrExporter.Scenarios.Replay;

/// <summary>Compares /metrics for recorded clusters with golden files, so that every change is reviewed.</summary>
public sealed class RecordedMetricsTests
{
    private const double BetweenPages = 20;

    /// <summary>Families whose values change constantly. <see cref="MetricsOfAHealthyClusterMatchTheGoldenFile"/>
    /// covers them.</summary>
    private static readonly string[] Moving =
    [
        "clustermgr_poll",
        "clustermgr_raft_applied",
        "clustermgr_raft_commit",
        "clustermgr_raft_peer_match",
        "clustermgr_raft_peer_next",
        "clustermgr_raft_raft_applied",
        "clustermgr_raft_storage_applied",
        "clustermgr_space_",
    ];

    /// <summary>The recordings that last longer than the interval between two compared scrapes.</summary>
    public static TheoryData<string> Recordings =>
        [.. Recording.Names.Where(name => Recording.Of(name).Answers.Max(answer => answer.Done) > BetweenPages)];

    [Theory]
    [InlineData("healthy")]
    [InlineData("v3.5-healthy")]
    public void MetricsOfAHealthyClusterMatchTheGoldenFile(string recording)
    {
        var page = ReplayFixture.Of(recording).EverySecond().Last();
        GoldenFile.AssertMatches($"tests/Exporter.Scenarios/Golden/{recording}-cluster.txt", page.Text);
    }

    /// <summary>The golden file lists the lines added and removed between scrapes. The first scrape is compared with a
    /// healthy cluster.</summary>
    [Theory]
    [MemberData(nameof(Recordings))]
    public void MetricChangesDuringARecordedIncidentMatchTheGoldenFile(string recording)
    {
        var changes = new StringBuilder();
        var before = Lines(ReplayFixture.Of("healthy").EverySecond().First(page => page.At >= BetweenPages));
        var replayed = ReplayFixture.Of(recording);
        foreach (var page in replayed.EverySecond())
        {
            Assert.NotEmpty(ExpositionParser.Parse(page.Text, MetricsFormat.Text004).Families);
            if (page.At % BetweenPages != 0)
            {
                continue;
            }
            var lines = Lines(page);
            changes
                .Append(System.Globalization.CultureInfo.InvariantCulture, $"after {page.At} s\n")
                .AppendJoin("", before.Except(lines).Select(line => $"- {line}\n"))
                .AppendJoin("", lines.Except(before).Select(line => $"+ {line}\n"));
            before = lines;
        }
        changes.Append("logged\n").AppendJoin('\n', replayed.LogLines.Select(line => line.Line)).Append('\n');
        GoldenFile.AssertMatches(
            $"tests/Exporter.Scenarios/Golden/Replay/{recording}.txt",
            GoldenSwitches.Limit($"{changes}")
        );
    }

    private static List<string> Lines(Page page) =>
        [
            .. page
                .Text.Split('\n')
                .Where(line => line.Length > 0 && line[0] != '#')
                .Where(line => !Array.Exists(Moving, name => line.StartsWith(name, StringComparison.Ordinal))),
        ];
}
