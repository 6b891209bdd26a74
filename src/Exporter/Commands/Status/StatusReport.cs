namespace ClustermgrExporter.Commands.Status;

/// <summary>The status of one cluster, from either a one-off check of its members or a running exporter.</summary>
internal interface IClusterReport
{
    string Cluster { get; }

    DateTimeOffset At { get; }

    VerdictKind Kind { get; }

    /// <summary>Returns the highest severity of the firing and, unless onlyNow is set, pending alerts; null without
    /// alerts.</summary>
    Severity? GetWorst(bool onlyNow);

    /// <summary>Whether a running exporter reports a firing page; null if no exporter provided alerts.</summary>
    bool? IsPageFiring { get; }

    /// <summary>Whether the report includes the alerts that need history, which only a running exporter can
    /// evaluate.</summary>
    bool HasHistory { get; }

    /// <summary>Why the queried exporter provided no alerts; null if it did, or if none was queried.</summary>
    string? Gap => null;

    /// <summary>The impact of the removal that --without-* simulates, if any.</summary>
    RemovalImpact? Impact => null;

    /// <summary>True if the impact of --without-* could not be determined. A script must then not proceed with the
    /// removal.</summary>
    bool IsImpactUnknown => false;

    /// <summary>The sort key of the report: the most urgent cluster is printed first.</summary>
    int Urgency { get; }

    /// <param name="watched">True with --watch, where repeated polls reveal when each alert began.</param>
    ReportDocument CreateDocument(bool watched);

    object CreateJson(ExitRule exit);
}

/// <summary>The result of a one-off check of a cluster's members.</summary>
/// <param name="Notes">Sentences about data that could not be read, with remediation.</param>
internal sealed record StatusReport(ClusterPage Page, ImmutableArray<string> Notes) : IClusterReport
{
    public ClusterAnalysis Analysis => Page.Analysis;

    public string Cluster => Analysis.Snapshot.Cluster;

    public DateTimeOffset At => Analysis.Snapshot.WallClockAt;

    public RemovalImpact? Impact { get; init; }

    public bool IsImpactUnknown { get; init; }

    /// <summary>The alerts from a running exporter; null if none was queried.</summary>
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

    /// <summary>The overall verdict from this check and the exporter's alerts. With --without-*, its text starts with
    /// the impact of the removal.</summary>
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
            watched && !HasHistory // otherwise the exporter's alerts carry the start times
        );

    public object CreateJson(ExitRule exit) => new StatusCluster(this, exit);
}
