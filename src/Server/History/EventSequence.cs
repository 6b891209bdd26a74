namespace ClustermgrExporter.History;

internal sealed class EventSequence
{
    private ulong _last;

    /// <summary>Held while an event gets its ID and is stored, so that readers never see IDs out of order.</summary>
    public Lock Gate { get; } = new();

    /// <summary>Returns the next ID: Unix time in microseconds, but greater than the last ID. API clients can therefore
    /// resume from a saved ID after the exporter restarts.</summary>
    public ulong Next(DateTimeOffset at)
    {
        var micros = (at - DateTimeOffset.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond;
        return _last = Math.Max(_last + 1, (ulong)Math.Max(0, micros));
    }

    /// <summary>Continues after the ID of a stored event, even if the clock was set back.</summary>
    public void Skip(ulong id) => _last = Math.Max(_last, id);
}
