using Clustermgr.Configuration;

namespace ClustermgrExporter.Discovery;

/// <param name="HasSidecar">Whether a sidecar has ever answered on the member's host.</param>
internal sealed record FoundPeer(ulong Node, string Name, string Url, bool HasSidecar = false)
{
    public MemberConfig ToMember() => new(Name, new(Url));
}
