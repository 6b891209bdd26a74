namespace ClustermgrExporter.Tests.Metrics;

public sealed class CatalogueTests
{
    private const int LongestHelp = 120;

    private static IEnumerable<Family> All => Catalogue.Families.Concat(ExporterSeries.All);

    private static readonly string[] OfFaults =
    [
        "clustermgr_member_duplicate_info",
        "clustermgr_answer_cuts",
        "clustermgr_page_impact",
        "clustermgr_disk_health_info",
        "clustermgr_shardnode_disk_info",
        "clustermgr_volume_unlocking_info",
        "clustermgr_client_write_obstacle_info",
        "clustermgr_access_state_info",
        "clustermgr_condition_info",
        "clustermgr_condition_impact",
        "clustermgr_incident",
        "clustermgr_page_info",
        "clustermgr_ticket",
    ];

    [Fact]
    public void MetricNamesAreUnique() => Assert.Distinct(All.Select(family => family.Name));

    /// <summary>Remote write splits a scrape into batches, and a rule can run between two of them.</summary>
    [Fact]
    public void TheTextOfAPageIsExposedBeforeItsVote() =>
        Assert.Equal(
            ["clustermgr_page_info", "clustermgr_page"],
            All.Select(family => family.Name).Where(name => name is "clustermgr_page" or "clustermgr_page_info")
        );

    [Fact]
    public void ClusterMetricsHaveTheClustermgrPrefixAndClusterAsFirstLabel() => Assert.All(Catalogue.Cluster, entry =>
        {
            Assert.Equal("cluster", entry.Family.Labels[0]);
            Assert.StartsWith("clustermgr_", entry.Family.Name, StringComparison.Ordinal);
        });

    /// <summary>The exception is clustermgr_exporter_cluster_*, which describes clusters that are no longer
    /// polled.</summary>
    [Fact]
    public void ExporterMetricsHaveNoClusterLabel() =>
        Assert.All(
            ExporterSeries.All.Where(series =>
                !series.Name.StartsWith("clustermgr_exporter_cluster_", StringComparison.Ordinal)
            ),
            series => Assert.DoesNotContain("cluster", series.Labels)
        );

    [Fact]
    public void FullSampleRendersExactlyTheCataloguedFamiliesWithTheirLabels()
    {
        var page = Samples.Scrape(MetricsFormat.Text004, Samples.Full());

        var rendered = page.Families.ToDictionary(family => family.Name);
        // The sample lacks these families: they need a fault, a sidecar, or a poll of all members. The alert tests
        // cover them.
        var all = All.Where(series =>
                series.Name
                    is not (
                        "clustermgr_member_duplicate_info"
                        or "clustermgr_disk_health_info"
                        or "clustermgr_lost_blob_errors_total"
                        or "clustermgr_leader_unlisted_info"
                        or "clustermgr_condition"
                        or "clustermgr_condition_info"
                        or "clustermgr_condition_impact"
                        or "clustermgr_incident"
                        or "clustermgr_page"
                        or "clustermgr_page_info"
                        or "clustermgr_page_impact"
                        or "clustermgr_ticket"
                        or "clustermgr_client_requests_total"
                        or "clustermgr_client_deletions_total"
                        or "clustermgr_client_request_duration_seconds"
                        or "clustermgr_task_moved_bytes_total"
                        or "clustermgr_kafka_backlog_messages"
                        or "clustermgr_access_state_info"
                        or "clustermgr_worst_volume_units_left"
                        or "clustermgr_intact_volume_units_left"
                        or "clustermgr_other_member_up"
                        or "clustermgr_other_member_safe_to_restart"
                        or "clustermgr_disk_migration_jobs_per_second"
                        or "clustermgr_disk_migration_remaining_seconds"
                    )
            )
            .ToList();
        Assert.Equal(
            all.Select(series => series.Name).Order(StringComparer.Ordinal),
            rendered.Keys.Order(StringComparer.Ordinal)
        );
        foreach (var series in all)
        {
            Assert.Equal(series.Help, rendered[series.Name].Help);
            Assert.NotEmpty(rendered[series.Name].Samples);
            Assert.All(rendered[series.Name].Samples, sample => Assert.Equal(
                    series.Labels,
                    // Ignore "le" on histogram buckets, and the configured label "region" on
                    // clustermgr_cluster_info.
                    sample.Labels.Select(label => label.Name).Where(name => name is not ("le" or "region"))
                ));
        }
    }

