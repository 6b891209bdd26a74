using Clustermgr.Formatting;

namespace Clustermgr.Client;

/// <param name="ErrorMapper">Converts an error's status and text to a value; null keeps it an error.</param>
/// <param name="IsUniversal">True if every clustermgr has the endpoint, so that a 404 means a wrong server.</param>
public sealed record ResponseFormat<T>(
    Func<ReadOnlyMemory<byte>, Parsed<T>> Parse,
    Func<int, string, T?>? ErrorMapper = null,
    bool IsUniversal = false
)
    where T : class
{
    /// <param name="error">The reason to report whenever <paramref name="read"/> returns null.</param>
    public ResponseFormat(string error, Func<ReadOnlyMemory<byte>, T?> read)
        : this(body => read(body) is { } value ? value : new Invalid(error)) { }

    /// <summary>The value of a 200 response with an empty body; null when that is invalid.</summary>
    public T? WhenEmpty { get; init; }

    /// <summary>The value to return if an older server lacks the endpoint (404); null to return an error.</summary>
    public T? WhenUnknown { get; init; }

    /// <summary>The value to return if a gateway or the server rejects the path; null to return an error.</summary>
    public T? WhenRefused { get; init; }

    /// <summary>The heap must be this many times larger than the body. The default is for JSON that is parsed whole:
    /// the pool keeps the parser's tables, once for each thread.</summary>
    public int HeapBytesPerByte { get; init; } = 48;
}
