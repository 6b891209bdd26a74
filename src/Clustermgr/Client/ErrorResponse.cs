namespace Clustermgr.Client;

public static class ErrorResponse
{
    public const string NoClustermgr = "this is not a clustermgr; check host and port";

    private const int NoLeader = 907;
    private const int ReadIndex = 908;

    /// <summary>Recognizes the raft errors 907 (no leader) and 908 (read index). Depending on its version, clustermgr
    /// sends the code as the HTTP status or in the body.</summary>
    public static (Outcome Outcome, string Detail)? FromRaft(int status, ErrorBody error) =>
        FromStatusCode(status) ?? (error.Status is { } inner ? FromStatusCode(inner) : null);

    public static (Outcome Outcome, string Detail) FromStatus(int status, ErrorBody error) =>
        FromRaft(status, error) ?? (Outcome.HttpError, $"HTTP {status}{DescribeError(error)}");

    /// <summary>Explains HTTP 403, which CubeFS sends with an empty body when the token is missing or wrong.</summary>
    public static string DescribeTokenRefusal(ClientOptions options) =>
        options.IsScheduler
            ? $"HTTP 403: the scheduler {(options.Secret is null ? "asks for a" : "refuses the")} token; check "
                + "scheduler_auth"
        : options.Secret is null ? "HTTP 403: the member requires a token; configure the secret of its auth section"
        : "HTTP 403: the member rejects the token; the secret does not match its auth section";

    /// <summary>Explains an HTML response: the server is not clustermgr, or is a proxy whose backend is down.</summary>
    public static string DescribeMarkupPage(int status) =>
        status is 502 or 503 or 504
            ? $"HTTP {status}, an HTML page: a proxy responded instead of the member; check its backend, or "
                + $"give the member's own URL"
            : $"HTTP {status}, an HTML page: {NoClustermgr}";

    private static (Outcome, string)? FromStatusCode(int status) =>
        status switch
        {
            NoLeader => (Outcome.NoLeader, "907: the member knows no leader"),
            ReadIndex => (Outcome.ReadIndex, "908: a linearizable read reached no quorum"),
            _ => null,
        };

    private static string DescribeError(ErrorBody error) =>
        error switch
        {
            { Status: { } inner } => $": Status {inner} {error.Text}",
            { Text: "", IsJson: true } => ", without an error text",
            { Text: "" } => ", with an empty body",
            _ => $": {error.Text}",
        };
}
