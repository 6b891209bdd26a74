using System.Collections.Concurrent;

namespace ClustermgrExporter.Tests.Alerts;

/// <summary>Plays every incident once with the shipped rules, beside a second, healthy cluster that is ten times as
/// large: it must stay silent, and must neither hide nor help anything.</summary>
internal static class Matrix
{
    public const string Other = "other";

    private static readonly ConcurrentDictionary<string, Lazy<InputSeries>> Inputs = new();
    private static readonly ConcurrentDictionary<string, Lazy<InputSeries>> HealthyInputs = new();
    private static readonly ConcurrentDictionary<string, Lazy<AlertTimeline>> Timelines = new();
    private static readonly ConcurrentDictionary<string, Web.ApiAnswers> Answers = new();

    /// <summary>For the program's own evaluator, which PromtoolTests compares with Prometheus.</summary>
    public static AlertRules Rules { get; } =
        AlertRules.Parse(
            File.ReadAllText(Path.Combine(GoldenFile.GetRepositoryRoot(), Alerts.Rules.File)),
            Alerts.Rules.File
        );

    /// <summary>The scraped series of the incident and of the healthy cluster beside it.</summary>
    public static InputSeries Input(AlertIncident incident) => Alone(incident).Beside(Well(incident));

    /// <summary>The scraped series of the incident alone.</summary>
    public static InputSeries Alone(AlertIncident incident) =>
        Inputs
            .GetOrAdd(
                incident.Name,
                _ =>
                    new(() =>
                    {
                        var one = IncidentRun.Play(
                            incident,
                            incident.Watching,
                            whenWorse: registry => Answers[incident.Name] = Web.ApiAnswers.Take(registry)
                        );
                        return incident.Also is { } also
                            ? one.Beside(IncidentRun.Play(also, also.Watching, "second"))
                            : one;
                    })
            )
            .Value;

    /// <summary>What the API answered when most was wrong.</summary>
    public static Web.ApiAnswers Api(AlertIncident incident)
    {
        Alone(incident);
        return Answers[incident.Name];
    }

    /// <summary>Which alerts fire when.</summary>
    public static AlertTimeline Timeline(AlertIncident incident) =>
        Timelines.GetOrAdd(incident.Name, _ => new(() => Input(incident).Evaluate(Rules))).Value;

    /// <summary>A healthy cluster that is polled and scraped in the same way, for the same time or longer.</summary>
    public static InputSeries Well(AlertIncident like)
    {
        var longest = like.LabelsClash is not null
            ? like
            : Incidents
                .All.Where(other => (other.StepSeconds, other.PollSeconds) == (like.StepSeconds, like.PollSeconds))
                .Where(other => other.LabelsClash is null)
                .MaxBy(other => other.Length)!;
        return HealthyInputs.GetOrAdd(longest.Name, _ => new(() => PlayHealthy(longest))).Value;
    }

    private static InputSeries PlayHealthy(AlertIncident like) =>
        IncidentRun.Play(
            new AlertIncident("well", like.Lasts, [], _ => { })
            {
                StepSeconds = like.StepSeconds,
                PollSeconds = like.PollSeconds,
                LabelsClash = like.LabelsClash,
                SwitchesRest = true,
                StorageRests = true,
            },
            ExporterPlacement.Central,
            Other,
            options =>
                options with
                {
                    BlobnodesPerIdc = 25,
                    DisksPerBlobnode = 6,
                    Seed = 9,
                    // Its figures stay, and 450 disks take a while to count.
                    RefreshInterval = TimeSpan.FromHours(1),
                }
        );
}
