namespace Clustermgr.Client;

internal delegate Task<HttpResponseMessage> SendRequest(CancellationToken ct);
