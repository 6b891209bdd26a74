namespace Clustermgr.Sources.Stat;

public enum Dialect
{
    /// <summary>nodeId, raftState: CubeFS releases from v3.2 to v3.5.3.</summary>
    CamelCase,

    /// <summary>node_id, raft_state: the master branch of CubeFS.</summary>
    SnakeCase,
}
