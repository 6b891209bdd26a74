using Refit;

namespace Clustermgr.Sources.Switches;

public interface IConfigReads
{
    [Get("/config/get")]
    Task<HttpResponseMessage> GetAsync(string key, CancellationToken ct);
}
