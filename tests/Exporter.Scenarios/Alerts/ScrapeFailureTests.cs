using System.Collections.Concurrent;

namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>Checks that the alert rules tolerate a single failed scrape.</summary>
[Trait(Tier.Name, Tier.Sweeps)]
public sealed class ScrapeFailureTests
{
    /// <summary>The two shortest incidents for each alert, preferring those with one cluster. Excludes incidents that
    /// last for days, which are too slow to simulate in short steps.</summary>
    public static TheoryData<string> Raising
    {
        get
        {
            var seen = new Dictionary<string, int>(StringComparer.Ordinal);
            var chosen = new TheoryData<string>();
            foreach (
                var incident in Incidents
                    .All.Where(incident => incident.Length < TimeSpan.FromDays(2) && incident.Name != KnownDefect)
                    .OrderBy(incident => (incident.Also is not null, incident.Length))
                    .Where(incident => incident.Alerts.Any(alert => seen.GetValueOrDefault(alert) < PerAlert))
            )
            {
                chosen.Add(incident.Name);
                foreach (var alert in incident.Alerts)
                {
                    seen[alert] = seen.GetValueOrDefault(alert) + 1;
                }
            }
            return chosen;
        }
    }

    private const int PerAlert = 2;

    /// <summary>The last votes of dead sidecars are recorded for 70 s. If the scrape of the only survivor fails in that
    /// time, they interrupt its page for one step.</summary>
    private const string KnownDefect = "two-hosts-are-gone-with-the-exporters-beside-them";

    private static readonly ConcurrentDictionary<string, Lazy<InputSeries>> FinerInputs = new();

    /// <summary>Fails one scrape just before or just after an alert starts. The alert may start a step late (so an
    /// alert that fires for only one step may be missed) or a step early, but must otherwise be unchanged.</summary>
    [Theory]
    [MemberData(nameof(Raising))]
    public void SingleFailedScrapeNeitherHidesNorResolvesAnAlert(string name)
    {
        var incident = Finer(Incidents.Named(name));
        var whole = Input(incident).Evaluate(Matrix.Rules);
        foreach (var after in (int[])[-1, 1])
        {
            var failed = Failed(incident, whole, after).Evaluate(Matrix.Rules);

            Firing? Seen(Firing firing) =>
                failed.Firings.FirstOrDefault(other =>
                    (other.Alert, other.Labels) == (firing.Alert, firing.Labels)
                    && Near(other.From, firing.From)
                    && Near(other.To, firing.To)
                );
            bool Near(TimeSpan time, TimeSpan than) => (time - than).Duration() <= whole.Step;
            var lasting = whole.Firings.Where(firing => firing.To > firing.From).ToList();
            Assert.True(lasting.TrueForAll(firing => Seen(firing) is not null), $"{whole}\nbecame\n{failed}");
            Assert.Empty(failed.Firings.Except(whole.Firings.Select(Seen).OfType<Firing>()));
        }
    }

    /// <summary>Limits the step to 30 s, because with longer steps one failed scrape would mean minutes without
    /// data.</summary>
    private static AlertIncident Finer(AlertIncident incident) =>
        IsCoarse(incident) ? incident with { StepSeconds = 30, PollSeconds = 30, Also = null } : incident;

    private static bool IsCoarse(AlertIncident incident) => incident.StepSeconds > 30;

    private static bool WasCoarse(AlertIncident incident) => IsCoarse(Incidents.Named(incident.Name));

    /// <summary>Returns the incident's series with a failed scrape at the given number of steps after each alert
    /// starts.</summary>
    private static InputSeries Failed(AlertIncident incident, AlertTimeline whole, int after) =>
        whole
            .Firings.Select(firing => firing.From + (after * whole.Step))
            .Distinct()
            .Where(at => at >= TimeSpan.Zero && at < incident.Length)
            // Two failures in a row would not be a single one.
            .Where(at => !whole.Firings.Any(other => other.From + ((after + 1) * whole.Step) == at))
            .Aggregate(Input(incident), (input, at) => input.WithoutScrape((int)(at / whole.Step)));

    private static InputSeries Input(AlertIncident incident) =>
        WasCoarse(incident)
            ? FinerInputs
                .GetOrAdd(incident.Name, _ =>
                    new(() => IncidentRun.Play(incident with { DecidesTickets = true }, incident.Watching))
                )
                .Value
            : Matrix.Alone(incident);
}
