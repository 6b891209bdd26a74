namespace Clustermgr.Sources.Stat;

public enum PeerState
{
    Unknown,
    Probe,
    Replicate,
    Snapshot,
}
