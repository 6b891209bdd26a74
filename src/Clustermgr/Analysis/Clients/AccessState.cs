namespace Clustermgr.Analysis.Clients;

/// <summary>The state of an access service.</summary>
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

    /// <summary>The service works, and also serves other clusters.</summary>
    Shared,
    OtherCluster,
}
