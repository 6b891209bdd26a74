using Refit;

namespace Clustermgr.Admin;

/// <summary>The write endpoints of a clustermgr member. A follower forwards writes to the leader.</summary>
public interface IClustermgrWrites
{
    /// <param name="path">The URL path without its leading slash.</param>
    [Post("/{**path}")]
    Task<HttpResponseMessage> SendAsync(string path, [Body] HttpContent body, CancellationToken ct);
}
