namespace Clustermgr.Client;

public enum Outcome
{
    /// <summary>The member itself sent a valid response.</summary>
    Ok,

    /// <summary>The connection was refused or reset before a response began.</summary>
    Refused,

    Timeout,

    Dns,

    Tls,

    /// <summary>403: the token is missing or wrong.</summary>
    Auth,

    /// <summary>907: the member knows no leader.</summary>
    NoLeader,

    /// <summary>908: a linearizable read reached no quorum.</summary>
    ReadIndex,

    /// <summary>The member forwarded the request: the response has another member's node_id.</summary>
    Forwarded,

    /// <summary>The response came from a member of a different cluster.</summary>
    OtherCluster,

    HttpError,

    TooLarge,

    /// <summary>The body is truncated or is not the expected JSON.</summary>
    Invalid,
}
