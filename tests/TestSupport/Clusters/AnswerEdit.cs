namespace ClustermgrExporter.Tests.Support;

/// <summary>A modification of the responses to matching requests.</summary>
/// <param name="Member">The host:port to match. Null matches every member.</param>
/// <param name="Path">A path prefix, or an exact path with its query.</param>
/// <param name="Status">If set, replaces the status code, and the body stays unchanged.</param>
internal sealed record AnswerEdit(string? Member, string Path, Action<JsonNode> Change, HttpStatusCode? Status = null)
{
    /// <summary>If set, simulates a TLS certificate with this expiry instead of modifying the response.</summary>
    public CertificateValidity? Certificate { get; init; }

    public Func<Task>? Pause { get; init; }
}
