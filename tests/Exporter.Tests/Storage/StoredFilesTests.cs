using System.Text.Json.Serialization.Metadata;
using ClustermgrExporter.Discovery;
using ClustermgrExporter.History;
using ClustermgrExporter.Tests.Released;

namespace ClustermgrExporter.Tests.Storage;

/// <summary>The files that releases wrote under --storage.path, whole and damaged.</summary>
public sealed class StoredFilesTests
{
    private const string Release = "1.12.0";

    /// <summary>Has a directory for each form in which a release has written a file.</summary>
    private static readonly string FormsPath = AlertFiles.InRepository("tests/Exporter.Tests/Storage/Forms");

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
            .. from file in Directory.GetFiles(ReleasedTests.GetPath(Release), "*.json*")
            from seed in Enumerable.Range(1, 4)
            select (Path.GetFileName(file), seed),
        ];

    public static TheoryData<string> Forms =>
        [.. Directory.GetDirectories(FormsPath).Select(form => Path.GetFileName(form))];

    [Theory]
    [MemberData(nameof(Forms))]
    public void EachFormOfAFileOpensWhole(string form)
    {
        using var folder = Copy(Path.Combine(FormsPath, form));
        var lines = (
            from file in Directory.GetFiles(folder.Path)
            from text in File.ReadLines(file)
            select (File: Path.GetFileName(file), Text: text)
        ).ToList();
        var savedAt = lines
            .SelectMany(line => Regex.Matches(line.Text, @"(?<=""(savedAt|readAt|observedAt|at)"":"")[^""]+"))
            .Select(time => DateTimeOffset.Parse(time.Value, CultureInfo.InvariantCulture))
            .DefaultIfEmpty(GetSavedAt(Release))
            .Max();

        var restored = Run(folder, savedAt);

        Assert.Empty(Directory.GetFiles(folder.Path, "*.unread*"));
        Assert.Equal(form.Split('-')[0], restored.Files);
        // No program has ever read the field felt.
        Assert.All(lines, line =>
            Assert.All(GetValues(line.Text).Except(GetValues(Rewrite(line.File, line.Text))), lost =>
                Assert.Contains(".felt = ", lost, StringComparison.Ordinal)
            )
        );
    }

    [Theory]
    [InlineData(Release)]
    [MemberData(nameof(ReleasedTests.Versions), MemberType = typeof(ReleasedTests))]
    public void TheFilesOfAReleaseOpenWhole(string version)
    {
        using var folder = Copy(ReleasedTests.GetPath(version));

        var restored = Run(folder, GetSavedAt(version));

        Assert.Empty(Directory.GetFiles(folder.Path, "*.unread*"));
        var changes = File.Exists(ReleasedTests.GetPath($"{version}/changes.json")) ? "changes " : "";
        Assert.Equal($"alerts {changes}faults history members processes", restored.Files);
        Assert.Equal(["disk_hung", "disks_broken"], restored.Incidents.Select(incident => incident.Cause.Name).Order());
    }

    [Theory]
    [InlineData("faults.json", """{"version":1,"clusters":[null]}""")]
    [InlineData("processes.json", """{"version":1,"lists":[null]}""")]
    [InlineData("members.json", """{"version":1,"own":"x","others":[null]}""")]
    [InlineData("alerts.json", """{"version":1,"savedAt":"2026-01-01T00:00:00Z","sends":true,"alerts":[null]}""")]
    public void AnUnusableFileIsSetAside(string file, string text)
    {
        using var folder = Copy(ReleasedTests.GetPath(Release));
        folder.Write(file, text);

        Run(folder, GetSavedAt(Release));

        Assert.Equal(text, File.ReadAllText(Path.Combine(folder.Path, $"{file}.unread1")));
    }

    /// <summary>Damage that leaves a valid file is used. A damaged line of the history stays in its file.</summary>
    [Theory]
    [MemberData(nameof(Damage))]
    public void TheExporterRunsWithoutAnErrorOnADamagedFile(string file, int seed)
    {
        var random = new Random(seed);
        var text = ReleasedTests.ReadState(ReleasedTests.GetPath($"{Release}/{file}"));
        for (var round = 0; round < Rounds; round++)
        {
            using var folder = Copy(ReleasedTests.GetPath(Release));
            var (damaged, change) = round == 0 ? (text[..random.Next(1, text.Length - 2)], "cut") : Edit(text, random);
            folder.Write(file, damaged);

            var error = Record.Exception(() => Run(folder, GetSavedAt(Release)));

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
    }

    private static IEnumerable<JsonNode> Descend(JsonNode node) =>
        ((node as JsonObject)?.Select(field => field.Value) ?? node as JsonArray ?? [])
            .OfType<JsonNode>()
            .SelectMany(child => Descend(child).Prepend(child));

    private static IEnumerable<string> GetValues(string json) =>
        Descend(JsonNode.Parse(json)!).OfType<JsonValue>().Select(value => $"{value.GetPath()} = {value}");

    /// <summary>Reads a line of a file as the exporter does, and returns what the exporter would write.</summary>
    private static string Rewrite(string file, string json)
    {
        return file switch
        {
            "alerts.json" => As(SavedAlertsJson.Default.SavedAlerts),
            "changes.json" => As(HistoryJson.Default.ChangeDocument),
            "faults.json" => As(FaultJson.Default.FaultDocument),
            "members.json" => As(FoundPeersJson.Default.FoundPeers),
            "processes.json" => As(ProcessJson.Default.ProcessDocument),
            _ => As(HistoryJson.Default.HistoryLine),
        };

        string As<T>(JsonTypeInfo<T> type) =>
            JsonSerializer.Serialize(StoredJson.Read(Encoding.UTF8.GetBytes(json), type), type);
    }

    private static TempFolder Copy(string directory)
    {
        var folder = new TempFolder();
        foreach (var file in Directory.GetFiles(directory, "*.json*"))
        {
            folder.Write(Path.GetFileName(file), ReleasedTests.ReadState(file));
        }

        return folder;
    }

    private static DateTimeOffset GetSavedAt(string version) =>
        (DateTimeOffset)JsonNode.Parse(File.ReadAllText(ReleasedTests.GetPath($"{version}/alerts.json")))!["savedAt"]!;

    /// <summary>Starts an exporter just after the files were saved, while their faults last.</summary>
    /// <returns>Also the names of the files whose content the exporter has.</returns>
    private static (string Files, List<IncidentRecord> Incidents) Run(TempFolder folder, DateTimeOffset savedAt)
    {
        var clock = new ManualClock(savedAt + TimeSpan.FromMinutes(1));
        using var cluster = new SimulatedCluster(new() { Volumes = 5 }, clock);
        SimulatorCommands.Execute(cluster, "io 5 hung");
        SimulatorCommands.Execute(cluster, "disk 7 repaired");
        var start = clock.GetUtcNow();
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
                    new ChangeFile(storage, registry, clock),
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
        List<IncidentRecord> incidents = [.. exporter.Registry.Incidents.List()];
        (string File, bool IsUsed)[] files =
        [
            ("alerts", exporter.Alerts!.GetValueOrDefault("DiskNotReplaced 7")?.Since < start.AddMinutes(-1)),
            ("changes", exporter.Registry.EventLog.List(["prod"]).Exists(entry => entry.At < start.AddMinutes(-1))),
            (
                "faults",
                exporter.Analysis.Paging.Open.Any(page => page.Key.Kind == PageKind.DiskHung && page.Since < start)
            ),
            ("history", incidents.Exists(incident => incident.Begin < start.AddMinutes(-1))),
            ("members", hasPeers),
            ("processes", exporter.Registry.Processes.Find(ClusterDiagram.Cluster("1L"), "blobnode") is not null),
        ];
        return (
            string.Join(' ', files.Where(file => file.IsUsed).Select(file => file.File).DefaultIfEmpty("none")),
            incidents
        );
    }
}
