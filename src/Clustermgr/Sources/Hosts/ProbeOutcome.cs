namespace Clustermgr.Sources.Hosts;

public enum ProbeOutcome
{
    /// <summary>The response, even an error, could be from the registered process.</summary>
    Answers,
    Refused,

    /// <summary>A new connection was accepted, and no response came.</summary>
    Hung,

    /// <summary>The connection failed or was reset, or an HTTP proxy returned a gateway error.</summary>
    Unreachable,

    /// <summary>A different process responds at the registered address.</summary>
    Foreign,

    /// <summary>The probe failed on the exporter's side, so the host's state is unknown.</summary>
    LocalFailure,
}
