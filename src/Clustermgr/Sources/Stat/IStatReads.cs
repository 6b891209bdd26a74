using Clustermgr.Client;
using Refit;

namespace Clustermgr.Sources.Stat;

public interface IStatReads
{
    [Get("/stat")]
    Task<HttpResponseMessage> GetStatAsync(
        [Property(ClustermgrTransport.OnConnecting)] Action<bool> onConnecting,
        CancellationToken ct
    );

    [Get("/stat")]
    [Headers("Connection: close")]
    Task<HttpResponseMessage> GetStatAndDisconnectAsync(CancellationToken ct);
}
