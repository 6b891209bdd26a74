namespace ClustermgrExporter.Tests;

/// <summary>The test's clock stands still while the test waits for a canary to stop, so its last deletion would never
/// time out if it hung. Here it fails at once.</summary>
internal sealed class CanaryCleanup
{
    private bool _isWaiting;

    /// <summary>The transport for a canary.</summary>
    public HttpMessageHandler Wrap(HttpMessageHandler inner) => new Transport(this, inner);

    /// <summary>Blocks until something that stops canaries is done.</summary>
    /// <returns>The completed task.</returns>
    public T Wait<T>(Func<T> stop)
        where T : Task
    {
        _isWaiting = true;
        var stopping = stop();
        stopping.GetAwaiter().GetResult();
        _isWaiting = false;
        return stopping;
    }

    private sealed class Transport(CanaryCleanup cleanup, HttpMessageHandler inner) : DelegatingHandler(inner)
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        ) =>
            base.SendAsync(request, cancellationToken) is var answer
            && (answer.IsCompleted || !cleanup._isWaiting || request.RequestUri!.AbsolutePath != "/delete")
                ? answer
                : throw new HttpRequestException("no answer");
    }
}
