using System.Text.Json.Serialization;

namespace ClustermgrExporter.Documents;

/// <summary>The fields that the cluster list and the cluster detail share. <see cref="JsonPropertyOrderAttribute"/>
/// puts the fields of derived documents after these.</summary>
/// <param name="maxFindings">Limit; the worst alerts are kept.</param>
/// <param name="runbooks">How the reader of the document gets to an entry of the runbooks; its anchor follows.</param>
internal class ClusterSummary(ClusterPage page, int maxFindings, string runbooks)
{
    protected ClusterAnalysis Analysis => page.Analysis;

    protected virtual VerdictKind Judge() =>
        page.Verdict.Kind is var kind and not VerdictKind.Healthy ? kind
        : page.Alerts.IsEmpty ? VerdictKind.Healthy
        : VerdictKind.Findings;

    public string Name => Analysis.Snapshot.Cluster;
    public bool PolledOnce => Analysis.Snapshot.PolledOnce;
    public bool Sidecar => Analysis.Snapshot.Settings.Sidecar;

    /// <summary>Name of a sidecar's own member; null for another exporter.</summary>
    public string? Beside => Sidecar ? Analysis.Snapshot.Members[0].Name : Analysis.Snapshot.Settings.Beside;

    /// <summary>healthy, alerts or unknown. An alert that is due in days is a alert too.</summary>
    public string Verdict => LabelNames.ToLabel(Judge());

    /// <summary>The verdict for people.</summary>
    public string Words => page.VerdictText;

    public int Pages => page.Pages;
    public int Tickets => page.Alerts.Length - Pages;

    /// <summary>Null when unknown.</summary>
    public ClientAnswerDocument? ClientWrites => Describe(Analysis.Writes);

    /// <summary>Null when unknown.</summary>
    public ClientAnswerDocument? ClientReads => Describe(Analysis.Reads);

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
        Analysis.DescribeLeader() is { } leader
            ? new LeaderDocument(
                leader.Member,
                JsonText.FormatId(leader.NodeId),
                JsonText.FormatId(leader.Term),
                leader.Answers
            )
            : null;

    public int Members => Analysis.Snapshot.Members.Length;
    public int MembersUp => Analysis.MembersUp;
    public int? Margin => Analysis.QuorumMargin;
    public long? BrokenDisks => DiskFacts.CountBroken(Analysis);
    public long? ExpiredDisks => DiskFacts.Sum(Analysis, (_, idc) => idc.Expired);

    /// <summary>Counts blobnodes only, as does <see cref="WritableBytes"/>.</summary>
    public long? TotalBytes => Analysis.Leader?.Reading?.Blobnodes?.Total;

    public long? WritableBytes => Analysis.Leader?.Reading?.Blobnodes?.Writable;

    /// <summary>What is broken, worst first.</summary>
    public IEnumerable<IncidentDocument> Incidents =>
        Analysis.Incidents.Select(incident => new IncidentDocument(incident, Analysis));

    public IEnumerable<FindingDocument> Findings =>
        page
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

/// <param name="Answer">yes, sometimes or no.</param>
/// <param name="Reason">As in clustermgr_client_write_obstacle_info; null if clients can write.</param>
/// <param name="Where">Members, IDCs or code modes; empty if it is all of them.</param>
/// <param name="Words">All of it, for people.</param>
/// <param name="TriedAt">When a canary last tried; null without one.</param>
/// <param name="WorkedAt">When a canary last could; null without one, and if it never could.</param>
internal sealed record ClientAnswerDocument(
    string Answer,
    string? Reason,
    ImmutableArray<string> Where,
    string Words,
    string? TriedAt,
    double? TriedSeconds,
    string? WorkedAt
);

/// <summary>One thing that is broken, with all that follows from it.</summary>
internal sealed class IncidentDocument(Incident incident, ClusterAnalysis analysis)
{
    public string Cause => incident.Cause;
    public ImmutableArray<string> Subjects => incident.Subjects;

    /// <summary>The impact.</summary>
    public string Harm => LabelNames.ToLabel(incident.Impact);

    public string Title => incident.Title;

