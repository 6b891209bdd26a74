namespace ClustermgrExporter.Tests.Support;

/// <summary>Polls clusters of scripted members with the default settings, on a manual clock.</summary>
internal sealed class PollingFixture
{
    public PollingFixture(
        string members = "abc",
        Func<ClusterConfig, HttpMessageHandler>? transport = null,
        ManualClock? clock = null
    )
    {
        Clock = clock ?? new ManualClock();
        Members = new ScriptedMembers(Clock);
        Config = new ExporterConfig { Clusters = [Cluster("prod", members)] };
        Registry = new TestExporter(Clock, cluster => transport?.Invoke(cluster) ?? Members)
        {
            Log = Log.Logger,
            ConnectCanary = () => transport?.Invoke(Config!.Clusters[0]) ?? Members,
        }.Registry;
    }

    public ManualClock Clock { get; }

    public ScriptedMembers Members { get; }

    public ExporterConfig Config { get; init; }

    public ClusterRegistry Registry { get; }

    public RecordedLog Log { get; } = new();

    public ClusterAnalysis Analysis => Registry.Clusters.First().Publication.Analysis;

    public string Page =>
        Encoding.UTF8.GetString(Samples.Bytes(new MetricsBody(Registry.Statuses, Samples.NoOwnLines)));

    public static ClusterConfig Cluster(string name, string members, bool sidecar = false) =>
        new()
        {
            Name = name,
            Members =
            [
                .. members.Select(member => new MemberConfig($"{member}:9998", new Uri($"http://{member}:9998"))),
            ],
            Role = sidecar ? new LoneSidecar() : new CentralExporter(),
        };

    public PollingFixture Start()
    {
        var applied = Registry.ApplyAsync(Config);
        Xunit.Assert.True(applied.IsCompletedSuccessfully);
        return this;
    }

    /// <summary>Advances the clock in steps of 0.1 s.</summary>
    public void Run(double seconds)
    {
        for (var i = 0; i < seconds * 10; i++)
        {
            Clock.Advance(TimeSpan.FromSeconds(0.1));
        }
    }
}
