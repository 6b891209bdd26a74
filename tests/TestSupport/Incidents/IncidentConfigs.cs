namespace ClustermgrExporter.Tests.Support;

/// <summary>The configuration of each exporter of an incident.</summary>
internal static class IncidentConfigs
{
    /// <summary>The poll interval for data that does not change during the incident.</summary>
    private static readonly TimeSpan Resting = TimeSpan.FromMinutes(5);

    public static IEnumerable<ExporterConfig> Create(AlertIncident incident, ExporterPlacement watching, string name)
    {
        var poll = TimeSpan.FromSeconds(incident.PollSeconds);
        MemberConfig[] members =
        [
            .. Enumerable
                .Range(1, incident.Members)
                .Select(i => $"10.0.0.{i}:9998")
                .Concat(incident.Duplicate is { } second ? [second] : [])
                .Select(address => new MemberConfig(address, new Uri($"http://{address}"))),
        ];
        var defaults = new ExporterConfig { Clusters = [] };
        // To save time, use longer intervals for unchanging data, and at least the poll interval for steps of 5 min or
        // more.
        TimeSpan Choose(TimeSpan interval, TimeSpan usual, bool rests) =>
            new[] { usual, incident.StepSeconds >= 300 ? interval : usual, rests ? Resting : usual }.Max();
        ExporterConfig Config(TimeSpan interval, bool sidecar, params MemberConfig[] members) =>
            new()
            {
                PollInterval = interval,
                TaskInterval = Choose(interval, defaults.TaskInterval, incident.SwitchesAreStatic),
                DiskInterval = Choose(interval, defaults.DiskInterval, incident.StorageIsStatic),
                ServiceInterval = Choose(interval, defaults.ServiceInterval, incident.StorageIsStatic),
                SchedulerInterval = Choose(interval, defaults.SchedulerInterval, incident.StorageIsStatic),
                ProbeInterval = incident.Probes
                    ? Choose(interval, defaults.ProbeInterval, incident.HostsAreStatic)
                    : TimeSpan.Zero,
                DiskHealthInterval = incident.DisksAreStatic ? Resting : defaults.DiskHealthInterval,
                VolumeScanInterval = incident.VolumeScan,
                Paging = incident.Paging,
                Clusters =
                [
                    new ClusterConfig
                    {
                        Name = name,
                        Members = [.. members],
                        Role = sidecar ? new LoneSidecar() : new CentralExporter(),
                        Tasks = incident.Tasks,
                        Access =
                        [
                            .. Enumerable
                                .Range(0, incident.AccessServices)
                                .Select(idc => new Uri($"http://10.4.{idc}.1:9500")),
                        ],
                        Canary = incident.Canary ? new() { Access = [new(new("http://10.4.0.1:9500"))] } : null,
                        Labels = incident.Simulated
                            ? ImmutableSortedDictionary<string, string>.Empty.Add("simulated", "true")
                            : ImmutableSortedDictionary<string, string>.Empty,
                    },
                ],
            };
        return watching switch
        {
            ExporterPlacement.Central => [Config(poll, false, members)],
            ExporterPlacement.Twice => [Config(poll, false, members), Config(poll * 1.4, false, members)],
            ExporterPlacement.Sidecars => members.Select(member => Config(poll, true, member)),
            ExporterPlacement.Both =>
            [
                Config(poll, false, members),
                .. members.Select((member, i) => Config(poll, true, member with { Name = $"host-{i + 1}:9998" })),
            ],
            _ => throw new ArgumentOutOfRangeException(nameof(watching), watching, null),
        };
    }
}
