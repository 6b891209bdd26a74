using Clustermgr.Analysis;
using Clustermgr.Configuration;
using Clustermgr.Sources.Stat;
using ClustermgrExporter.Status.Documents;
using static ClustermgrExporter.Metrics.Families.FamilyFactory;

namespace ClustermgrExporter.Metrics.Classic;

/// <summary>The series that only the classic pages read.</summary>
internal static class ClassicFamilies
{
    public static readonly ImmutableArray<FamilyRenderer<ClusterAnalysis>> All =
    [
        new(
            new Family(
                "clustermgr_condition_command_info",
                "cluster condition idc text",
                "The command that the classic alert rules suggest for a condition. Add --cluster to run it.",
                "See the [classic rules](alerting-classic.md). Absent if no command would help."
            ),
            (lines, scraped) =>
            {
                var analysis = scraped.Whole;
                foreach (
                    var condition in analysis.Diagnosis.Holding.DistinctBy(condition =>
                        (condition.Kind.Name, condition.Subject.Idc)
                    )
                )
                {
                    var subcommands = analysis
                        .FindIncident(condition)
                        ?.Remediation.Select(step =>
                            CommandText.GetArguments(step, analysis.Services, condition.Subject.Idc)
                        );
                    if (subcommands?.OfType<string>().FirstOrDefault() is { } subcommand)
                    {
                        lines.Add(true, condition.Kind.Name, condition.Subject.Idc, subcommand);
                    }
                }
            }
        ),
        Each(
            "clustermgr_named_leader_info",
            "member leader_node raft_term raft_role",
            "The node id of the leader that a sidecar's member reports.",
            "raft_role is the role of the member itself. The [classic rules](alerting-classic.md) compare this "
                + "series across sidecars, to find members that disagree. Absent unless the exporter is a sidecar.",
            analysis =>
                analysis.Snapshot.Members.Where(member =>
                    analysis.Snapshot.Settings.Role is LoneSidecar && member is { Up: true, Reading.Raft.Leader: not 0 }
                ),
            (lines, member) =>
            {
                var raft = member.Reading!.Raft;
                var role = raft.State == RaftState.Leader ? "leader" : "follower";
                lines.Add(true, member.Name, $"{raft.Leader}", $"{raft.Term}", role);
            }
        ),
    ];
}
