namespace Clustermgr.Sources.Stat;

public enum RaftState
{
    Unknown,
    Leader,
    Follower,
    Candidate,
    PreCandidate,
}
