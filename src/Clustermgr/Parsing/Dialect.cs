namespace Clustermgr.Parsing;

/// <summary>How /stat spells its fields. The spelling says nothing about which fields it has.</summary>
public enum Dialect
{
    /// <summary>nodeId, raftState: CubeFS releases from v3.2 to v3.5.3.</summary>
    CamelCase,

    /// <summary>node_id, raft_state: CubeFS from v3.6.0 on.</summary>
    SnakeCase,
}
