using Clustermgr.Formatting;
using Clustermgr.Parsing;

namespace Clustermgr.Sources.Stat;

/// <summary>Parses /stat with snake-case or camel-case field names, or any mixture. The
/// response is invalid without node ID, term, state and leader. Any other missing field becomes null and is recorded as
/// a schema finding.</summary>
internal static class StatParser
{
    /// <summary>Far above any real raft group; limits the memory that a malformed response can allocate.</summary>
    private const int MaxPeers = 128;

    public static Parsed<StatReading> Parse(ReadOnlyMemory<byte> utf8)
    {
        var log = new SchemaLog(strict: false);
        return JsonBody
            .Parse(utf8, log, Read)
            .Then<StatReading>(reading => reading with { SchemaFindings = log.Findings, Cuts = log.Cuts });
    }

    private static StatReading Read(JsonFields stat)
    {
        // Blobnodes and shardnodes share one structure, and each omits the zeros in the fields of the other.
        stat.Log.OmitsZeros = stat.Has("shard_node_space_stat"u8);
        var raft = stat.Object("raft_status"u8, ReadRaft) ?? throw stat.Log.CreateException();
        return new()
        {
            Dialect = stat.Log.Dialect,
            LeaderHost = stat.Text("leader_host"u8) ?? "",
            ReadOnly = stat.Flag("read_only"u8, absent: Absent.Anywhere),
            Raft = raft,
            Blobnodes = stat.Object("space_stat"u8, space => ReadSpace(space, shardnodes: false)),
            Shardnodes = stat.Object(
                "shard_node_space_stat"u8,
                space => ReadSpace(space, shardnodes: true),
                Absent.Anywhere
            ),
            Volumes = stat.Object("volume_stat"u8, ReadVolumes),
        };
    }

    private static RaftReading ReadRaft(JsonFields raft)
    {
        var log = raft.Log;
        log.Dialect = raft.Has("nodeId"u8) ? Dialect.CamelCase : Dialect.SnakeCase;
        return new()
        {
            NodeId = raft.Unsigned("node_id"u8, "nodeId"u8) ?? throw log.CreateException(),
            Term = raft.Unsigned("term"u8) ?? throw log.CreateException(),
            State = ParseState(raft.Text("raft_state"u8, "raftState"u8) ?? throw log.CreateException()),
            Leader = raft.Unsigned("leader"u8) ?? throw log.CreateException(),
            Vote = raft.Unsigned("vote"u8),
            Commit = raft.Unsigned("commit"u8),
            Applied = raft.Unsigned("applied"u8),
            RaftApplied = raft.Unsigned("raft_applied"u8, "raftApplied"u8),
            Transferee = raft.Unsigned("transferee"u8),
            ApplyingLength = raft.Count("applying_length"u8, "applyingLength"u8, Absent.Anywhere),
            Peers = SortByKey(raft.Rows("peers"u8, MaxPeers, ReadPeer), peer => peer.Id, "peers[]"),
        };
    }

    private static PeerReading? ReadPeer(JsonFields peer)
    {
        var id = peer.Unsigned("id"u8);
        var reading = new PeerReading
        {
            Id = id ?? 0,
            Host = peer.Text("host"u8) ?? "",
            State = ParsePeerState(peer.Text("state"u8)),
            Match = peer.Unsigned("match"u8),
            Next = peer.Unsigned("next"u8),
            Active = peer.Flag("active"u8),
            Paused = peer.Flag("paused"u8),
            Learner = peer.Flag("is_learner"u8, "isLearner"u8),
            InflightFull = peer.Flag("is_inflight_full"u8, "isInflightFull"u8, Absent.Anywhere),
            InflightMessages = peer.Count("inflight_count"u8, "inflightCount"u8, Absent.Anywhere),
            PendingSnapshot = peer.Unsigned("pending_snapshot"u8, "pendingSnapshot"u8),
        };
        return id is null ? null : reading;
    }

    private static RaftState ParseState(string word) =>
        word switch
        {
            "StateFollower" => RaftState.Follower,
            "StateLeader" => RaftState.Leader,
            "StateCandidate" => RaftState.Candidate,
            "StatePreCandidate" => RaftState.PreCandidate,
            _ => RaftState.Unknown,
        };

