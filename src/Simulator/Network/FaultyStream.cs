namespace ClustermgrSimulator.Network;

/// <summary>A response body that either ends halfway or arrives one byte at a time.</summary>
internal sealed class FaultyStream(SimulatedAnswer answer, TimeProvider clock)
    : MemoryStream(answer.Body[..(answer.Body.Length / (answer.Delivery == Delivery.Half ? 2 : 1))].ToArray())
{
    private static readonly TimeSpan TrickleInterval = TimeSpan.FromSeconds(1);

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        if (Position == Length && answer.Delivery == Delivery.Half)
        {
            throw new HttpIOException(HttpRequestError.ResponseEnded, "The body was cut in the middle.");
        }
        if (Position < Length && answer.Delivery == Delivery.Trickle)
        {
            await Task.Delay(TrickleInterval, clock, cancellationToken);
            buffer = buffer[..1];
        }
        return Read(buffer.Span);
    }

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();
}
