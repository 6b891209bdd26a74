using System.Runtime.InteropServices;

namespace ClustermgrExporter.RuleEngine.PromQl;

/// <summary>Maps sample indexes to monotonic times in seconds. Series stores share one instance.</summary>
internal sealed class SampleTimes
{
    private readonly List<double> _times = [];
    private int _first;

    /// <summary>The index of the newest sample; -1 if there is none.</summary>
    public int Last => _first + _times.Count - 1;

    /// <param name="seconds">A monotonic time later than all previous ones.</param>
    /// <param name="kept">How many seconds of older sample times must be retained.</param>
    public int Add(double seconds, double kept)
    {
        _times.Add(seconds);
        var old = _times.FindIndex(time => time >= seconds - kept) - 1;
        if (old > 256)
        {
            _times.RemoveRange(0, old);
            _first += old;
        }
        return Last;
    }

    /// <summary>Adds evenly spaced sample times for history that is restored after a restart.</summary>
    /// <param name="end">The monotonic time of the newest restored sample.</param>
    /// <returns>False if sample times already exist, in which case nothing is added.</returns>
    public bool AddHistory(double end, double interval, double seconds)
    {
        if (_times.Count > 0)
        {
            return false;
        }
        for (var i = (int)Math.Ceiling(seconds / interval); i >= 0; i--)
        {
            _times.Add(end - (i * interval));
        }
        return true;
    }

    public void RemoveLast() => _times.RemoveAt(_times.Count - 1);

    public double this[int sample] => _times[Math.Max(0, sample - _first)];

    /// <summary>Returns the index of the newest sample at or before a time, or the first index minus one.</summary>
    public int At(double seconds)
    {
        var found = CollectionsMarshal.AsSpan(_times).BinarySearch(seconds);
        return _first + (found >= 0 ? found : ~found - 1);
    }
}
