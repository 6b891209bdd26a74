using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Analysis.Incidents;
using Clustermgr.Analysis.Members;
using Clustermgr.Analysis.Paging;
using Clustermgr.Sources;
using Clustermgr.Sources.Access;

namespace Clustermgr.Analysis;

/// <summary>Everything that the analysis remembers from one round of polls to the next.</summary>
public sealed record ClusterMemory
{
    public static readonly ClusterMemory None = new();

    /// <summary>Whether every member had been polled. A fault found before that has an unknown start time.</summary>
    public bool WasPolled { get; init; }

    /// <summary>Whether most clusters of this exporter stopped responding together with this one.</summary>
    public bool IsExporterPartitioned { get; init; }

    public ImmutableArray<string> Partitioned { get; init; } = [];

    public MemberFault? MemberFault { get; init; }

    /// <inheritdoc cref="MemberAnalysis.HostLastDownAt"/>
    public DateTimeOffset? MemberHostLastDownAt { get; init; }

    /// <summary>By node type and IDC; without the IDCs that have no expired disk.</summary>
    public ImmutableDictionary<(string Type, string Idc), ExpiredCount> ExpiredDisks { get; init; } = [];

    /// <summary>The term of the leader that reported those counts; null until a leader has.</summary>
    public ulong? StatisticsTerm { get; init; }

    /// <summary>Disks that were hung recently, or were hung until they were marked broken, by disk id.</summary>
    public ImmutableDictionary<ulong, (DateTimeOffset Began, DateTimeOffset LastSeen)> HungDisks { get; init; } = [];

    /// <summary>Since when the members' responses show that clients are rejected, or are about to be.</summary>
    public DateTimeOffset? RejectingSince { get; init; }

    public ImmutableDictionary<ProcessKey, OutageSeries> Outages { get; init; } = [];

    /// <summary>When each failed blobnode, proxy and scheduler went out of service, by URL.</summary>
    public ImmutableDictionary<string, DateTimeOffset> HostsDownSince { get; init; } = [];

    /// <summary>When a scheduler last reported a lost blob while no volume was at risk.</summary>
    public DateTimeOffset? BlobLostAt { get; init; }

    /// <summary>For the pager, and for storage. Earlier stages read <see cref="FromPages"/>.</summary>
    public PageList Paging { get; init; } = PageList.None;

    /// <summary>A one-off check cannot wait, so it takes each fault as lasting, and opens pages without their
    /// delays.</summary>
    public bool IsOneOffCheck { get; init; }

    internal PageFeedback FromPages => new(Paging);

    /// <summary>The requests through all measured access services.</summary>
    public TrafficWindow Requests { get; init; } = TrafficWindow.None;

    internal IReadOnlyDictionary<string, (RequestVerdict Writes, RequestVerdict Reads)> Verdicts { get; init; } =
        ImmutableDictionary<string, (RequestVerdict, RequestVerdict)>.Empty;

    public Traffic TotalRequests { get; init; }

    public RequestCount TotalDeletions { get; init; }

    public ClientLatency Latency { get; init; } = ClientLatency.None;
    public bool IsAnyVolumeUnreadable { get; init; }

    public PastIncident? Leading { get; init; }

    /// <summary>The conditions that were true in the last round, or have been unknown since they were true.</summary>
    public ImmutableArray<PastCondition> Conditions { get; init; } = [];
}
