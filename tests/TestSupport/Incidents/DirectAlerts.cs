namespace ClustermgrExporter.Tests.Support;

/// <summary>The alerts that an exporter sends to Alertmanager itself during an incident.</summary>
internal static class DirectAlerts
{
    private const string Url = "http://exporter:19998";

    /// <summary>Returns the first message of each alert, by its short name.</summary>
    public static Dictionary<string, AlertMessage> Play(AlertIncident incident)
    {
        var rules = BuiltInRules.SelectClusterRules(BuiltInRules.LoadShipped());
        var evaluator = new ClusterRuleEvaluator(rules, new(), null) { Site = SiteGlobals.Create(null, new(Url)) };
        var config = new AlertingConfig { Alertmanagers = [] };
        var sent = new Dictionary<string, AlertMessage>();
        IncidentRun.Play(incident, incident.Watching, watch: (time, analysis) =>
        {
            var sample = evaluator.Store.Times.Add(time.TotalSeconds, rules.MaxLookbackSeconds);
            var wall = analysis.Snapshot.WallClockAt;
            var at = evaluator.CreateInstant(sample, wall);

            evaluator.Store.Add(ExporterSeries.UrlInfo, evaluator.Store.Labels.Intern([new("url", Url)]), sample, 1);
            evaluator.Evaluate(analysis, sample, wall);
            foreach (var alert in evaluator.Active)
            {
                if (
                    AlertDispatcher.CreateMessage(alert, evaluator, at, wall, AlertDispatcher.Expiry, config) is
                    { } message
                )
                {
                    sent.TryAdd(alert.Rule.ShortName, message);
                }
            }
        });
        return sent;
    }
}