    /// <summary>The oldest CubeFS documentation shows these states with the prefix "Progress".</summary>
    private static PeerState ParsePeerState(string? word) =>
        word switch
        {
            "StateReplicate" or "ProgressStateReplicate" => PeerState.Replicate,
            "StateProbe" or "ProgressStateProbe" => PeerState.Probe,
            "StateSnapshot" or "ProgressStateSnapshot" => PeerState.Snapshot,
            _ => PeerState.Unknown,
        };

    /// <summary>Parses space_stat or shard_node_space_stat. Both have the fields of both node types, but fill in only
    /// their own.</summary>
    private static SpaceReading ReadSpace(JsonFields space, bool shardnodes)
    {
        var blobnodes = space.Figure("total_blob_node"u8, absent: Absent.WhenZero);
        var others = space.Figure("total_shard_node"u8, absent: Absent.WhenZero | Absent.Anywhere);
        return new()
        {
            Total = space.Figure("total_space"u8),
            Free = space.Figure("free_space"u8),
            Used = space.Figure("used_space"u8),
            Writable = space.Figure("writable_space"u8),
            Readonly = space.Figure("readonly_space"u8, absent: Absent.Anywhere),
            Reserved = space.Figure("reserved_space"u8, absent: Absent.Anywhere),
            Nodes = shardnodes ? others : blobnodes,
            Disks = space.Figure("total_disk"u8),
            Idcs = SortByKey(
                space.Rows("disk_stat_infos"u8, Thresholds.MaxIdcs, idc => ReadIdc(idc, shardnodes), cut: true),
                idc => idc.Idc,
                "disk_stat_infos[]",
                StringComparer.Ordinal
            ),
        };
    }

    private static IdcReading? ReadIdc(JsonFields idc, bool shardnodes)
    {
        const Absent Newer = Absent.WhenZero | Absent.Anywhere;
        var name = idc.Text("idc"u8);
        var chunks = idc.Figure("total_chunk"u8, absent: Absent.WhenZero);
        var chunksFree = idc.Figure("total_free_chunk"u8, absent: Absent.WhenZero);
        var chunksOversoldFree = idc.Figure("total_oversold_free_chunk"u8, absent: Newer);
        var shards = idc.Figure("total_shard"u8, absent: Newer);
        var shardsFree = idc.Figure("total_free_shard"u8, absent: Newer);
        var reading = new IdcReading
        {
            Idc = name ?? "",
            Total = idc.Figure("total"u8),
            Available = idc.Figure("available"u8),
            Readonly = idc.Figure("readonly"u8),
            Expired = idc.Figure("expired"u8),
            Broken = idc.Figure("broken"u8),
            Repairing = idc.Figure("repairing"u8),
            Repaired = idc.Figure("repaired"u8),
            Dropping = idc.Figure("dropping"u8),
            Dropped = idc.Figure("dropped"u8),
        };
        return name is null ? null
            : shardnodes ? reading with { Shards = shards, ShardsFree = shardsFree }
            : reading with { Chunks = chunks, ChunksFree = chunksFree, ChunksOversoldFree = chunksOversoldFree };
    }

    private static VolumeReading ReadVolumes(JsonFields volumes)
    {
        // Master has had this field since June 2026. Clients decide by the writable_space of space_stat.
        _ = volumes.Figure("writable_space"u8, Absent.Anywhere);
        return new()
        {
            Total = volumes.Figure("total_volume"u8),
            Idle = volumes.Figure("idle_volume"u8),
            Allocatable = volumes.Figure("can_alloc_volume"u8),
            Active = volumes.Figure("active_volume"u8),
            Locked = volumes.Figure("lock_volume"u8),
            Unlocking = volumes.Figure("unlocking_volume"u8),
        };
    }

    private static ImmutableArray<T> SortByKey<T, TKey>(
        ImmutableArray<T> rows,
        Func<T, TKey> key,
        string name,
        IComparer<TKey>? order = null
    ) =>
        rows.Select(key).Distinct().Count() == rows.Length
            ? [.. rows.OrderBy(key, order)]
            : throw new InvalidBodyException($"two rows of {name} have the same key");
}
