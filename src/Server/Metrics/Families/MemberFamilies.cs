using Clustermgr.Analysis;
using Clustermgr.Client;
using Clustermgr.Formatting;
using Clustermgr.Parsing;
using Clustermgr.Sources;
using Clustermgr.Sources.Stat;
using static ClustermgrExporter.Metrics.Families.FamilyFactory;

namespace ClustermgrExporter.Metrics.Families;

/// <summary>The metrics about each member and its polls.</summary>
internal static class MemberFamilies
{
    public static readonly ImmutableArray<FamilyRenderer<ClusterAnalysis>> All =
    [
        PerMember(
            "clustermgr_up",
            "1 if the member answered the last poll. 0 if the poll failed, or was forwarded to the leader.",
            "Absent before the member's first poll.",
            member => member.Outcome is null ? null : (bool?)member.Up
        ),
        Each(
            "clustermgr_other_member_up",
            "member",
            "1 if this sidecar can poll a member on another host, 0 if not.",
            "Use this series when clustermgr_up is missing because the member's sidecar is down. Absent while the "
                + "member's own sidecar answers, and if the exporter is not a sidecar.",
            analysis =>
                analysis.AllMembers.Snapshot.Members.Where(member =>
                    member.Outcome is not null && analysis.StandsInFor(member)
                ),
            (lines, member) => lines.Add(member.Up, member.Name)
        ),
        EachStat(
            "clustermgr_member_info",
            "member node_id peer dialect",
            "Raft node id of the member, and how its version of CubeFS spells JSON fields.",
            "raft_status.node_id. The label `peer` repeats node_id, so that you can join this series with "
                + "the series about peers. `dialect` is camel_case (v3.2 to v3.5) or snake_case (from v3.6.0 on).",
            (lines, member, stat) =>
                lines.Add(
                    true,
                    member,
                    $"{stat.Raft.NodeId}",
                    $"{stat.Raft.NodeId}",
                    stat.Dialect == Dialect.CamelCase ? "camel_case" : "snake_case"
                )
        ),
        PerStat(
            "clustermgr_member_certificate_expiry_timestamp_seconds",
            "Unix time at which the member's TLS certificate expires.",
            "Absent if the member's URL is not https.",
            stat => SampleValue.Time(stat.Certificate?.ExpiresAt)
        ),
        PerStat(
            "clustermgr_member_certificate_lifetime_seconds",
            "Total validity period of the member's TLS certificate.",
            "Absent if the member's URL is not https.",
            stat => stat.Certificate?.Lifetime.TotalSeconds
        ),
        Lines(
            "clustermgr_polls_total",
            "member endpoint outcome",
            "Requests that the exporter has sent to the member, by outcome.",
            "Failure outcomes are absent until they first occur, except for the endpoint `stat`.",
            WritePolls
        ),
        Lines(
            "clustermgr_poll_outcome",
            "member endpoint outcome",
            "Outcome of the last request; the value is always 1.",
            "For endpoints other than `stat`, only the member that was queried last has this series. Absent before "
                + "the first request.",
            WriteOutcomes
        ),
        Each(
            "clustermgr_member_duplicate_info",
            "member host",
            "A member that is configured under two addresses.",
            "The label `member` shows the address to delete from your configuration, and `host` the address to keep.",
            analysis => analysis.Snapshot.Members,
            (lines, analysis, member) =>
            {
                if (MemberIdentity.FindSameMember(analysis.Snapshot, member, member.Forwarded) is { } same)
                {
                    lines.Add(true, member.Name, same.Name);
                }
            }
        ),
        Each(
            "clustermgr_poll_duration_seconds",
            "member endpoint",
            "Duration of the last request, answered or not.",
            "Absent until the first request has ended.",
            GetTallies,
            (lines, row) => lines.Add(row.Tally.Took?.TotalSeconds, row.Member, row.Endpoint)
        ),
        Each(
            "clustermgr_poll_last_success_timestamp_seconds",
            "member endpoint",
            "Unix time of the member's last answer, not counting forwarded requests.",
            "Absent until the member has answered once.",
            GetTallies,
            (lines, analysis, row) =>
                lines.Add(
                    SampleValue.Time(analysis.Snapshot.ToWallClock(row.Tally.LastSuccess)),
                    row.Member,
                    row.Endpoint
                )
        ),
        EachStat(
            "clustermgr_schema_findings",
            "member endpoint kind",
            "Number of unknown or missing JSON fields in the member's last answer.",
            "`kind` is unknown_field for a field that no known version of CubeFS has. `kind` is "
                + "missing_field for a required field that is missing or has the wrong type. Only /stat is checked "
                + "for unknown fields.",
            (lines, member, stat) =>
            {
                var missing = stat.SchemaFindings.Count(finding => finding.Kind == SchemaFindingKind.MissingField);
                var endpoint = LabelNames.ToLabel(Endpoint.Stat);
                lines.Add(stat.SchemaFindings.Length - missing, member, endpoint, "unknown_field");
                lines.Add(missing, member, endpoint, "missing_field");
            }
        ),
        Each(
            "clustermgr_answer_cuts",
            "endpoint",
            "Number of list entries and strings that the exporter truncated in clustermgr's latest responses.",
            $"The limits are {MemberText.MaxBytes} bytes for each string, {Thresholds.MaxIdcs} IDCs, "
                + $"{Thresholds.MaxServices} services, and {Thresholds.MaxDiskRows} disks that are broken, in repair, "
                + "repaired or dropped. Disks beyond the limit raise no DiskNotReplaced ticket.",
            GetCuts,
            (lines, answer) => lines.Add(answer.Cuts, LabelNames.ToLabel(answer.Endpoint))
        ),
    ];

