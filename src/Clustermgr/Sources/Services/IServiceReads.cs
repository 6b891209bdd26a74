using Refit;

namespace Clustermgr.Sources.Services;

public interface IServiceReads
{
    [Get("/service/list")]
    Task<HttpResponseMessage> ListAsync(CancellationToken ct);

    [Get("/service/get")]
    Task<HttpResponseMessage> GetAsync(string name, CancellationToken ct);
}
