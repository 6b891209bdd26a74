namespace Clustermgr.Client;

/// <summary>How one request to one member ended: a closed set, the same words in metrics, logs and pages.</summary>
public enum Outcome
{
    /// <summary>The member itself answered with the JSON we know.</summary>
    Ok,

    /// <summary>The connection was refused or reset before an answer began.</summary>
    Refused,

    /// <summary>Connect, headers and body together took longer than the deadline.</summary>
    Timeout,

    /// <summary>The host name did not resolve.</summary>
    Dns,

    /// <summary>The TLS handshake failed: certificate, name or protocol.</summary>
    Tls,

    /// <summary>403: the token is missing or wrong.</summary>
    Auth,

    /// <summary>907: the member knows no leader.</summary>
    NoLeader,

    /// <summary>908: a linearizable read reached no quorum.</summary>
    ReadIndex,

    /// <summary>The answer is another member's: it carries that member's node_id.</summary>
    Forwarded,

    /// <summary>The answer is that of a member of another cluster.</summary>
    OtherCluster,

    /// <summary>Any other HTTP status than 200.</summary>
    HttpError,

    /// <summary>The body is larger than the limit.</summary>
    TooLarge,

    /// <summary>The body is not the JSON we know, or was cut short.</summary>
    Invalid,
}

/// <summary>What a request without an answer shows of the other side.</summary>
public enum Unresponsiveness
{
    /// <summary>It accepted a new connection: its process hangs, and goes on receiving.</summary>
    Hangs,

    /// <summary>No packet came back, not even a refusal: the machine is off, or the network drops packets.</summary>
    Unreachable,
}

/// <summary>What is polled, each on its own schedule.</summary>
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

    /// <summary>GET /stats/leader and /stats/disk/migrating of the cluster's scheduler, which is no member.</summary>
    Scheduler,
}

/// <summary>How <see cref="Outcome"/>, <see cref="Endpoint"/> and states are called in labels, logs and JSON.</summary>
public static class LabelNames
{
    public static readonly Outcome[] Outcomes = Enum.GetValues<Outcome>();
    public static readonly Endpoint[] Endpoints = Enum.GetValues<Endpoint>();

    /// <summary>The endpoints of members, without the scheduler.</summary>
    public static readonly Endpoint[] MemberEndpoints =
    [
        .. Endpoints.Where(endpoint => endpoint != Endpoint.Scheduler),
    ];

    /// <summary>The name of a value in snake case.</summary>
    public static string ToLabel<T>(T value)
        where T : struct, Enum => Names<T>.ByValue[value];

    /// <summary>disks_silent of DisksSilent.</summary>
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

/// <summary>The result of one request: the value when <see cref="Outcome"/> is Ok, else the reason.</summary>
/// <param name="Outcome">How the request ended.</param>
/// <param name="Value">The parsed answer; null unless Ok.</param>
/// <param name="Detail">A sentence for people about what went wrong ("connection refused", "HTTP 502"); "" when Ok.
/// Contains no secret.</param>
/// <param name="At">When the answer was complete, or the request was given up.</param>
/// <param name="Took">From sending to <paramref name="At"/>.</param>
public readonly record struct Answer<T>(Outcome Outcome, T? Value, string Detail, DateTimeOffset At, TimeSpan Took)
    where T : class
{
    /// <summary>Null if it was answered or refused, and where a used connection or a proxy tells nothing.</summary>
    public Unresponsiveness? Unresponsiveness { get; init; }

    /// <summary>Whether the exporter's own timers ran late during the request.</summary>
    public bool WasLate { get; init; }

    /// <summary><see cref="Detail"/> without the server's own words, which may hold the number of a request; null or ""
    /// if it has none.</summary>
    public string? Reason { get; init; }
}
