using System.Text.Json.Serialization;
using Clustermgr.Analysis;
using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Incidents;
using Clustermgr.Analysis.Paging;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Status.Documents;

/// <summary>The JSON fields that the cluster list and the cluster detail share. Derived documents use
/// <see cref="JsonPropertyOrderAttribute"/> to put their fields after these.</summary>
/// <param name="maxFindings">The maximum number of alerts to include; the most severe are kept.</param>
/// <param name="runbooks">The prefix of runbook links, to which each alert's anchor is appended.</param>
internal class ClusterSummary(ClusterStatus status, int maxFindings, string runbooks)
{
    protected ClusterAnalysis Analysis => status.Analysis;

    private VerdictKind Judge() =>
        status.Verdict.Kind is var kind and not VerdictKind.Healthy ? kind
        : status.Alerts.IsEmpty ? VerdictKind.Healthy
        : VerdictKind.Findings;

    public string Name => Analysis.Snapshot.Cluster;
    public bool PolledOnce => Analysis.Snapshot.PolledOnce;

    [JsonPropertyName("sidecar")]
    public bool PollsOneMember => Analysis.Snapshot.Settings.Role is LoneSidecar;

    /// <summary>The name of the sidecar's own member; null if the exporter is not a sidecar.</summary>
    public string? Beside => Analysis.Snapshot.OwnMember;

    /// <summary>The overall health: healthy, findings or unknown. Any alert counts as a finding, even if it stays
    /// pending for days.</summary>
    public string Verdict => LabelNames.ToLabel(Judge());

    public string Words => status.VerdictText;

    public int Pages => status.Counts.Pages;
    public int Tickets => status.Counts.Tickets;

    public ClientAnswerDocument? ClientWrites => Describe(Analysis.Clients.ForViews.Writes);

    public ClientAnswerDocument? ClientReads => Describe(Analysis.Clients.ForViews.Reads);

    private ClientAnswerDocument? Describe(ClientAnswer? answer) =>
        answer is null
            ? null
            : new(
                answer.Answer.ToString().ToLowerInvariant(),
                answer.Obstacle is { } obstacle ? LabelNames.ToLabel(obstacle) : null,
                answer.Where,
                answer.Describe(),
                JsonText.FormatTime(Analysis.Snapshot.ToWallClock(answer.Tried?.At)),
                answer.Tried?.Took.TotalSeconds,
                JsonText.FormatTime(Analysis.Snapshot.ToWallClock(answer.LastWorkedAt))
            );

    public LeaderDocument? Leader =>
        Analysis.Raft.DescribeLeader() is { } leader
            ? new LeaderDocument(
                leader.Member,
                JsonText.FormatId(leader.NodeId),
                JsonText.FormatId(leader.Term),
                leader.Answers
            )
            : null;

    public int Members => Analysis.Snapshot.Members.Length;
    public int MembersUp => Analysis.Raft.MembersUp;
    public int? Margin => Analysis.Raft.QuorumMargin;
    public long? BrokenDisks => DiskFacts.CountBroken(Analysis.Storage);
    public long? ExpiredDisks => DiskFacts.Sum(Analysis.Storage, (_, idc) => idc.Expired);

    /// <summary>The total capacity of blobnodes. Like <see cref="WritableBytes"/>, it excludes other node
    /// types.</summary>
    public long? TotalBytes => Analysis.Raft.Leader?.Reading?.Blobnodes?.Total;

    public long? WritableBytes => Analysis.Raft.Leader?.Reading?.Blobnodes?.Writable;

    /// <summary>The current incidents, most severe first.</summary>
    public IEnumerable<IncidentDocument> Incidents =>
        Analysis.Incidents.Select(incident => new IncidentDocument(incident, Analysis));

    public RequestsDocument Requests => new(Analysis.Clients.Requests);

    public IEnumerable<OpenPageDocument> OpenPages =>
        from open in Analysis.Paging.Open
        let text = PageText.Create(open, Analysis.Snapshot)
        select new OpenPageDocument(
            LabelNames.ToLabel(open.Key.Kind),
            open.Key.Subject.Label,
            text.Title,
            text.Advice,
            JsonText.FormatTime(Analysis.Snapshot.ToWallClock(open.Since)),
            open.State != PageState.Held
        );

    public IEnumerable<FindingDocument> Findings =>
        status
            .Alerts.Take(maxFindings)
            .Select(alert => new FindingDocument(
                alert.Name,
                LabelNames.ToLabel(alert.Severity),
                alert.SeverityLabel,
                alert.Subject,
                alert.Sentence,
                JsonText.FormatTime(alert.Since),
                JsonText.FormatTime(alert.FiresAt),
                CommandText.GetNextStep(alert, Analysis.Snapshot),
                $"{runbooks}{alert.Anchor}"
            ));
}

/// <param name="Answer">One of yes, sometimes and no.</param>
/// <param name="Reason">The obstacle, as in clustermgr_client_write_obstacle_info; null if there is none.</param>
/// <param name="Where">The affected members, IDCs or code modes; empty if all are affected.</param>
/// <param name="TriedAt">The time of the last canary request; null without a canary.</param>
/// <param name="WorkedAt">The time of the last successful canary request; null if there was none.</param>
internal sealed record ClientAnswerDocument(
    string Answer,
    string? Reason,
    ImmutableArray<string> Where,
    string Words,
    string? TriedAt,
    double? TriedSeconds,
    string? WorkedAt
);

internal sealed class IncidentDocument(Incident incident, ClusterAnalysis analysis)
{
    public string Cause => incident.Cause.Name;
    public ImmutableArray<string> Subjects => incident.Subjects;

    /// <summary>The incident's impact. The released JSON API calls this field "harm".</summary>
    public string Harm => LabelNames.ToLabel(incident.Impact);

    public string Title => incident.Title;

    /// <summary>The risk of data loss as text; empty unless the incident is about hosts or disks.</summary>
    public string Risk => $"{incident.Risk}";

    public IEnumerable<RemediationDocument> Advice =>
        incident.Remediation.Select(remedy => new RemediationDocument(
            LabelNames.ToLabel(remedy.Action),
            remedy.Targets,
            remedy.ToString(),
            CommandText.GetCommand(remedy, analysis.Snapshot)
        ));

    public string Never => $"{incident.Never}";
    public string FixedWhen => $"{incident.FixedWhen}";
    public string Since => JsonText.FormatTime(analysis.Snapshot.ToWallClock(incident.Since));

    /// <summary>The names of the conditions that this incident causes.</summary>
    public IEnumerable<string> Explains =>
        analysis
            .Diagnosis.Holding.Where(condition => condition.Text.Length > 0 && incident.Explains(condition))
            .Select(condition => condition.Kind.Name)
            .Distinct();
}

/// <param name="Deed">The action, such as stop_member or start_member.</param>
/// <param name="Command">The CLI command that performs the step; empty if there is none.</param>
internal sealed record RemediationDocument(string Deed, ImmutableArray<string> Targets, string Text, string Command);

internal sealed record LeaderDocument(string? Member, string NodeId, string Term, bool? Answers);

internal sealed record FindingDocument(
    string Name,
    string Severity,
    string SeverityLabel,
    string Subject,
    string Sentence,
    string? Since,
    string? FiresAt,
    string Command,
    string Runbook
);

internal sealed record OpenPageDocument(
    string Page,
    string Subject,
    string Title,
    string Advice,
    string Since,
    bool Confirmed
);