    /// <summary>"" unless it is about hosts or disks.</summary>
    public string Risk => $"{incident.Risk}";

    /// <summary>What to do, one after the other.</summary>
    public IEnumerable<RemediationDocument> Advice =>
        incident.Remediation.Select(remedy => new RemediationDocument(
            LabelNames.ToLabel(remedy.Action),
            remedy.Targets,
            remedy.ToString(),
            CommandText.GetCommand(remedy, analysis)
        ));

    public string Never => $"{incident.Never}";
    public string FixedWhen => $"{incident.FixedWhen}";
    public string Since => JsonText.FormatTime(analysis.Snapshot.ToWallClock(incident.Since));

    /// <summary>Names of the conditions that follow from it.</summary>
    public IEnumerable<string> Explains =>
        analysis
            .Holding.Where(one => one.Text.Length > 0 && incident.Explains(one))
            .Select(one => one.Kind.Name)
            .Distinct();
}

/// <param name="Deed">stop_member, start_member, …</param>
/// <param name="Text">As a sentence.</param>
/// <param name="Command">A command of this program that does it; "" for none.</param>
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

/// <summary>A cluster in the list, with at most 20 alerts; the detail has all.</summary>
internal sealed class ClusterListEntry(ClusterPage page, string runbooks)
    : ClusterSummary(page, maxFindings: 20, runbooks)
{
    [JsonPropertyOrder(1)]
    public IEnumerable<string> MemberNames =>
        Analysis.Snapshot.Members.Select(member => member.Name).OrderBy(name => name != Beside);
}

/// <summary>Everything that is currently known about one cluster.</summary>
internal class ClusterDetail(ClusterPage page, string runbooks) : ClusterSummary(page, int.MaxValue, runbooks)
{
    private ClusterSnapshot Snapshot => Analysis.Snapshot;

    [JsonPropertyOrder(1)]
    public bool? LinearizableReadUp => Snapshot.LinearizableReadUp;

    [JsonPropertyOrder(1)]
    public int? Voters => Analysis.Voters;

    [JsonPropertyOrder(1)]
    public int? Quorum => Analysis.Quorum;

    [JsonPropertyOrder(1)]
    public int? Leaders => Analysis.Leaders;

    [JsonPropertyOrder(1)]
    public int? MemberCount => Analysis.MemberCount;

    [JsonPropertyOrder(1)]
    public IEnumerable<MemberDocument> MemberList =>
        Snapshot
            .Members.Select((_, index) => new MemberDocument(Analysis, index))
            .OrderBy(member => member.Name != Beside);

    [JsonPropertyOrder(1)]
    public IEnumerable<PeerDocument> Peers => Analysis.Peers.Select(peer => new PeerDocument(peer));

    [JsonPropertyOrder(1)]
    public IEnumerable<NodeTypeDocument> NodeTypes =>
        DiskFacts.NodeTypes(Analysis.LeaderStat).Select(node => new NodeTypeDocument(Analysis, node.Type, node.Space));

    [JsonPropertyOrder(1)]
    public AbnormalDisksDocument Disks => new(Snapshot);

    [JsonPropertyOrder(1)]
    public VolumeReading? Volumes => Analysis.Leader?.Reading?.Volumes;

    [JsonPropertyOrder(1)]
    public IEnumerable<SwitchDocument> Switches =>
        Snapshot.Switches.Select(entry => new SwitchDocument(Snapshot, entry));

    [JsonPropertyOrder(1)]
    public IEnumerable<ServiceDocument> Services =>
        Snapshot.Services.Counts.Select(count => new ServiceDocument(Snapshot, count));

    [JsonPropertyOrder(1)]
    public SchedulerDocument Scheduler => new(Analysis);

    [JsonPropertyOrder(1)]
    public RiskDocument Risk => new(Analysis.Risk);

    [JsonPropertyOrder(1)]
    public VolumeScanDocument? VolumeScan => Snapshot.VolumeScan is { } scan ? new(Snapshot, scan) : null;

    [JsonPropertyOrder(1)]
    public HostChunksDocument? HostChunks =>
        Snapshot.HostChunks is { Median: { } median } chunks ? new(Snapshot, chunks, median) : null;
}
