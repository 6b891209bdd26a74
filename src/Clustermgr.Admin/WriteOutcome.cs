namespace Clustermgr.Admin;

internal enum WriteOutcome
{
    /// <summary>The server returned 200. For a leadership transfer this means only that the transfer was
    /// requested.</summary>
    Accepted,

    /// <summary>The server refused the write; nothing has changed.</summary>
    Refused,

    /// <summary>The request was never sent; nothing has changed.</summary>
    NotSent,

    /// <summary>The request was sent, but it is unknown whether it took effect.</summary>
    Unknown,
}