    [Fact]
    public void EveryHelpIsAShortSentenceAndTheNotesSayWhenTheSeriesIsAbsent()
    {
        Assert.All(All, series => Assert.Matches(@"^[0-9A-Z].*\.$", series.Help));
        Assert.All(All, series => Assert.InRange(series.Help.Length, 5, LongestHelp));
        Assert.All(All, series => Assert.DoesNotContain("bsent", series.Help, StringComparison.Ordinal));
        // Series whose notes do not mention absence are always present, or describe a fault: the manual says once that
        // those are absent without one.
        var always = All.Where(series =>
            !series.Notes.Contains("bsent", StringComparison.Ordinal) && !OfFaults.Contains(series.Name)
        );
        Assert.Equal(
            ["clustermgr_raft_leader_changes_total", "clustermgr_command_info"],
            always.Select(series => series.Name).Except(ExporterSeries.All.Select(series => series.Name))
        );
    }

    /// <summary>Lists every /stat field as CubeFS master spells it, except leader_host, which duplicates the leader's
    /// node ID.</summary>
    [Theory]
    [InlineData("read_only")]
    [InlineData("node_id", "term", "vote", "commit", "leader", "raft_state", "applied", "raft_applied", "transferee")]
    [InlineData("applying_length")]
    [InlineData("match", "next", "state", "paused", "active", "pending_snapshot", "is_learner", "is_inflight_full")]
    [InlineData("inflight_count")]
    [InlineData("total_space", "free_space", "used_space", "writable_space", "readonly_space", "reserved_space")]
    [InlineData("total_blob_node", "total_shard_node", "total_disk")]
    [InlineData("total", "available", "readonly", "expired", "broken", "repairing", "repaired", "dropping", "dropped")]
    [InlineData("total_chunk", "total_free_chunk", "total_oversold_free_chunk", "total_shard", "total_free_shard")]
    [InlineData("total_volume", "idle_volume", "can_alloc_volume", "active_volume", "lock_volume", "unlocking_volume")]
    public void EveryStatFieldIsMentionedInTheMetricDocumentation(params string[] fields)
    {
        var named = All.SelectMany(series =>
                $"{series.Help} {series.Notes}".Split(' ', '.', ',', '(', ')', ';', ':', '[', ']')
            )
            .ToHashSet();

        Assert.All(fields, field => Assert.Contains(field, named));
    }

    [Fact]
    public void EveryStatValueIsExposedAsASample()
    {
        var page = Samples.Scrape(MetricsFormat.Text004, Samples.Full());

        // In the sample, each space, IDC and volume field of the leader has a distinct value.
        int[] expected =
        [
            .. Enumerable.Range(1001, 8),
            .. Enumerable.Range(2001, 8),
            .. Enumerable.Range(3001, 6),
            .. Enumerable.Range(1100, 9),
            1112,
            1113,
            1114,
            .. Enumerable.Range(1200, 9),
            1212,
            1213,
            1214,
            .. Enumerable.Range(2100, 9),
            2110,
            2111,
            4001,
            4002,
            4101,
            4102,
            4103,
            4104,
            4201,
            4202,
            4203,
            4204,
        ];
        var values = page.Samples.Select(sample => sample.Value).ToHashSet();
        Assert.All(expected, number => Assert.Contains((double)number, values));
    }
}
