using ClustermgrExporter.Discovery;
using ClustermgrExporter.History;

namespace ClustermgrExporter.Tests.Released;

/// <summary>The files that releases wrote under --storage.path, whole and damaged.</summary>
public sealed class StoredFilesTests
{
    private static readonly MemberConfig Own = new("10.0.0.2:9998", new("http://10.0.0.2:9998"));

    private static readonly string[] Values =
    [
        "null",
        "[null]",
        "[]",
        "{}",
        "[[]]",
        "[{}]",
        "\"\"",
        "\"x\"",
        "-1",
        "99",
        "1e300",
        "true",
        "\"0001-01-01T00:00:00Z\"",
        "\"9999-12-31T23:59:59Z\"",
        "\"10675199.02:48:05\"",
    ];

    public static TheoryData<string, int> Damage =>
        [
            .. from file in Directory.GetFiles(ReleasedTests.GetPath("1.5.0"), "*.json*")
            from seed in Enumerable.Range(1, 4)
            select (Path.GetFileName(file), seed),
            ("processes.json", 1),
        ];

    [Theory]
    [MemberData(nameof(ReleasedTests.Versions), MemberType = typeof(ReleasedTests))]
    public void TheFilesOfAReleaseOpenWhole(string version)
    {
        using var folder = Copy(version);

        var (hasPeers, incidents, firing) = Run(folder, version);

        Assert.Empty(Directory.GetFiles(folder.Path, "*.unread*"));
        Assert.True(hasPeers);
        Assert.Equal(["disk_hung", "disks_broken"], incidents.Select(incident => incident.Cause).Order());
        Assert.Contains(firing, alert => alert.StartsWith("DiskHung", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("faults.json", """{"version":1,"clusters":[null]}""")]
    [InlineData("processes.json", """{"version":1,"lists":[null]}""")]
    [InlineData("members.json", """{"version":1,"own":"x","others":[null]}""")]
    [InlineData("alerts.json", """{"version":1,"savedAt":"2026-01-01T00:00:00Z","sends":true,"alerts":[null]}""")]
    public void AnUnusableFileIsSetAside(string file, string text)
    {
        using var folder = Copy("1.5.0");
        folder.Write(file, text);

        Run(folder);

        Assert.Equal(text, File.ReadAllText(Path.Combine(folder.Path, $"{file}.unread1")));
    }

    /// <summary>Damage that leaves a valid file is used. A damaged line of the history stays in its file.</summary>
    [Theory]
    [MemberData(nameof(Damage))]
    public void TheExporterRunsWithoutAnErrorOnADamagedFile(string file, int seed)
    {
        var random = new Random(seed);
        using var intact = Copy("1.5.0");
        if (!File.Exists(Path.Combine(intact.Path, file)))
        {
            Run(intact);
        }

        var text = File.ReadAllText(Path.Combine(intact.Path, file));
        for (var round = 0; round < Rounds; round++)
        {
            using var folder = Copy("1.5.0");
            var (damaged, change) = round == 0 ? (text[..random.Next(1, text.Length - 2)], "cut") : Edit(text, random);
            folder.Write(file, damaged);

            var error = Record.Exception(() => Run(folder));

            Assert.True(error is null, $"{change}: {error}");
            Assert.True(round > 0 || file.EndsWith('l') || File.Exists(Path.Combine(folder.Path, $"{file}.unread1")));
        }
    }

    private static int Rounds =>
        int.TryParse(Environment.GetEnvironmentVariable("DAMAGE_ROUNDS"), out var rounds)
            ? rounds
            : Sweep.Choose(1, 12);

    /// <summary>Replaces one value. Each kind of place is equally likely, however long its list is.</summary>
    private static (string Text, string Change) Edit(string text, Random random)
    {
        var lines = text.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => JsonNode.Parse(line)!)
            .ToList();
        var kinds = lines
            .SelectMany(Descend)
            .GroupBy(node => string.Concat(node.GetPath().Where(letter => !char.IsDigit(letter))))
            .ToArray();
        var place = random.GetItems(random.GetItems(kinds, 1)[0].ToArray(), 1)[0];
        var (path, value) = (place.GetPath(), random.GetItems(Values, 1)[0]);
        place.ReplaceWith(JsonNode.Parse(value));
        return (string.Concat(lines.Select(line => $"{line.ToJsonString()}\n")), $"{path} = {value}");

        static IEnumerable<JsonNode> Descend(JsonNode node) =>
            ((node as JsonObject)?.Select(field => field.Value) ?? node as JsonArray ?? [])
                .OfType<JsonNode>()
                .SelectMany(child => Descend(child).Prepend(child));
    }

    private static TempFolder Copy(string version)
    {
        var folder = new TempFolder();
        foreach (var file in Directory.GetFiles(ReleasedTests.GetPath(version), "*.json*"))
        {
            folder.Write(Path.GetFileName(file), File.ReadAllText(file));
        }

        return folder;
    }

    /// <summary>Starts an exporter just after the files were saved, while their disk is still hung.</summary>
    private static (bool HasPeers, List<IncidentRecord> Incidents, List<string> Firing) Run(
        TempFolder folder,
        string version = "1.5.0"
    )
    {
        var saved = JsonNode.Parse(File.ReadAllText(ReleasedTests.GetPath($"{version}/alerts.json")))!;
        var clock = new ManualClock((DateTimeOffset)saved["savedAt"]! + TimeSpan.FromMinutes(1));
        using var cluster = new SimulatedCluster(new() { Volumes = 5 }, clock);
        SimulatorCommands.Execute(cluster, "io 5 hung");
        var (log, hasPeers) = (new RecordedLog(), false);
        using var exporter = new ExploredExporter(
            new() { Clusters = [StatusCliFixture.Config(cluster, "prod")] },
            cluster,
            clock,
            folder.Path,
            new(clock),
            moreFiles: (storage, registry) =>
            {
                hasPeers = new PeerFile(storage).Load(Own) is { Others.IsEmpty: false };
                return
                [
                    new HistoryFiles(storage, registry.Incidents, clock, log.Logger),
                    new ProcessFile(storage, registry, clock),
                ];
            }
        );
        for (var step = 0; step < 3; step++)
        {
            clock.Advance(TimeSpan.FromSeconds(10));
            exporter.Settle();
        }

        Assert.Empty(exporter.Errors);
        Assert.NotEmpty(exporter.Series);
        return (hasPeers, [.. exporter.Registry.Incidents.List()], [.. exporter.Firing!.Keys]);
    }
}
