namespace ClustermgrExporter.Tests.Support;

/// <summary>Makes a hung canary deletion fail immediately during shutdown. The test clock stands still while a test
/// waits for the canary to stop, so the deletion would never time out.</summary>
internal sealed class CanaryCleanup
{
    private bool _isWaiting;

    public HttpMessageHandler Wrap(HttpMessageHandler inner) => new Transport(this, inner);

    /// <summary>Runs an operation that stops canaries, and blocks until it completes.</summary>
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
