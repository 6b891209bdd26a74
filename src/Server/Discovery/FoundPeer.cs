using Clustermgr.Configuration;

namespace ClustermgrExporter.Discovery;

internal sealed record FoundPeer(ulong Node, string Name, string Url)
{
    public MemberConfig ToMember() => new(Name, new(Url));
}
