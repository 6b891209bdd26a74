namespace ClustermgrExporter.Commands.Status;

/// <summary>What status tells of a cluster: by one look at its members, or as an exporter sees it.</summary>
internal interface IClusterReport
{
    string Cluster { get; }

    DateTimeOffset At { get; }

    VerdictKind Kind { get; }

    /// <summary>The worst severity of what fires now, or later; null for nothing.</summary>
    Severity? GetWorst(bool onlyNow);

    /// <summary>Whether a page fires, by an exporter; null if none has said it.</summary>
    bool? IsPageFiring { get; }

    /// <summary>Whether alerts that need a history are known.</summary>
    bool HasHistory { get; }

    /// <summary>What is missing for a whole judgement, although an exporter was asked; null for nothing.</summary>
    string? Gap => null;

    /// <summary>The effect of a removal; null when none was to be simulated.</summary>
    RemovalImpact? Impact => null;

    /// <summary>True when a removal was to be simulated and its effect is unknown: a script that uses the exit code
    /// must not go on.</summary>
    bool IsImpactUnknown => false;

    /// <summary>The highest comes first.</summary>
    int Urgency { get; }

    /// <param name="watched">Whether looks repeat, so that it is known since when alerts hold.</param>
    ReportDocument CreateDocument(bool watched);

    /// <summary>The cluster as in the API, with the fields of <see cref="StatusCluster"/>.</summary>
    object CreateJson(ExitRule exit);
}

/// <summary>One look at the members.</summary>
/// <param name="Notes">Sentences about what could not be asked, and what to do.</param>
internal sealed record StatusReport(ClusterPage Page, ImmutableArray<string> Notes) : IClusterReport
{
    public ClusterAnalysis Analysis => Page.Analysis;

    public string Cluster => Analysis.Snapshot.Cluster;

    public DateTimeOffset At => Analysis.Snapshot.WallClockAt;

    public RemovalImpact? Impact { get; init; }

    public bool IsImpactUnknown { get; init; }

    /// <summary>Alerts of a running exporter; null when none was asked.</summary>
    public ExporterAlerts? Alerts { get; init; }

    public VerdictKind Kind => Verdict.Kind;

    public Severity? GetWorst(bool onlyNow) =>
        Page
            .Alerts.Where(alert => !onlyNow || alert.FiresAt is null)
            .Select(alert => (Severity?)alert.Severity)
            .Concat(Alerts?.GetSeverities(Cluster, onlyNow) ?? [])
            .Max();

    public bool? IsPageFiring => Alerts?.IsPageFiring(Cluster);

    public bool HasHistory => Alerts?.List.At is not null;

    public string? Gap => Alerts?.Gap;

    public int Urgency =>
        Math.Max(
            Page.Urgency,
            IsPageFiring is true ? ClusterPage.GetUrgency(Clustermgr.Analysis.Incidents.Impact.ClientsSoon) : 0
        );

    /// <summary>The verdict of this poll and of the exporter, if one was asked. With a removal it says first what
    /// that does.</summary>
    public ClusterVerdict Verdict
    {
        get
        {
            var polled = Page.Verdict;
            var now =
                polled.Kind != VerdictKind.Healthy ? polled
                : IsPageFiring is true ? new(VerdictKind.Findings, "not healthy, the exporter has a page")
                : GetWorst(onlyNow: false) is not null
                    ? new(VerdictKind.Findings, "nothing wrong now, but the exporter has alerts")
                : Alerts is { IsRefused: true } ? new(VerdictKind.Unknown, $"cannot tell, {Gap}")
                : Gap is { } gap ? polled with { Words = Message.Verbatim($"nothing wrong in a one-off check; {gap}") }
                : polled;
            return Impact is null || now.Kind == VerdictKind.Unknown
                ? now
                : new(
                    Impact.IsHarmful ? VerdictKind.Findings : now.Kind,
                    $"without it {(IsImpactUnknown && !Impact.IsHarmful ? "something may be lost, see the notes" : Impact.Describe())}; "
                        + $"now {now.Text}"
                );
        }
    }

    public ReportDocument CreateDocument(bool watched) =>
        StatusDocument.Create(
            Page,
            new(
                Verdict.Text,
                Kind == VerdictKind.Healthy && Gap is not null
                    ? TextStyle.Ticket
                    : StatusDocument.GetStyle(
                        Kind,
                        GetWorst(onlyNow: false) == Severity.Page || Impact is { IsHarmful: true }
                    )
            ),
            Alerts?.List,
            Notes,
            Impact,
            watched && !HasHistory // else the alerts say it
        );

    public object CreateJson(ExitRule exit) => new StatusCluster(this, exit);
}
