using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Commands.Status;

/// <param name="FailOn">The lowest alert severity that causes a nonzero exit code.</param>
/// <param name="OnlyFiring">True to count only the pages that a running exporter reports as firing.</param>
/// <param name="ForNagios">True to use the exit codes of Nagios plugins.</param>
/// <param name="OnlyNow">True to ignore pending alerts.</param>
internal readonly record struct ExitRule(
    Severity FailOn,
    bool OnlyFiring = false,
    bool ForNagios = false,
    bool OnlyNow = false
)
{
    public const int NagiosUnknown = (int)ClusterState.Unknown;

    /// <summary>Whether a page gives another exit code than a ticket.</summary>
    public bool TellsPagesApart => FailOn == Severity.Page || ForNagios;

    public int Unknown => GetCode(ClusterState.Unknown);

    /// <summary>Returns the highest exit code of all clusters, so that other clusters cannot hide an unknown
    /// state.</summary>
    public int GetCode(IEnumerable<IClusterReport> reports) => reports.Max(GetCode);

    public int GetCode(IClusterReport report) => GetCode(GetState(report));

    /// <summary>Returns null unless the report simulates a removal. Neither a ticket nor a test page blocks
    /// that.</summary>
    public MaintenanceAnswer? Answer(IClusterReport report) =>
        report is StatusReport polled && (polled.Impact is not null || polled.IsImpactUnknown)
            ? MaintenanceAnswer.Decide(polled with { Alerts = polled.Alerts?.WithoutTestPages() }, OnlyFiring)
            : null;

    private int GetCode(ClusterState state) =>
        ForNagios
            ? (int)state
            : state switch
            {
                ClusterState.Healthy => ExitCodes.Done,
                ClusterState.Unknown => ExitCodes.Undetermined,
                _ => ExitCodes.Findings,
            };

    private ClusterState GetState(IClusterReport report)
    {
        if (Answer(report) is { } answer)
        {
            return answer.Safety switch
            {
                Safety.Safe => ClusterState.Healthy,
                Safety.Unsafe => ClusterState.Page,
                _ => ClusterState.Unknown,
            };
        }
        if (report.Kind == VerdictKind.Unknown && !OnlyFiring)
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
        var worst = report.Counts.GetWorst(onlyFiring: OnlyNow);
        if (worst >= FailOn)
        {
            return worst == Severity.Page ? ClusterState.Page : ClusterState.Ticket;
        }
        return report is StatusReport { Doubt: not null } ? ClusterState.Unknown : ClusterState.Healthy;
    }

    /// <summary>The numeric values are the exit codes of Nagios plugins.</summary>
    private enum ClusterState
    {
        Healthy = 0,
        Ticket = 1,
        Page = 2,
        Unknown = 3,
    }
}
