using Clustermgr.Admin;

namespace ClustermgrExporter.Commands.Admin;

/// <param name="Probe">The task switch that is read (linearizably) to check the quorum before the write.</param>
/// <param name="NeedsList">True if the safety checks need the leader's peer list.</param>
/// <param name="UnconditionalChecks">The result of the checks that need no response from the cluster.</param>
internal sealed record RequestedChange(
    string Probe,
    bool NeedsList,
    Planner Plan,
    GuardResult? UnconditionalChecks = null
);
