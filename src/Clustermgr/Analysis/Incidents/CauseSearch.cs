using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Formatting;
using Clustermgr.Sources.Hosts;
using Clustermgr.Sources.Services;

namespace Clustermgr.Analysis.Incidents;

/// <summary>The remediation for failing requests that no cause explains.</summary>
internal static class CauseSearch
{
    /// <summary>Says what the exporter has ruled out, and where to go on.</summary>
    /// <param name="failing">The access services whose requests fail.</param>
    public static RemediationStep CreateStep(ConditionAnalysis analysis, ImmutableArray<string> failing)
    {
        (Message Part, bool IsChecked)[] parts =
        [
            (Messages.TheMembers, true),
            (Messages.TheBlobnodes, DoAllAnswer(ServiceRecord.Blobnode)),
            (Messages.TheProxies, DoAllAnswer(ServiceRecord.Proxy)),
            (Messages.TheDiskIo, !analysis.Snapshot.DiskIo.ByHost.IsEmpty && DoAllAnswer(ServiceRecord.Blobnode)),
            (Messages.TheAccessNetwork, false),
        ];
        return new(RemediationAction.FindCause, failing) { Search = (Join(isChecked: true), Join(isChecked: false)) };

        Message Join(bool isChecked) =>
            parts.Where(part => part.IsChecked == isChecked).Select(part => part.Part).Aggregate(Messages.List);

        bool DoAllAnswer(string service) =>
            GetInUse(analysis, service) is [_, ..] hosts
            && hosts.TrueForAll(host => host.Probes.Verdict == ProbeOutcome.Answers);
    }

    private static List<HostState> GetInUse(ConditionAnalysis analysis, string service) =>
        [.. analysis.Services.Hosts.Get(service).Where(host => host.Liveness != Liveness.Retired)];
}
