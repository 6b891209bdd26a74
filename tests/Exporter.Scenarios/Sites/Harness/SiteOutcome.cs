using System.Collections.Concurrent;

namespace ClustermgrExporter.Scenarios.Sites.Harness;

/// <summary>What an operator sees at one moment.</summary>
/// <param name="Status">The exit code of status.</param>
/// <param name="WithoutHost">The exit code of status --without-host.</param>
/// <param name="CanWrite">The exporters' values of clustermgr_cluster_can_write; "-" if the series is absent.</param>
internal sealed record SiteMoment(int Status, int WithoutHost, string CanWrite);

/// <summary>What happens when a fault is played at a site.</summary>
/// <param name="Alerts">Their times count from the beginning of the fault.</param>
/// <param name="End">The time of the last scrape, counted in the same way.</param>
/// <param name="Causes">The causes of the first exporter's incidents, in the order in which they appeared.</param>
internal sealed record SiteOutcome(
    AlertTimeline Alerts,
    TimeSpan End,
    List<string> Causes,
    SiteMoment During,
    SiteMoment After
)
{
    private const string CanWrite = "clustermgr_cluster_can_write";

    private static readonly ConcurrentDictionary<SitePair, Lazy<SiteOutcome>> Played = new();

    public static SiteOutcome Get(SitePair pair) => Played.GetOrAdd(pair, _ => new(() => Play(pair))).Value;

    /// <summary>Formats the outcome for its line in the golden file.</summary>
    public override string ToString()
    {
        var pages = Alerts.Pages.Select(page => $"!{page.Name}{FormatSubject(page)} {FormatPeriod(page)}");
        var tickets = Alerts
            .Firings.Except(Alerts.Pages)
            .CountBy(ticket => (ticket.Name, Period: FormatPeriod(ticket)))
            .Select(same => $"{same.Key.Name}{(same.Value > 1 ? $" x{same.Value}" : "")} {same.Key.Period}");
        return $"status {During.Status} {After.Status} | without-host {During.WithoutHost} {After.WithoutHost} | "
            + $"can_write {During.CanWrite} {After.CanWrite} | {Join(pages)} | {Join(tickets)} | {Join(Causes)}";

        static string FormatSubject(Firing page) =>
            page.GetLabel("subject") is { Length: > 0 } subject ? $"({subject})" : "";

        static string Join(IEnumerable<string> words) => string.Join(", ", words.DefaultIfEmpty("-"));
    }

    private string FormatPeriod(Firing alert) => $"{Format(alert.From)}..{(alert.To == End ? "" : Format(alert.To))}";

    private static string Format(TimeSpan time) =>
        $"{(time < TimeSpan.Zero ? "-" : "")}{AlertTimeline.Clock(time.Duration())}";

    private static SiteOutcome Play(SitePair pair)
    {
        var (plain, (site, fault)) = (SiteTable.Plain, pair);
        var incident = IncidentTable
            .Create([
                pair.Name,
                fault.Lasts,
                "",
                $"{plain.Events}; {site.Events}; {fault.Events}",
                $"{plain.Settings} {site.Settings}",
            ])
            .WithDefaultIntervals();
        incident = incident with { DecidesTickets = true, Script = incident.Script + ScrapeCanWrite };

        List<string> causes = [];
        var series = IncidentRun.Play(incident, incident.Watching, watch: (_, analysis) =>
            causes.AddRange(analysis.Incidents.Select(found => found.Cause.Name))
        );
        var timeline = series.Evaluate(Matrix.Rules);
        Assert.Equal("", timeline.Errors);
        var shift = incident.Start - SiteTable.FaultsBegin;
        return new(
            timeline with
            {
                Firings =
                [
                    .. timeline.Firings.Select(alert =>
                        alert with
                        {
                            From = alert.From + shift,
                            To = alert.To + shift,
                        }
                    ),
                ],
            },
            incident.Length - SiteTable.FaultsBegin,
            [.. causes.Distinct()],
            Observe(fault.Moment),
            Observe(incident.Length)
        );

        void ScrapeCanWrite(IncidentRun run) =>
            run.At($"{incident.Start.TotalSeconds}", () =>
                run.Exporters.ForEach(exporter => exporter.Metrics = [.. exporter.Metrics, CanWrite])
            );

        SiteMoment Observe(TimeSpan at) =>
            new(
                Run(at, "status"),
                Run(at, "status --without-host=10.1.2.1"),
                string.Join('/', series.GetValues(CanWrite, at - incident.Start).Distinct().Order().DefaultIfEmpty("-"))
            );

        int Run(TimeSpan at, string command)
        {
            var result = IncidentRun.RunCommand(incident, at, command);
            Assert.True(result.Output.StartsWith("prod: ", StringComparison.Ordinal), result.Error);
            TestContext.Current.TestOutputHelper?.WriteLine(
                $"{pair.Name}, {command} at {Format(at - SiteTable.FaultsBegin)}: {result.Output.Split('\n')[0]}"
            );
            return result.Exit;
        }
    }
}
