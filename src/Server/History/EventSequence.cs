namespace ClustermgrExporter.History;

internal sealed class EventSequence
{
    public ulong Last { get; private set; }

    /// <summary>Returns the next ID: Unix time in microseconds, but greater than the last ID. API clients can therefore
    /// resume from a saved ID after the exporter restarts.</summary>
    public ulong Next(DateTimeOffset at)
    {
        var micros = (at - DateTimeOffset.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond;
        return Last = Math.Max(Last + 1, (ulong)Math.Max(0, micros));
    }

    /// <summary>Continues after the ID of a stored event, even if the clock was set back.</summary>
    public void Skip(ulong id) => Last = Math.Max(Last, id);
}
