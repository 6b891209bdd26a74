using System.Collections.Concurrent;

namespace ClustermgrExporter.Tests.Support;

/// <summary>Simulates each incident once and caches the results.</summary>
internal static class Matrix
{
    public const string Other = "other";

    private static readonly ConcurrentDictionary<string, Lazy<InputSeries>> Inputs = new();
    private static readonly ConcurrentDictionary<string, Lazy<InputSeries>> HealthyInputs = new();
    private static readonly ConcurrentDictionary<string, Lazy<AlertTimeline>> Timelines = new();
    private static readonly ConcurrentDictionary<string, ApiAnswers> Answers = new();
    private static readonly ConcurrentDictionary<string, IncidentTranscript> Transcripts = new();

    /// <summary>The rules for Prometheus, parsed for the exporter's own evaluator. PromtoolTests compares that
    /// evaluator with Prometheus.</summary>
    public static AlertRules Rules { get; } = AlertRules.Parse(AlertFiles.Text(AlertFiles.Rules), AlertFiles.Rules);

    /// <summary>The rules by which the exporter decides the tickets about a cluster.</summary>
    public static AlertRules Tickets { get; } =
        new([
            .. AlertRules
                .Parse(PromtoolRules.Tickets.Text, AlertFiles.Tickets)
                .All.Where(rule => rule.Kind?.Ticket is null),
            .. TicketRules.Shipped.All.Where(rule => rule.Kind?.Ticket is not null),
        ]);

    public static IEnumerable<string> PageNames =>
        Rules.All.Where(rule => rule.Severity == BuiltInRules.PageSeverity).Select(rule => rule.ShortName);

    public static IEnumerable<string> TicketNames =>
        Tickets.All.Where(rule => rule.IsAlert).Select(rule => rule.ShortName);

    /// <summary>Returns the alerts that Prometheus raises for the incident.</summary>
    public static AlertTimeline Timeline(AlertIncident incident) =>
        Timelines.GetOrAdd(incident.Name, _ => new(() => Alone(incident).Evaluate(Rules))).Value;

    /// <summary>Returns the scraped series of the incident, beside those of a healthy cluster ten times as large.
    /// </summary>
    public static InputSeries Input(AlertIncident incident) => Alone(incident).Beside(Well(incident));

    /// <summary>Returns the scraped series of the incident, without the healthy cluster.</summary>
    public static InputSeries Alone(AlertIncident incident) =>
        Inputs
            .GetOrAdd(incident.Name, _ => new(() =>
                {
                    var series = IncidentRun.Play(
                        incident with
                        {
                            DecidesTickets = true,
                        },
                        incident.Watching,
                        watch: incident.Cause is { Length: > 0 } ? (Transcripts[incident.Name] = new()).Add : null,
                        whenWorse: registry => Answers[incident.Name] = ApiAnswers.Take(registry)
                    );
                    return incident.Also is { } also ? series.Beside(PlaySecond(also)) : series;
                }))
            .Value;

    /// <summary>Returns the series of other exporters than the incident's own.</summary>
    public static InputSeries Alone(AlertIncident incident, ExporterPlacement watching) =>
        Inputs
            .GetOrAdd($"{incident.Name} {watching}", _ =>
                new(() => IncidentRun.Play(incident.WithVariantTickets(), watching))
            )
            .Value;

    /// <summary>Returns the API responses from the moment when the most conditions were active.</summary>
    public static ApiAnswers Api(AlertIncident incident)
    {
        Alone(incident);
        return Answers[incident.Name];
    }

    /// <param name="incident">The example of a cause.</param>
    public static IncidentTranscript Transcript(AlertIncident incident)
    {
        Alone(incident);
        return Transcripts[incident.Name];
    }

    /// <summary>Returns the series of a healthy cluster with the incident's poll and scrape intervals, and at least its
    /// length.</summary>
    public static InputSeries Well(AlertIncident like)
    {
        var longest =
            like.LabelsClash is not null || !Sweep.IsOn
                ? like
                : Incidents
                    .All.Where(other => (other.StepSeconds, other.PollSeconds) == (like.StepSeconds, like.PollSeconds))
                    .Where(other => other.LabelsClash is null)
                    .MaxBy(other => other.Length)!;
        return HealthyInputs.GetOrAdd(longest.Name, _ => new(() => PlayHealthy(longest))).Value;
    }

    private static InputSeries PlaySecond(AlertIncident second) =>
        IncidentRun
            .Play(second with { DecidesTickets = true }, second.Watching, "second")
            .Renamed(series => second.IsNamesake ? series.Replace("cluster=\"second\"", "cluster=\"prod\"") : series);

    private static InputSeries PlayHealthy(AlertIncident like) =>
        IncidentRun.Play(
            new AlertIncident("well", like.Lasts, [], _ => { })
            {
                StepSeconds = like.StepSeconds,
                PollSeconds = like.PollSeconds,
                LabelsClash = like.LabelsClash,
                SwitchesAreStatic = true,
                StorageIsStatic = true,
                HostsAreStatic = true,
                DisksAreStatic = true,
            },
            ExporterPlacement.Central,
            Other,
            options =>
                options with
                {
                    BlobnodesPerIdc = 25,
                    DisksPerBlobnode = 6,
                    Seed = 9,
                    // Refresh rarely: this cluster's statistics never change, and counting 450 disks is slow.
                    RefreshInterval = TimeSpan.FromHours(1),
                }
        );
}
