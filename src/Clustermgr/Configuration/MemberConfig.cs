namespace Clustermgr.Configuration;

/// <param name="Name">The value of the "member" label: the configured name, or else host:port.</param>
/// <param name="Url">scheme://host:port, plus a path prefix if the member is behind a reverse proxy.</param>
public sealed record MemberConfig(string Name, Uri Url)
{
    public string Address => MemberUrl.FormatAddress(Url);
}
