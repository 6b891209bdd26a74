using ClustermgrExporter.Alerting.PromQl;

namespace ClustermgrExporter.Commands.Rehearse;

/// <summary>The alerts of a simulated cluster, by the rules of a site, as an exporter sends them.</summary>
/// <param name="page">URL of the exporter's pages, for links; null for none.</param>
internal sealed class RehearsedRules(RehearsedSite site, Uri? page = null)
{
    /// <summary>Time between two calls of <see cref="Evaluate"/>.</summary>
    public static readonly TimeSpan Interval = RuleMonitor.Interval;

    private readonly SampleTimes _times = new();
    private readonly AlertSite _site = AlertSite.Create(site.Alerting, page);
    private ClusterRuleEvaluator? _evaluator;

    /// <param name="age">Steady time since the start.</param>
    /// <param name="now">The wall clock, with which rules compare timestamps.</param>
    /// <returns>What fires and is sent.</returns>
    public ImmutableArray<(Rule Rule, AlertMessage Message)> Evaluate(
        ClusterAnalysis analysis,
        TimeSpan age,
        DateTimeOffset now
    )
    {
        _evaluator ??= new(DirectRules.SelectClusterRules(site.Rules), _times, null) { Site = _site };
        var sample = _times.Add(age.TotalSeconds, _evaluator.Rules.MaxLookbackSeconds);
        _evaluator.Evaluate(analysis, sample, now);
        if (sample % 30 == 0)
        {
            _evaluator.Prune();
        }
        var at = _evaluator.CreateInstant(sample, now);
        var alerts = new List<(Rule Rule, AlertMessage Message)>();
        foreach (var alert in _evaluator.Active)
        {
            if (
                AlertDispatcher.CreateMessage(alert, _site, at, now, AlertDispatcher.Expiry, site.Alerting) is
                { } message
            )
            {
                alerts.Add((alert.Rule, MarkAsRehearsal(message)));
            }
        }
        return [.. alerts.DistinctBy(alert => alert.Message.Key)];
    }

    /// <summary>With the label by which receivers tell it from an incident.</summary>
    private static AlertMessage MarkAsRehearsal(AlertMessage message)
    {
        var labels = message.Labels.ToImmutableSortedDictionary(StringComparer.Ordinal).SetItem("rehearsal", "true");
        return new(
            [.. labels],
            message.Annotations,
            message.StartsAt,
            message.EndsAt,
            message.Resolved,
            message.GeneratorUrl
        );
    }
}
