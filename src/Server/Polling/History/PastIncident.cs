namespace ClustermgrExporter.Polling.History;

/// <summary>An incident that hurt clients, or would have soon, and is over.</summary>
/// <param name="Title">When it first was at its worst.</param>
internal sealed record PastIncident(string Title, DateTimeOffset From, DateTimeOffset To);

/// <summary>Remembers the last one for a day.</summary>
internal sealed class IncidentMemory
{
    private static readonly TimeSpan ShownFor = TimeSpan.FromDays(1);

    /// <summary>One that comes back so soon was not over.</summary>
    private static readonly TimeSpan ReturnsWithin = TimeSpan.FromMinutes(2);

    private PastIncident? _last;
    private Impact _worst;

    /// <param name="analysis">The newest; calls must not overlap.</param>
    public void Add(ClusterAnalysis analysis)
    {
        var now = analysis.Snapshot.At;
        if (analysis.Incidents is not [{ IsUrgent: true } incident, ..])
        {
            return;
        }
        var isSame = _last is { } last && now - last.To < ReturnsWithin;

        var isWorst = !isSame || (incident.Impact < _worst && !incident.IsRecovery);
        _worst = isWorst ? incident.Impact : _worst;
        _last = new(isWorst ? incident.Title : _last!.Title, isSame ? _last!.From : incident.Since, now);
    }

    /// <summary>In wall-clock time; null if there was none for a day.</summary>
    public PastIncident? Get(ClusterSnapshot snapshot) =>
        _last is { } last && snapshot.At - last.To < ShownFor
            ? last with
            {
                From = snapshot.ToWallClock(last.From),
                To = snapshot.ToWallClock(last.To),
            }
            : null;
}
