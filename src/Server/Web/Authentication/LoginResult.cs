namespace ClustermgrExporter.Web.Authentication;

internal enum LoginResult
{
    Accepted,
    Refused,

    /// <summary>Too many password checks are queued. The client may retry.</summary>
    Busy,
}
