namespace Clustermgr.Client;

/// <summary>The result of one request to a member. Metrics, logs and pages all use these names.</summary>
public enum Outcome
{
    /// <summary>The member itself sent a valid response.</summary>
    Ok,

    /// <summary>The connection was refused or reset before a response began.</summary>
    Refused,

    Timeout,

    Dns,

    /// <summary>The TLS handshake failed: certificate, name or protocol.</summary>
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

    /// <summary>Any other HTTP error status.</summary>
    HttpError,

    /// <summary>The response exceeds the size limit.</summary>
    TooLarge,

    /// <summary>The body is truncated or is not the expected JSON.</summary>
    Invalid,
}

/// <summary>Why a server did not respond to a request.</summary>
public enum Unresponsiveness
{
    /// <summary>The process is hung: its host accepts new connections and data, but no response comes.</summary>
    Hangs,

    /// <summary>No packet came back, not even a refusal: the machine is off, or the network drops packets.</summary>
    Unreachable,
}

/// <summary>The groups of requests that are polled, each on its own schedule.</summary>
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

/// <summary>Converts enum values to the snake_case names used in labels, logs and JSON.</summary>
public static class LabelNames
{
    public static readonly Outcome[] Outcomes = Enum.GetValues<Outcome>();

    public static readonly Endpoint[] MemberEndpoints =
    [
        .. Enum.GetValues<Endpoint>().Where(endpoint => endpoint != Endpoint.Scheduler),
    ];

    public static string ToLabel<T>(T value)
        where T : struct, Enum => Names<T>.ByValue[value];

    /// <summary>Converts DisksSilent to disks_silent.</summary>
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

/// <summary>The result of one request: a parsed value, or the reason for the failure.</summary>
/// <param name="Value">Null unless the outcome is Ok.</param>
/// <param name="Detail">An error text without secrets, such as "connection refused"; empty on success.</param>
/// <param name="At">When the request completed or failed.</param>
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
}
