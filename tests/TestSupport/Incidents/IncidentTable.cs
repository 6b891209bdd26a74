namespace ClustermgrExporter.Tests.Support;

/// <summary>Parses incidents.txt. The format is described in that file.</summary>
internal static class IncidentTable
{
    private const string Table = "tests/Exporter.Scenarios/Alerts/incidents.txt";

    public static IEnumerable<AlertIncident[]> Sections =>
        Read().GroupBy(row => row.Section, row => row.Incident).Select(section => section.ToArray());

    private static List<(string Section, AlertIncident Incident)> Read()
    {
        var rows = new List<(string Section, AlertIncident Incident)>();
        var section = "";
        foreach (var line in File.ReadLines(Path.Combine(GoldenFile.GetRepositoryRoot(), Table)))
        {
            var columns = line.TrimStart('+').Split('|', StringSplitOptions.TrimEntries);
            switch (line)
            {
                case "" or ['#', ..]:
                    break;
                case ['[', .. var name, ']']:
                    section = name;
                    break;
                case ['+', ..]:
                    var first = rows[^1].Incident;
                    var also = Create([$"{first.Name}-too", first.Lasts, "", .. columns]);
                    also =
                        first.StepSeconds == 15
                            ? IncidentPace.Coarser(also, columns[0])
                            : also with
                            {
                                StepSeconds = first.StepSeconds,
                                PollSeconds = first.PollSeconds,
                            };
                    rows[^1] = (section, first with { Also = also });
                    break;
                default:
                    rows.Add((section, IncidentPace.Coarser(Create(columns), columns[3])));
                    break;
            }
        }
        return rows;
    }

    public static AlertIncident Create(string[] columns)
    {
        var incident = new AlertIncident(columns[0], columns[1], ParseTickets(columns[2]), run =>
            IncidentSteps.Play(run, columns[3])
        )
        {
            Pages = ParsePages(columns[2]),
            JustBelow = Words(columns[2]).FirstOrDefault(alert => alert[0] == '<')?[1..],
            SwitchesAreStatic = IncidentPace.LeavesSwitches(columns[3]),
            HostsAreStatic = IncidentPace.LeavesHosts(columns[3]),
            DisksAreStatic = IncidentPace.LeavesDisks(columns[3]),
            StorageIsStatic = IncidentPace.LeavesStorage(columns[3]),
        };
        return Words(columns.ElementAtOrDefault(4) ?? "").Aggregate(incident, Set);
    }

    public static string[] ParseTickets(string alerts) =>
        [.. Words(alerts).Where(alert => alert[0] is not ('<' or '!'))];

    public static string[] ParsePages(string alerts) =>
        [.. Words(alerts).Where(alert => alert[0] == '!').Select(page => page[1..]).Order(StringComparer.Ordinal)];

    /// <summary>The longest delays observed during elections in a real cluster.</summary>
    private static Timings SlowestFailover =>
        new()
        {
            GiveUp = Delay.Exactly(20),
            Election = Delay.Exactly(0.9),
            LeaderReads = Delay.Exactly(6),
            FollowerReads = Delay.Exactly(8),
        };

    private static string[] Words(string text) => text.Split(' ', StringSplitOptions.RemoveEmptyEntries);

    private static AlertIncident Set(AlertIncident incident, string setting)
    {
        var value = setting[(setting.IndexOf('=', StringComparison.Ordinal) + 1)..];
        var shape = incident.Shape;
        AlertIncident Shaped(Func<SimulatorOptions, int, SimulatorOptions> change) =>
            incident with
            {
                Shape = options => change(shape(options), int.Parse(value, CultureInfo.InvariantCulture)),
            };
        double Number() => double.Parse(value, CultureInfo.InvariantCulture);
        return setting.Split('=')[0] switch
        {
            "members" => incident with { Members = (int)Number() },
            "listed" => incident with { Duplicate = value },
            "voters" => Shaped((options, count) => options with { Members = count }),
            "leader" => Shaped((options, id) => options with { FirstLeader = (ulong)id }),
            "seed" => Shaped((options, seed) => options with { Seed = (ulong)seed, FirstLeader = null }),
            "version" => incident with
            {
                Shape = options => shape(options) with { Version = Enum.Parse<ServerVersion>(value) },
            },
            "cubefs-helm" => incident with
            {
                Shape = options =>
                    shape(options) with
                    {
                        Idcs = ["z0"],
                        DataUnits = 3,
                        DisksPerBlobnode = 1,
                        RefreshInterval = TimeSpan.FromSeconds(10),
                    },
            },
            "own-mode" => incident with { Shape = options => shape(options) with { HasOwnCodeMode = true } },
            "hosts" => Shaped((options, count) => options with { BlobnodesPerIdc = count }),
            "disks" => Shaped((options, count) => options with { DisksPerBlobnode = count }),
            "shardnodes" => Shaped((options, count) => options with { ShardnodesPerIdc = count }),
            "volumes" => Shaped((options, count) => options with { Volumes = count }),
            "full" => incident with { Shape = options => shape(options) with { Fill = Number() } },
            "jobs" => Shaped(
                (options, seconds) =>
                    options with
                    {
                        SchedulersRun = true,
                        Timings = options.Timings with { RepairJob = TimeSpan.FromSeconds(seconds) },
                    }
            ),
            "slow" => incident with { Shape = options => shape(options) with { Timings = SlowestFailover } },
            "beside" => incident with { Watching = ExporterPlacement.Sidecars },
            "twice" => incident with { Watching = ExporterPlacement.Twice },
            "both" => incident with { Watching = ExporterPlacement.Both },
            "replica-pages" => incident with { PagesWithReplicas = value.Split(',') },
            "sidecar-pages" => incident with
            {
                PagesWithSidecars = value.Split(',', StringSplitOptions.RemoveEmptyEntries),
            },
            "clash" => incident with
            {
                LabelsClash = at =>
                    at >= IncidentRun.Time(value.Split('-')[0]) && at < IncidentRun.Time(value.Split('-')[1]),
            },
            "clashing" => incident with { ClashingLabel = value },
            "scenario" => incident with { Shape = Scenario.Parse(value).Configure },
            "refresh" => Shaped((options, seconds) => options with { RefreshInterval = TimeSpan.FromSeconds(seconds) }),
            "expects" => incident with
            {
                Tasks = incident.Tasks.Add(value.Split(':')[0], value.EndsWith(":on", StringComparison.Ordinal)),
            },
            "step" => incident with { StepSeconds = Number() },
            "poll" => incident with { PollSeconds = Number() },
            "scan" => incident with { VolumeScan = TimeSpan.FromMinutes(1) },
            "cause" => incident with { Cause = value },
            "delayed" => incident with
            {
                Paging = new() { Delays = incident.Paging.Delays.Add(PageTrigger.Find(value)!, TimeSpan.FromHours(1)) },
            },
            "namesake" => incident with { IsNamesake = true },
            "access" => incident with { AccessServices = value == setting ? 3 : (int)Number() },
            "no-probes" => incident with { Probes = false },
            "start" => incident with { Start = IncidentRun.Time(value) },
            "canary" => incident with { Canary = true },
            "simulated" => incident with { Simulated = true },
            _ => throw new FormatException($"{incident.Name}: {setting}"),
        };
    }
}