    private static IEnumerable<(Endpoint Endpoint, int Cuts)> GetCuts(ClusterAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        (Endpoint Endpoint, int Cuts)[] answers =
        [
            (Endpoint.Stat, snapshot.Members.Sum(member => member.Reading?.Cuts ?? 0)),
            (Endpoint.Disks, snapshot.Disks.Lists.Values.Sum(list => list.Cuts)),
            (Endpoint.Services, snapshot.Services.Cuts),
        ];
        return answers.Where(answer => answer.Cuts > 0);
    }

    private static void WritePolls(LineWriter lines, ClusterAnalysis analysis)
    {
        foreach (var member in analysis.Snapshot.Members)
        {
            foreach (var endpoint in PollLabels.MemberEndpoints)
            {
                var tally = member.Tallies[(int)endpoint];
                // Endpoints other than /stat are read from one member only, so skip those that were never requested.
                if (endpoint != Endpoint.Stat && !tally.Polls.AsSpan().ContainsAnyExcept(0L))
                {
                    continue;
                }
                foreach (var outcome in PollLabels.Outcomes)
                {
                    var polls = tally.Polls[(int)outcome];
                    if (polls > 0 || endpoint == Endpoint.Stat || outcome == Outcome.Ok)
                    {
                        lines.Add(polls, member.Name, LabelNames.ToLabel(endpoint), LabelNames.ToLabel(outcome));
                    }
                }
            }
        }
    }

    private static void WriteOutcomes(LineWriter lines, ClusterAnalysis analysis)
    {
        foreach (var endpoint in PollLabels.MemberEndpoints)
        {
            MemberRecord? latest = null;
            foreach (var member in analysis.Snapshot.Members)
            {
                var tally = member.Tallies[(int)endpoint];
                if (endpoint == Endpoint.Stat)
                {
                    Write(member, endpoint);
                }
                else if (tally.Outcome is not null && !(latest?.Tallies[(int)endpoint].At >= tally.At))
                {
                    latest = member;
                }
            }
            Write(latest, endpoint);
        }

        void Write(MemberRecord? member, Endpoint endpoint)
        {
            if (member?.Tallies[(int)endpoint].Outcome is { } outcome)
            {
                lines.Add(true, member.Name, LabelNames.ToLabel(endpoint), LabelNames.ToLabel(outcome));
            }
        }
    }

    private static IEnumerable<(string Member, string Endpoint, EndpointTally Tally)> GetTallies(
        ClusterAnalysis analysis
    ) =>
        from member in analysis.Snapshot.Members
        from endpoint in PollLabels.MemberEndpoints
        select (member.Name, LabelNames.ToLabel(endpoint), member.Tallies[(int)endpoint]);
}
