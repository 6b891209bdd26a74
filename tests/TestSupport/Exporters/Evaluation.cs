namespace ClustermgrExporter.Tests.Support;

/// <summary>Evaluates the shipped alert rules on the result of a single poll.</summary>
internal static class Evaluation
{
    private static readonly AlertRules Rules = BuiltInRules.LoadShipped();

    extension(ClusterAnalysis analysis)
    {
        public ClusterStatus Evaluated() => new(analysis) { Evaluated = OneOffCheck.Evaluate(Rules, analysis) };

        public ImmutableArray<Alert> FindAlerts() => analysis.Evaluated().Evaluated!.Alerts;
    }

    extension(ClusterRegistry registry)
    {
        /// <summary>Evaluates the rules and publishes the alerts for each cluster, as a running exporter
        /// does.</summary>
        public void Evaluate()
        {
            foreach (var publication in registry.Clusters.Select(poller => poller.Publication))
            {
                publication.Publish(publication.Analysis.Evaluated().Evaluated!, isPreview: true);
            }
        }
    }
}
