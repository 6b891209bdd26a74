namespace Clustermgr.Client;

public enum Endpoint
{
    /// <summary>GET /stat.</summary>
    Stat,

    /// <summary>GET /config/get: the task switches.</summary>
    Config,

    /// <summary>GET /disk/list and /disk/droppinglist: the disks that are not normal.</summary>
    Disks,

    /// <summary>GET /service/list and /service/get.</summary>
    Services,

    /// <summary>GET /volume/list.</summary>
    Volumes,

    /// <summary>GET /stats/leader and /stats/disk/migrating, sent to the scheduler instead of a member.</summary>
    Scheduler,
}

/// <summary>The values by which polls are counted.</summary>
public static class PollLabels
{
    public static readonly Outcome[] Outcomes = Enum.GetValues<Outcome>();

    public static readonly Endpoint[] MemberEndpoints =
    [
        .. Enum.GetValues<Endpoint>().Where(endpoint => endpoint != Endpoint.Scheduler),
    ];
}
