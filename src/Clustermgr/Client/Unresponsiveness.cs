namespace Clustermgr.Client;

public enum Unresponsiveness
{
    /// <summary>The process is hung: its host accepts new connections and data, but no response comes.</summary>
    Hangs,

    /// <summary>No packet came back, not even a refusal: the machine is off, or the network drops packets.</summary>
    Unreachable,
}
