namespace Clustermgr.Client;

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

    /// <summary>The path under which a failure is reported, without the parameters that vary; empty for none.</summary>
    public string Request { get; init; } = "";
}
