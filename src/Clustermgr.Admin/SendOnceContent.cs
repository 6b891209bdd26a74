using System.Net.Http.Headers;

namespace Clustermgr.Admin;

/// <summary>A request body that can be sent only once, even if the HTTP handler retries.</summary>
internal sealed class SendOnceContent(string json) : StringContent(json, new MediaTypeHeaderValue("application/json"))
{
    private int _taken;

    /// <summary>Prevents the body from being sent from now on.</summary>
    /// <returns>True if sending had not begun, so that no server can have acted on the request.</returns>
    public bool Withdraw() => Interlocked.Exchange(ref _taken, 1) == 0;

    protected override Task SerializeToStreamAsync(Stream stream, TransportContext? context) =>
        Withdraw()
            ? base.SerializeToStreamAsync(stream, context)
            : throw new InvalidOperationException("a write is sent once");
}
