namespace Clustermgr.Client;

/// <summary>A sign that an address is not that of a member.</summary>
public enum AddressHint
{
    /// <summary>HTTP 404 for /stat, as the raft port answers, or an HTML page.</summary>
    OtherService,
    LoadBalancer,

    /// <summary>A reset before any response, as from a port for another protocol, or a process that crashes.</summary>
    Reset,
}
