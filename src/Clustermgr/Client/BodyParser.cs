namespace Clustermgr.Client;

/// <summary>Parses a body. Returns null, with a reason, when it is not the expected JSON. Never throws.</summary>
public delegate T? BodyParser<out T>(ReadOnlyMemory<byte> utf8, out string reason)
    where T : class;
