namespace Clustermgr.Analysis.Members;

public enum RaftStanding
{
    Unknown,

    /// <summary>The member leads, or reports a leader.</summary>
    Working,

    /// <summary>The member reports no leader, and no leader responds: an election, or a lost quorum.</summary>
    Leaderless,

    /// <summary>The member is running, but is partitioned from a leader that responds.</summary>
    Partitioned,

    /// <summary>The member is running, but the leader no longer lists it as a peer.</summary>
    Removed,

    /// <summary>The member is hung or unreachable, and the other members get no response from it either.</summary>
    Unreachable,

    /// <summary>Every poll of the member times out, yet it takes part in a working quorum.</summary>
    Stuck,
}
