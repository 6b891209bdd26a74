using System.Text.Json.Serialization;
using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Analysis.Incidents;
using Clustermgr.Analysis.Members;
using Clustermgr.Analysis.Paging;
using Clustermgr.Analysis.Volumes;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Sidecars;
using Clustermgr.Sources.Stat;

namespace Clustermgr.Analysis;

/// <summary>The complete analysis of a cluster, whose last stages find incidents and pages. The analysis is a pure
/// function of the snapshot and the memory; docs/architecture.md describes the stages.</summary>
[JsonConverter(typeof(NeverSerialized))]
public sealed class ClusterAnalysis
{
    /// <summary>A sidecar keeps its series through an outage of a minute, and until it sees the end.</summary>
    private static readonly TimeSpan ListsOutlast = TimeSpan.FromSeconds(75);

    // Every response creates an analysis, and most are replaced unread. Each stage runs once, when it is first needed.
    private readonly Lazy<MemberAnalysis> _raft;
    private readonly Lazy<ClientAnalysis> _clients;
    private readonly Lazy<VolumeAnalysis> _volumes;
    private readonly Lazy<ConditionAnalysis> _diagnosis;
    private readonly Lazy<ImmutableArray<Incident>> _found;
    private readonly Lazy<ImmutableArray<Incident>> _incidents;
    private readonly Lazy<PageList> _paging;

    public ClusterAnalysis(ClusterSnapshot snapshot, ClusterMemory? memory = null)
    {
        (Snapshot, Memory, AllMembers) = (snapshot, memory ?? ClusterMemory.None, this);
        _raft = new(() => MemberAnalysis.Analyze(snapshot, Memory));
        _clients = new(() => AnalyzeClients(HostAnalysis.Analyze(Raft)));
        _volumes = new(() => new(Storage));
        _diagnosis = new(() =>
            new(Volumes, Clients, AllMembersIfMajority == this ? null : AllMembersIfMajority.Diagnosis)
        );
        _found = new(() => IncidentFinder.Find(Diagnosis));
        _incidents = new(() =>
            LeadingIncident.AddSecondFault(
                RequestIncidents.KeepBetweenWaves(Diagnosis, LeadingIncident.Hold(Diagnosis, FoundIncidents))
            )
        );
        _paging = new(() => new Pager(Diagnosis, Sidecar, _found.Value, Incidents, Memory.Paging).Decide());
    }

    /// <summary>Continues from stages that have run already.</summary>
    /// <param name="allMembers">In a sidecar's view of its own member, the analysis of all members.</param>
    public ClusterAnalysis(ClientAnalysis clients, ClusterAnalysis? allMembers = null)
        : this(clients.Snapshot, clients.Raft.Memory)
    {
        (_raft, _clients) = (new(clients.Raft), new(clients));
        _paging = allMembers?._paging ?? _paging;
        AllMembers = allMembers ?? this;
    }

    public ClusterSnapshot Snapshot { get; }

    public ClusterMemory Memory { get; }

    public MemberAnalysis Raft => _raft.Value;

    public HostAnalysis Services => Clients.Services;

    public DiskAnalysis Storage => Clients.Storage;

    public VolumeAnalysis Volumes => _volumes.Value;

    public ClientAnalysis Clients => _clients.Value;

    public ConditionAnalysis Diagnosis => _diagnosis.Value;

    /// <summary>The incidents found in this round of polls, worst first, as the history records them.</summary>
    public ImmutableArray<Incident> FoundIncidents => RequestIncidents.Adjust(Diagnosis, _found.Value);

    /// <summary>The incidents as displayed, with the first title stabilized by <see cref="LeadingIncident"/>.</summary>
    public ImmutableArray<Incident> Incidents => _incidents.Value;

    public SidecarPages Sidecar => field ??= new(Snapshot);

    public PageList Paging => _paging.Value;

    /// <summary>The analysis of all members. Differs from this instance only in a sidecar's one-member view.</summary>
    public ClusterAnalysis AllMembers { get; }

    /// <summary>The analysis of all members while most of them can be reached. Otherwise this instance.</summary>
    public ClusterAnalysis AllMembersIfMajority =>
        AllMembers == this || AllMembers.Snapshot.ReachesMajority ? AllMembers : this;

