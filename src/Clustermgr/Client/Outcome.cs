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

public enum Unresponsiveness
{
    /// <summary>The process is hung: its host accepts new connections and data, but no response comes.</summary>
    Hangs,

    /// <summary>No packet came back, not even a refusal: the machine is off, or the network drops packets.</summary>
    Unreachable,
}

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

public static class LabelNames
{
    public static readonly Outcome[] Outcomes = Enum.GetValues<Outcome>();

    public static readonly Endpoint[] MemberEndpoints =
    [
        .. Enum.GetValues<Endpoint>().Where(endpoint => endpoint != Endpoint.Scheduler),
    ];

    public static string ToLabel<T>(T value)
        where T : struct, Enum => Names<T>.ByValue[value];

    public static string ToSnakeCase(string name) => string.Concat(name.Select(ToSnakeCase));

    private static class Names<T>
        where T : struct, Enum
    {
        public static readonly Dictionary<T, string> ByValue = Enum.GetValues<T>()
            .ToDictionary(value => value, value => ToSnakeCase($"{value}"));
    }

    private static string ToSnakeCase(char letter, int index) =>
        $"{(index > 0 && char.IsAsciiLetterUpper(letter) ? "_" : "")}{char.ToLowerInvariant(letter)}";
}

/// <param name="Detail">An error text without secrets, such as "connection refused"; empty on success.</param>
public readonly record struct Answer<T>(Outcome Outcome, T? Value, string Detail, DateTimeOffset At, TimeSpan Took)
    where T : class
{
    internal Answer(Outcome outcome, T? value, string detail)
        : this(outcome, value, detail, default, default) { }

    /// <summary>Why no response came. Null if the server responded or refused the connection, or if a reused connection
    /// or a proxy hides the cause.</summary>
    public Unresponsiveness? Unresponsiveness { get; init; }

    /// <summary>Whether the exporter's own timers ran late during the request.</summary>
    public bool WasLate { get; init; }

    /// <summary><see cref="Detail"/> without the server's error text, which may contain a changing request ID. Null or
    /// empty if Detail quotes no such text.</summary>
    public string? Reason { get; init; }

    public AddressHint? AddressHint { get; init; }
}
