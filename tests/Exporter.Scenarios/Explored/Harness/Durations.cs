namespace ClustermgrExporter.Scenarios.Explored;

/// <summary>Tracks how long named conditions have been continuously true.</summary>
internal sealed class Durations
{
    private readonly Dictionary<string, (double From, double Last)> _since = [];

    /// <returns>The seconds for which the condition has been true. A gap of 6 s between calls resets the
    /// time.</returns>
    public double For(double now, string what, bool holds)
    {
        if (!holds)
        {
            _since.Remove(what);
            return 0;
        }
        var from = _since.TryGetValue(what, out var before) && now - before.Last < 6 ? before.From : now;
        _since[what] = (from, now);
        return now - from;
    }
}