    /// <summary>The source of the gauges of space, disks and volumes. Among sidecars, that of the leader reports them.
    /// While it cannot, the working sidecar with the lowest node id does.</summary>
    public DiskAnalysis ReportedStorage
    {
        get
        {
            var working = Snapshot.Sidecars.Where(peer => peer.Report?.NodeId is not null);
            var standsIn =
                Snapshot.Sidecars.FirstOrDefault(peer => peer.Member == AllMembersIfMajority.Raft.Leader?.Name)
                    is { } leader
                && (IsMissing(leader) || leader is { State: SidecarState.Stalled } or { Report: { NodeId: null } })
                && Snapshot.Members is [{ Up: true, NodeId: var own }]
                && working.All(peer => peer.Node > own);
            return standsIn ? AllMembersIfMajority.Storage : Storage;
        }
    }

    /// <summary>The analysis that /metrics exposes. A sidecar exposes only its own member, and the alerting rules
    /// combine all sidecars, because in a network partition each sidecar sees the other side as down.</summary>
    public ClusterAnalysis ForMetrics
    {
        get
        {
            if (Snapshot.Settings.Role is not SidecarWithPeers(var name))
            {
                return this;
            }

            var index = Snapshot.Members.Index().First(member => member.Item.Name == name).Index;
            // The lists of a sidecar that stays cut off would contradict the newer ones of the others.
            var isOutdated =
                Snapshot.IsCutOff
                && Snapshot.Members.All(member => member.Up || Snapshot.At - member.Since > ListsOutlast);
            var snapshot = (isOutdated ? Snapshot.WithoutLists() : Snapshot) with
            {
                Members = [Snapshot.Members[index]],
                Settings = Snapshot.Settings with { Role = new LoneSidecar() },
            };
            var own = MemberAnalysis.Analyze(
                snapshot,
                Memory with
                {
                    Conditions = [],
                    Leading = null,
                    IsExporterPartitioned = false,
                }
            );
            own = own with
            {
                MemberFault = Raft.MemberFault ?? own.MemberFault,
                SafeToRestart = Snapshot.ReachesMajority ? [Raft.SafeToRestart[index]] : own.SafeToRestart,
            };
            return new(AnalyzeClients(new(own, Services.Hosts)), this);
        }
    }

    /// <summary>Whether this sidecar reports on another member, because that member's sidecar does not
    /// answer.</summary>
    public bool StandsInFor(MemberRecord member) =>
        AllMembers != this && Snapshot.Sidecars.Any(peer => peer.Member == member.Name && IsMissing(peer));

    /// <summary>If no sidecar has ever answered, their port may be closed, and each still reports for itself.</summary>
    private bool IsMissing(SidecarRecord peer) =>
        peer.State == SidecarState.Gone
        || (
            peer.State == SidecarState.NeverSeen
            && Snapshot.Sidecars.Any(other => other.State != SidecarState.NeverSeen)
        );

    public static ClientAnalysis AnalyzeClients(HostAnalysis services) =>
        ClientAnalysis.Analyze(services.Raft, services, new DiskAnalysis(services.Raft, services));

    /// <summary>Whether a condition that would indicate this cause is currently unknown.</summary>
    public bool CannotRuleOut(Cause cause) =>
        Diagnosis.Conditions.Any(condition =>
            condition.State == ConditionState.Unknown && cause.Explains(condition.Kind)
        );

    public Incident? FindIncident(Condition? condition) =>
        condition is null ? null : Incidents.FirstOrDefault(incident => incident.Explains(condition));

    /// <summary>Builds the alert description for an active condition, starting with cause and remediation.</summary>
    public string Describe(Condition condition) =>
        FindOwnIncident(condition)?.Describe(condition.Sentences) ?? Incident.Join(condition.Sentences);

    public string GetTitle(Condition condition) =>
        FindOwnIncident(condition)?.Title ?? Incident.Shorten(condition.Title);

    /// <summary>The incident of a condition with a known cause, reduced to the condition's disk or host.</summary>
    public Incident? FindOwnIncident(Condition condition) =>
        FindIncident(condition) is { Fault: not null } incident ? incident.Narrow(condition.Subject) ?? incident : null;

    /// <summary>Whether clients can write, but slowly.</summary>
    public bool AreWritesSlow =>
        Clients.ForViews.Writes is { Answer: ClientCan.Yes, Obstacle: null }
        && Diagnosis.Holds(ConditionKind.ClientsSlow);
}
