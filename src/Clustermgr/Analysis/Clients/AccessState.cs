namespace Clustermgr.Analysis.Clients;

/// <summary>The state of an access service. Only the requests of the first two count for the cluster.</summary>
public enum AccessState
{
    Healthy,
    Failing,
    Down,

    /// <summary>The counters have not been read twice yet, or cannot be read.</summary>
    Unmeasured,
    LoadBalancer,

    /// <summary>Another program answers, or the service's configuration leaves out counters that are needed.</summary>
    Unusable,

    /// <summary>The service also serves other clusters, and its counters do not tell them apart.</summary>
    Shared,
    OtherCluster,
}
