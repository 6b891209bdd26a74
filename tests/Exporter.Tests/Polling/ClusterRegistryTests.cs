namespace ClustermgrExporter.Tests.Polling;

public sealed class ClusterRegistryTests
{
    [Fact]
    public async Task StopCancelsHungRequestsImmediately()
    {
        var polled = new PollingFixture();
        polled.Members.Instead = (_, _, ct) => polled.Members.HangAsync(ct);
        polled.Start().Run(1);
        // The test clock does not advance here, so stopping must not wait for a timeout.
        await polled.Registry.StopAsync().WaitAsync(TimeSpan.FromSeconds(20), TestContext.Current.CancellationToken);
        var asked = polled.Members.Asked.Count;
        polled.Run(30);
        Assert.Equal(asked, polled.Members.Asked.Count);
        Assert.True(polled.Members.Disposed);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Sweeps)]
    public void ListReadsOfManyClustersAreSpreadOverTheInterval()
    {
        const int clusters = 1_000;
        var clock = new ManualClock();
        var members = new List<ScriptedMembers>();
        var config = new ExporterConfig
        {
            Clusters = [.. Enumerable.Range(0, clusters).Select(i => PollingFixture.Cluster($"c{i}", "a"))],
        };
        var polled = new PollingFixture(clock: clock, transport: _ =>
        {
            members.Add(new ScriptedMembers(clock));
            return members[^1];
        }) { Config = config };
        polled.Start();
        for (var i = 0; i < 130; i++)
        {
            clock.Advance(TimeSpan.FromSeconds(1));
        }
        var start = members.Min(transport => transport.Asked[0].At);
        var reads = members
            .SelectMany(transport => transport.Asked)
            .Where(asked => asked.Path == "/service/list")
            .Select(asked => (asked.At - start).TotalSeconds)
            .ToList();
        Assert.All(members, transport => Assert.InRange(transport.Paths("a", "/service/list").Count(), 2, 4));
        // The first reads follow the first /stat responses. In the second minute, reads are spread evenly: about a
        // sixth in each ten seconds.
        Assert.Equal(clusters, reads.Count(at => at < 6));
        for (var from = 60; from < 120; from += 10)
        {
            Assert.InRange(reads.Count(at => at >= from && at < from + 10), clusters / 12, clusters / 4);
        }
    }

    /// <summary>If most clusters stop responding at the same time, the likely cause is the exporter's own
    /// network.</summary>
    [Theory]
    [InlineData(3, "exporter_cut_off The exporter is blind: most clusters stopped responding at once")]
    [InlineData(2, "cluster_silent Writes may be at risk: no member answers")]
    public void ExporterIsBlamedWhenMostClustersStopRespondingAtOnce(int silent, string expected)
    {
        var clock = new ManualClock();
        var isDown = false;
        var polled = new PollingFixture(clock: clock, transport: cluster => new ScriptedMembers(clock)
        {
            Instead = (_, _, _) =>
                isDown && cluster.Name != "healthy"
                    ? throw ScriptedMembers.Refused
                    : Task.FromResult<(int, string)?>(null),
        })
        {
            Config = Config([.. Enumerable.Range(1, silent).Select(i => $"c{i} abc"), "healthy abc"]),
        };
        polled.Start().Run(30);
        isDown = true;
        polled.Run(60);

        Assert.Equal(
            [.. Enumerable.Repeat(expected, silent), "service_down Degraded: proxy p2 expired (unverified)"],
            polled.Registry.Clusters.Select(poller =>
                string.Join(
                    "; ",
                    poller.Publication.Analysis.Incidents.Select(incident => $"{incident.Cause} {incident.Title}")
                )
            )
        );
    }

    [Fact]
    public async Task ReloadKeepsThePollersOfUnchangedClusters()
    {
        var members = new Dictionary<string, ScriptedMembers>();
        var clock = new PollingFixture();
        var polled = new PollingFixture(transport: cluster => members[cluster.Name] = new ScriptedMembers(clock.Clock))
        {
            Config = Config("kept abc", "gone abc", "changed abc"),
        };
        polled.Start();
        var kept = polled.Registry.Clusters.First();
        var goneMembers = members["gone"];
        var changedMembers = members["changed"];
        var change = await polled
            .Registry.ApplyAsync(Config("changed ab", "new abc", "kept abc"))
            .WaitAsync(TimeSpan.FromSeconds(20), TestContext.Current.CancellationToken);
        Assert.Equal("1 added (new), 1 removed (gone), 1 changed (changed), 1 unchanged", change.ToString());
        Assert.Equal(["changed", "new", "kept"], polled.Registry.Clusters.Select(poller => poller.Cluster.Name));
        Assert.Same(kept, polled.Registry.Clusters.Last());
        Assert.True(goneMembers.Disposed);
        Assert.True(changedMembers.Disposed);
        Assert.False(members["kept"].Disposed);
        Assert.Equal(2, polled.Registry.Clusters.First().Cluster.Members.Length);
    }

    [Fact]
    public async Task ReloadReplacesPollersForANewTimeoutButNotForAlertSettings()
    {
        var polled = new PollingFixture().Start();
        var before = polled.Registry.Clusters.Single();
        await polled
            .Registry.ApplyAsync(
                polled.Config with
                {
                    PageSeverities = ["critical"],
                    Rules = new("/rules.yaml", "groups: []"),
                }
            )
            .WaitAsync(TimeSpan.FromSeconds(20), TestContext.Current.CancellationToken);
        Assert.Same(before, polled.Registry.Clusters.Single()); // alert settings do not affect polling
        await polled
            .Registry.ApplyAsync(polled.Config with { Timeout = TimeSpan.FromSeconds(2) })
            .WaitAsync(TimeSpan.FromSeconds(20), TestContext.Current.CancellationToken);
        Assert.NotSame(before, polled.Registry.Clusters.Single());
    }

    [Fact]
    public async Task ReloadChangesNothingIfATransportCannotBeCreated()
    {
        var made = new List<ScriptedMembers>();
        var clock = new ManualClock();
        var polled = new PollingFixture(transport: cluster =>
        {
            if (cluster.Name == "bad")
            {
                throw new InvalidDataException("no certificate");
            }
            made.Add(new ScriptedMembers(clock));
            return made[^1];
        });
        polled.Start();
        var before = polled.Registry.Clusters.Single();
        await Assert.ThrowsAsync<InvalidDataException>(() => polled.Registry.ApplyAsync(Config("good abc", "bad abc")));
        Assert.Same(before, polled.Registry.Clusters.Single());
        Assert.False(made[0].Disposed);
        Assert.True(made[1].Disposed); // the transport already created for "good" is disposed
    }

    [Fact]
    public void ReloadSummaryListsAtMostFiveClusterNamesPerCategory()
    {
        var change = RegistryChange.Between([], ["a", "b", "c", "d", "e", "f"], new HashSet<string>());
        Assert.Equal("6 added (a, b, c, d, e, …), 0 removed, 0 changed, 0 unchanged", change.ToString());
    }

    [Fact]
    public void CertificateFileWithNewContentIsAConfigurationChange()
    {
        using var folder = new ConfigFolder();
        var before = Parse(folder);
        Assert.True(before.Matches(Parse(folder)));
        folder.Write(
            "ca.pem",
            File.ReadAllText(folder.PathOf("client.pem")) + "\n" + File.ReadAllText(folder.PathOf("client.pem"))
        );
        Assert.False(before.Matches(Parse(folder)));
        var after = Parse(folder);
        folder.Write("client.key", File.ReadAllText(folder.PathOf("client.key")) + "\n");
        Assert.False(after.Matches(Parse(folder)));

        static ClusterConfig Parse(ConfigFolder folder)
        {
            if (!File.Exists(folder.PathOf("ca.pem")))
            {
                folder.Write("ca.pem", File.ReadAllText(folder.PathOf("client.pem")));
            }
            var result = folder.Parse(
                "clusters:\n- name: a\n  members: [https://h:9998]\n"
                    + "  tls: { ca_file: ca.pem, cert_file: client.pem, key_file: client.key }\n"
            );
            Assert.Empty(result.Errors);
            return result.Config!.Clusters.Single();
        }
    }

    [Fact]
    public void ClusterConfigsMatchOnlyWithEqualSecretsAndMembers()
    {
        var config = PollingFixture.Cluster("a", "abc") with { Secret = new Secret("s") };
        Assert.True(config.Matches(PollingFixture.Cluster("a", "abc") with { Secret = new Secret("s") }));
        Assert.False(config.Matches(PollingFixture.Cluster("a", "abc") with { Secret = new Secret("t") }));
        Assert.False(config.Matches(PollingFixture.Cluster("a", "abd") with { Secret = new Secret("s") }));
    }

    private static ExporterConfig Config(params string[] clusters) =>
        new()
        {
            Clusters =
            [
                .. clusters.Select(cluster => PollingFixture.Cluster(cluster.Split(' ')[0], cluster.Split(' ')[1])),
            ],
        };
}
