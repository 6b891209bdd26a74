namespace ClustermgrSimulator.Faults;

public enum BodyFault
{
    None,

    /// <summary>The member announces the full length, sends half of the body, and closes the connection.</summary>
    Half,

    /// <summary>The response has status 200, but its body is not JSON.</summary>
    Garbage,

    /// <summary>The body is 16 MiB of valid JSON.</summary>
    Huge,

    /// <summary>The body is sent at one byte per second.</summary>
    Trickle,

    /// <summary>JSON types are swapped: numbers become strings, strings become numbers, and arrays become
    /// objects.</summary>
    WrongTypes,

    /// <summary>The body lacks fields that every clustermgr version sends.</summary>
    MissingFields,

    /// <summary>The body has extra fields that no clustermgr version sends.</summary>
    UnknownFields,
}

public enum WriteFault
{
    None,

    /// <summary>The member responds with 200 but does not apply the write.</summary>
    Ignore,

    /// <summary>The member reads the request and closes the connection without applying the write.</summary>
    CutBefore,

    /// <summary>The member applies the write, then closes the connection without responding.</summary>
    CutAfter,
}

/// <summary>The faults in one member's HTTP responses. They do not affect raft.</summary>
public sealed record MemberFaults
{
    public static MemberFaults None { get; } = new();

    public TimeSpan Delay { get; init; }

    /// <summary>Whether the member accepts heartbeat requests but never responds, as a hung member does.</summary>
    public bool BlocksHeartbeats { get; init; }

    public BodyFault Body { get; init; }

    public WriteFault Writes { get; init; }

    /// <summary>Whether the member forwards every request, even GETs, to the leader, as clustermgr does while its own
    /// status is not normal.</summary>
    public bool ForwardAsSick { get; init; }

    public bool RefuseTokens { get; init; }
}
