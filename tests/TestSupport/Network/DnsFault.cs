namespace ClustermgrExporter.Tests.Support;

public enum DnsFault
{
    None,

    /// <summary>The server receives queries but does not respond.</summary>
    Silent,

    /// <summary>The server responds with SERVFAIL.</summary>
    ServerFailure,

    /// <summary>The server sends a malformed message that consists of name compression pointers.</summary>
    Garbage,

    /// <summary>The server sends an incomplete header.</summary>
    HalfMessage,

    /// <summary>The server truncates UDP responses, so that the client must use TCP.</summary>
    Truncation,
}
