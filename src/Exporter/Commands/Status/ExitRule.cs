namespace ClustermgrExporter.Commands.Status;

/// <summary>What status ends with.</summary>
/// <param name="FailOn">The lowest severity that counts.</param>
/// <param name="OnlyFiring">True to count only pages that fire now, as the exporter says.</param>
/// <param name="ForNagios">True for the codes of its plugins.</param>
/// <param name="OnlyNow">True to leave out what fires later.</param>
internal readonly record struct ExitRule(
    Severity FailOn,
    bool OnlyFiring = false,
    bool ForNagios = false,
    bool OnlyNow = false
)
{
    public const int NagiosUnknown = (int)ClusterState.Unknown;

    /// <summary>When nothing could be asked.</summary>
    public int Unknown => GetCode(ClusterState.Unknown);

    /// <summary>The highest code of several clusters, so that one that cannot be judged is not hidden by
    /// others.</summary>
    public int GetCode(IEnumerable<IClusterReport> reports) => reports.Max(GetCode);

    public int GetCode(IClusterReport report) => GetCode(Judge(report));

    private int GetCode(ClusterState state) =>
        ForNagios
            ? (int)state
            : state switch
            {
                ClusterState.Healthy => ExitCodes.Done,
                ClusterState.Unknown => ExitCodes.CannotTell,
                _ => ExitCodes.Findings,
            };

    private ClusterState Judge(IClusterReport report)
    {
        var asksRemoval = report.Impact is not null || report.IsImpactUnknown;
        if (report.Kind == VerdictKind.Unknown && (asksRemoval || !OnlyFiring))
        {
            return ClusterState.Unknown;
        }
        if (report.Impact is { IsHarmful: true })
        {
            return ClusterState.Page;
        }
        if (report.IsImpactUnknown)
        {
            return ClusterState.Unknown;
        }
        if (OnlyFiring)
        {
            return report.IsPageFiring switch
            {
                true => ClusterState.Page,
                false => ClusterState.Healthy,
                null => ClusterState.Unknown,
            };
        }
        // With a removal the question was what that does; tickets do not prevent it.
        var worst = report.GetWorst(onlyNow: OnlyNow && report.Impact is null);
        return worst >= (report.Impact is null ? FailOn : Severity.Page)
            ? worst == Severity.Page
                ? ClusterState.Page
                : ClusterState.Ticket
            : ClusterState.Healthy;
    }

    /// <summary>The values are the exit codes of Nagios' plugins.</summary>
    private enum ClusterState
    {
        Healthy = 0,
        Ticket = 1,
        Page = 2,
        Unknown = 3,
    }
}
