namespace ClustermgrExporter.Tests.Support;

/// <summary>Evaluates the shipped alert rules on the result of a single poll.</summary>
internal static class Evaluation
{
    private static readonly AlertRules Rules = BuiltInRules.LoadShipped();

    public static ClusterStatus Evaluated(this ClusterAnalysis analysis) =>
        new(analysis) { Evaluated = OneOffCheck.Evaluate(Rules, analysis) };

    /// <summary>Evaluates the rules and publishes the alerts for each cluster, as a running exporter does.</summary>
    public static void Evaluate(this ClusterRegistry registry)
    {
        foreach (var publication in registry.Clusters.Select(poller => poller.Publication))
        {
            publication.Publish(publication.Analysis.Evaluated().Evaluated!, isPreview: true);
        }
    }

    public static ImmutableArray<Alert> FindAlerts(this ClusterAnalysis analysis) =>
        analysis.Evaluated().Evaluated!.Alerts;
}
