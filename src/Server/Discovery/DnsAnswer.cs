using Clustermgr.Configuration;

namespace ClustermgrExporter.Discovery;

/// <param name="Members">The members, sorted by address. A failed lookup returns none.</param>
/// <param name="Failure">Why the lookup failed; empty on success. A failure never means "no members".</param>
internal sealed record DnsAnswer(ImmutableArray<MemberConfig> Members, string Failure = "")
{
    /// <summary>The fully qualified name that resolved. Later lookups use only this name, and try no other search
    /// domain.</summary>
    public string Name { get; init; } = "";

    public static DnsAnswer FromFailure(string reason) => new([], reason);
}
