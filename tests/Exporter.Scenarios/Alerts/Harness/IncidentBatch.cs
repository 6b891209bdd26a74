namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>Evaluates several incidents in one promtool run, each as a separate cluster. An additional cluster takes
/// only a fifth as long as the first.</summary>
internal sealed class IncidentBatch
{
    private const string Name = "prod";

    private readonly ImmutableArray<(AlertIncident Incident, InputSeries Input)> _incidents;

    /// <param name="incidents">The incidents, longest first, each simulated with the cluster name "prod".</param>
    private IncidentBatch(IEnumerable<(AlertIncident, InputSeries)> incidents) => _incidents = [.. incidents];

    /// <summary>Groups incidents with the same step and similar length into batches. An incident that affects all
    /// clusters or all exporters gets its own batch.</summary>
    public static IEnumerable<AlertIncident[]> Split(IEnumerable<AlertIncident> incidents, int size)
    {
        var all = incidents.ToList();
        return all.Where(StandsAlone)
            .Select(incident => new[] { incident })
            .Concat(
                all.Where(incident => !StandsAlone(incident))
                    .GroupBy(incident => incident.StepSeconds)
                    .SelectMany(group => group.OrderByDescending(incident => incident.Length).Chunk(size))
            );
    }

    public static IncidentBatch Create(IEnumerable<AlertIncident> incidents, Func<AlertIncident, InputSeries> play) =>
        new(incidents.OrderByDescending(incident => incident.Length).Select(incident => (incident, play(incident))));

    /// <summary>Evaluates the rules with promtool, and returns each incident's timeline by incident name.</summary>
    /// <exception cref="InvalidOperationException">An alert fires that belongs to no incident.</exception>
    public async Task<IReadOnlyDictionary<string, AlertTimeline>> PlayAsync(PromtoolRules rules, CancellationToken ct)
    {
        var alone = _incidents.Length == 1;
        var input = _incidents
            .Select((entry, i) => alone ? entry.Input : entry.Input.Renamed(series => Number(series, i)))
            .Aggregate((all, series) => all.Beside(series));
        var timeline = await rules.PlayAsync(input, ct);
        if (alone)
        {
            return new Dictionary<string, AlertTimeline> { [_incidents[0].Incident.Name] = timeline };
        }
        var strange = timeline.Firings.Where(firing => Owner(firing.Labels) is null).ToList();
        if (strange.Count > 0)
        {
            throw new InvalidOperationException($"fires for no cluster of the batch: {string.Join('\n', strange)}");
        }
        return _incidents
            .Select((entry, i) => (entry.Incident, Timeline: Part(timeline, i)))
            .ToDictionary(entry => entry.Incident.Name, entry => entry.Timeline, StringComparer.Ordinal);
    }

    public static bool StandsAlone(AlertIncident incident) =>
        incident.Also is not null
        || incident.LabelsClash is not null
        || incident.Tickets.Except(Matrix.TicketNames).Any()
        || incident.JustBelow
            is "RulesOutdated"
                or "ExporterOutdated"
                or "ExporterCertificateExpires"
                or "ExporterImpaired"
        || incident.Pages.Contains("ExporterAbsent")
        || incident.Name.Contains("shard", StringComparison.Ordinal)
        || incident.Name.StartsWith("the-exporters-are-gone", StringComparison.Ordinal);

    /// <summary>Extracts the alerts of incident i from the batch's timeline, cut off at the end of that
    /// incident.</summary>
    private AlertTimeline Part(AlertTimeline whole, int i)
    {
        var end = (_incidents[i].Input.Scrapes - 1) * whole.Step;
        return whole with
        {
            Firings =
            [
                .. whole
                    .Firings.Where(firing => Owner(firing.Labels) == i && firing.From <= end)
                    .Select(firing =>
                        firing with
                        {
                            Labels = Unnumber(firing.Labels, i),
                            To = firing.To < end ? firing.To : end,
                        }
                    ),
            ],
        };
    }

    private int? Owner(string labels) =>
        Enumerable
            .Range(0, _incidents.Length)
            .Where(i => Unnumber(labels, i) != labels)
            .Select(i => (int?)i)
            .FirstOrDefault();

    private static string Number(string text, int i) =>
        text.Replace($"\"{Name}\"", $"\"{Name}{i}x\"", StringComparison.Ordinal)
            .Replace($"\"{Name}-exporter-", $"\"{Name}{i}x-exporter-", StringComparison.Ordinal);

    private static string Unnumber(string text, int i) =>
        text.Replace($"\"{Name}{i}x\"", $"\"{Name}\"", StringComparison.Ordinal)
            .Replace($"\"{Name}{i}x-exporter-", $"\"{Name}-exporter-", StringComparison.Ordinal);
}
