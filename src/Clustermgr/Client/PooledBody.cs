using System.Buffers;

namespace Clustermgr.Client;

/// <summary>A response body in a pooled buffer. The buffer grows as data arrives, ignoring Content-Length.</summary>
public sealed class PooledBody : IDisposable
{
    private const int FirstBytes = 16 << 10;

    /// <summary>The pool keeps its buffers once for each thread, so larger ones stay out of it.</summary>
    private const int MaxPooledBytes = 1 << 20;

    private byte[] _buffer = [];

    /// <summary>The number of bytes read. Remains valid after Dispose.</summary>
    public int Length { get; private set; }

    public ReadOnlyMemory<byte> Memory => _buffer.AsMemory(0, Length);

    /// <summary>Reads the stream to its end. Returns false if it has more than <paramref name="limit"/>
    /// bytes.</summary>
    public async Task<bool> FillAsync(Stream stream, int limit, CancellationToken ct)
    {
        while (true)
        {
            if (Length == _buffer.Length)
            {
                Grow(limit);
            }
            // One byte beyond the limit distinguishes a body that just fits from one that does not.
            var room = (int)Math.Min(_buffer.Length - Length, (long)limit + 1 - Length);
            var read = await stream.ReadAsync(_buffer.AsMemory(Length, room), ct);
            if (read == 0)
            {
                return true;
            }
            Length += read;
            if (Length > limit)
            {
                return false;
            }
        }
    }

    public void Dispose() => Replace([]);

    private void Grow(int limit)
    {
        var size = Math.Max(FirstBytes, 2 * _buffer.Length);
        var larger = size <= MaxPooledBytes ? ArrayPool<byte>.Shared.Rent(size) : new byte[Math.Min(size, limit + 1L)];
        _buffer.AsSpan(0, Length).CopyTo(larger);
        Replace(larger);
    }

    private void Replace(byte[] buffer)
    {
        if (_buffer.Length <= MaxPooledBytes)
        {
            ArrayPool<byte>.Shared.Return(_buffer);
        }
        _buffer = buffer;
    }
}
