namespace ClustermgrExporter.Tests.Support;

/// <summary>A simulated incident, and the exact set of alerts that it must raise.</summary>
/// <param name="Name">Also names the incident's section in timelines.txt.</param>
/// <param name="Lasts">Duration, for example "12:00" or "6:00:00".</param>
/// <param name="Tickets">The names of all tickets that must fire.</param>
internal sealed record AlertIncident(string Name, string Lasts, string[] Tickets, Action<IncidentRun> Script)
{
    /// <summary>The names of all pages that must fire, without the "Clustermgr" prefix, sorted.</summary>
    public string[] Pages { get; init; } = [];

    /// <summary>The same with sidecars, if they differ.</summary>
    public string[]? PagesWithSidecars { get; init; }

    public string[]? PagesWithReplicas { get; init; }

    public bool DecidesTickets { get; init; }

    public IEnumerable<string> Alerts => Pages.Concat(Tickets);

    public PagingSettings Paging { get; init; } = PagingSettings.Default;

    /// <summary>The interval between scrapes, which is also the interval between rule evaluations.</summary>
    public double StepSeconds { get; init; } = 15;

    public double PollSeconds { get; init; } = 5;

    /// <summary>True if no task switch changes and all members respond. The switches are then polled only every five
    /// minutes, which speeds up the test.</summary>
    public bool SwitchesAreStatic { get; init; }

    /// <summary>True if disks, services and schedulers do not change. They are then polled only every five
    /// minutes.</summary>
    public bool StorageIsStatic { get; init; }

    /// <summary>Number of members in the exporters' configuration.</summary>
    public int Members { get; init; } = 3;

    /// <summary>An extra configured address that duplicates one of the members, or null if there is none.</summary>
    public string? Duplicate { get; init; }

    /// <summary>The expected state of each task switch, as set in the exporter's configuration.</summary>
    public ImmutableSortedDictionary<string, bool> Tasks { get; init; } = ImmutableSortedDictionary<string, bool>.Empty;

    public Func<SimulatorOptions, SimulatorOptions> Shape { get; init; } = Quick;

    /// <summary>How exporters are deployed when <see cref="Matrix"/> simulates this incident.</summary>
    public ExporterPlacement Watching { get; init; }

    /// <summary>Returns true at times when Prometheus scrapes without honor_labels and the target has its own
    /// <see cref="ClashingLabel"/>. If null, labels never clash.</summary>
    public Func<TimeSpan, bool>? LabelsClash { get; init; }

    public string ClashingLabel { get; init; } = "cluster";

    /// <summary>An optional incident that happens in a second cluster at the same time.</summary>
    public AlertIncident? Also { get; init; }

    /// <summary>Whether this second cluster has the name of the first.</summary>
    public bool IsNamesake { get; init; }

    /// <summary>The alert, or the trigger of a page, that this incident almost fires; null if there is none.</summary>
    public string? JustBelow { get; init; }

    /// <summary>Gives the cluster the label simulated="true", as the demo and rehearse commands do.</summary>
    public bool Simulated { get; init; }

    /// <summary>The interval between volume scans. Zero disables them.</summary>
    public TimeSpan VolumeScan { get; init; }

    /// <summary>How many of the three access services the exporters' configuration lists.</summary>
    public int AccessServices { get; init; }

    /// <summary>False for probe_interval: 0.</summary>
    public bool Probes { get; init; } = true;

    /// <summary>When the exporters start. Times of events count from the start of the cluster, and times of alerts from
    /// that of the exporters.</summary>
    public TimeSpan Start { get; init; }

    /// <summary>Whether a canary writes through the access service of z0.</summary>
    public bool Canary { get; init; }

    /// <summary>True if no blobnode or service process fails. Hosts are then probed only every five minutes.</summary>
    public bool HostsAreStatic { get; init; }

    /// <summary>True if no step touches a disk or its host. IO counters are then read only every five
    /// minutes.</summary>
    public bool DisksAreStatic { get; init; }

    /// <summary>The cause for which IncidentTests uses this incident as the example. Empty for all other
    /// incidents.</summary>
    public string Cause { get; init; } = "";

    public TimeSpan Length => IncidentRun.Time(Lasts);

    /// <summary>Makes clustermgr refresh disk statistics every 10 s instead of every 300 s, so that incidents can be
    /// shorter.</summary>
    public static SimulatorOptions Quick(SimulatorOptions options) =>
        options with
        {
            RefreshInterval = TimeSpan.FromSeconds(10),
        };

    public AlertIncident WithDefaultIntervals() =>
        this with
        {
            SwitchesAreStatic = false,
            StorageIsStatic = false,
            HostsAreStatic = false,
            DisksAreStatic = false,
        };

    public AlertIncident WithVariantTickets() =>
        this with
        {
            DecidesTickets = Tickets.Any(Incidents.IsCheckedInVariants),
        };

    public override string ToString() => Name;
}
