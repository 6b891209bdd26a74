namespace ClustermgrExporter.Tests.Support;

/// <summary>Returns the bytes of <paramref name="head"/> and then blocks: until cancellation if
/// <paramref name="observesCancellation"/> is set, otherwise forever.</summary>
public sealed class StalledStream(byte[] head, bool observesCancellation) : MemoryStream(head)
{
    public TaskCompletionSource Stalled { get; } = new();

    /// <summary>The buffer that was passed to the blocked read.</summary>
    public Memory<byte> Buffer { get; private set; }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        var read = await base.ReadAsync(buffer, CancellationToken.None);
        if (read > 0)
        {
            return read;
        }
        Buffer = buffer;
        Stalled.TrySetResult();
        await Task.Delay(Timeout.InfiniteTimeSpan, observesCancellation ? cancellationToken : CancellationToken.None);
        return 0;
    }
}
