using Serilog.Core;
using Serilog.Events;

namespace ClustermgrExporter.Scenarios.Replay;

/// <summary>Polls one recorded incident with the real pollers, on a clock that the test advances.</summary>
internal sealed class ReplayFixture : ILogEventSink
{
    private static readonly DateTimeOffset StartTime = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private readonly ManualClock _clock;
    private readonly ClusterRegistry _fleet;

    private ReplayFixture(Recording recording, ExporterConfig config)
    {
        Recording = recording;
        Config = config;
        _clock = new ManualClock(StartTime.AddSeconds(1)); // every path has a response after 1 s
        var members = new RecordedMembers(recording, StartTime, _clock);
        var log = new LoggerConfiguration().WriteTo.Sink(this).CreateLogger();
        _fleet = new TestExporter(_clock, _ => members) { Log = log }.Start(config);
    }

    public Recording Recording { get; }

    public ExporterConfig Config { get; }

    /// <summary>Seconds since the start of the recording.</summary>
    public double Now => (_clock.GetUtcNow() - StartTime).TotalSeconds;

    public List<(double At, string Line)> LogLines { get; } = [];

    public static ReplayFixture Of(string name, double pollInterval = 5, double timeout = 3, double taskInterval = 30)
    {
        var recording = Recording.Of(name);
        return new ReplayFixture(
            recording,
            new ExporterConfig
            {
                PollInterval = TimeSpan.FromSeconds(pollInterval),
                Timeout = TimeSpan.FromSeconds(timeout),
                TaskInterval = TimeSpan.FromSeconds(taskInterval),
                DiskInterval = TimeSpan.FromSeconds(2 * taskInterval),
                ServiceInterval = TimeSpan.FromSeconds(2 * taskInterval),
                Clusters =
                [
                    new ClusterConfig
                    {
                        Name = "prod",
                        Members =
                        [
                            .. recording.Members.Select(member => new MemberConfig(
                                member,
                                new Uri($"http://{member}")
                            )),
                        ],
                    },
                ],
            }
        );
    }

    /// <summary>Advances the clock second by second until the recording ends, and returns /metrics at each
    /// step.</summary>
    /// <param name="beyond">Seconds after the end, in which the members repeat their last responses.</param>
    public IEnumerable<Page> EverySecond(double beyond = 0)
    {
        var end = Recording.Answers.Max(answer => answer.Done) + beyond;
        while (Now < end)
        {
            _clock.Advance(TimeSpan.FromSeconds(1));
            yield return ReadPage();
        }
    }

    public Page ReadPage()
    {
        var bytes = Samples.Bytes(new MetricsBody(_fleet.Statuses, Samples.NoOwnLines));
        return new Page(Now, Encoding.UTF8.GetString(bytes));
    }

    public void Emit(LogEvent logEvent)
    {
        var about = string.Concat(
            logEvent
                .Properties.Where(p => p.Key is "member" or "disk" or "switch")
                .Select(p => $"{p.Value} ".Replace("\"", "", StringComparison.Ordinal))
        );
        LogLines.Add((Now, about + logEvent.RenderMessage(System.Globalization.CultureInfo.InvariantCulture)));
    }
}
