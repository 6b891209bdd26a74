using Clustermgr.Analysis;
using Clustermgr.Sources.Stat;
using ClustermgrExporter.Documents;
using ClustermgrExporter.Exposition;
using static ClustermgrExporter.Exposition.Families.FamilyFactory;

namespace ClustermgrExporter.Classic;

/// <summary>The series that only the classic pages read.</summary>
internal static class ClassicFamilies
{
    public static readonly ImmutableArray<FamilyRenderer<ClusterAnalysis>> All =
    [
        new(
            new Family(
                "clustermgr_condition_command_info",
                "cluster condition idc text",
                "The command to run next for a condition, without the cluster flag.",
                "Absent where there is none.",
                MetricType.Gauge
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
            "The leader that the member names, by node id.",
            "raft_role is leader if the member leads itself, else follower. The rules tell from it, across sidecars, "
                + "whether the members agree. Absent where all members are polled.",
            analysis =>
                analysis.Snapshot.Members.Where(member =>
                    analysis.Snapshot.Settings.Sidecar && member is { Up: true, Reading.Raft.Leader: not 0 }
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
