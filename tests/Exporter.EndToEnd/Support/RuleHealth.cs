namespace ClustermgrExporter.EndToEnd.Support;

/// <summary>Asserts that Prometheus never failed to evaluate a rule. Some errors, such as a many-to-many join, appear
/// only at evaluation time.</summary>
internal static class RuleHealth
{
    public static async Task AssertAsync(AlertChain chain, CancellationToken ct)
    {
        var groups = (await chain.Prometheus.GetAsync("/api/v1/rules", ct))["data"]!["groups"]!.AsArray();
        var rules = groups.SelectMany(group => group!["rules"]!.AsArray()).ToList();
        var shipped = Regex.Count(ShippedAlerts.Rules, "(?m)^ +- (alert|record): ");
        Assert.True(rules.Count >= shipped, $"only {rules.Count} of {shipped} rules");
        Assert.All(rules, rule =>
            Assert.Equal(("ok", ""), (rule!["health"]!.GetValue<string>(), rule["lastError"]?.GetValue<string>() ?? ""))
        );

        // The rules API shows only the last evaluation. Prometheus' own counters cover all evaluations.
        var metrics = (await chain.Prometheus.TextAsync("/metrics", ct)).Split('\n');
        Assert.True(Sum(metrics, "prometheus_rule_evaluations_total{") > 5 * rules.Count);
        Assert.Equal(0, Sum(metrics, "prometheus_rule_evaluation_failures_total{"));
        Assert.DoesNotContain(chain.Prometheus.Complaints, line =>
            line.Contains("component=\"rule manager\"", StringComparison.Ordinal)
        );

        // When an annotation template fails, Prometheus puts the error into the annotation's text.
        var texts = chain
            .Receiver.All.SelectMany(notification => notification.Alerts)
            .SelectMany(alert => alert.Annotations.Values);
        Assert.DoesNotContain(texts, text =>
            text.Contains("error expanding template", StringComparison.OrdinalIgnoreCase)
            || text.Contains("<no value>", StringComparison.Ordinal)
        );
    }

    private static double Sum(IEnumerable<string> metrics, string prefix) =>
        metrics
            .Where(line => line.StartsWith(prefix, StringComparison.Ordinal))
            .Select(line => double.Parse(line[(line.LastIndexOf(' ') + 1)..], CultureInfo.InvariantCulture))
            .Sum();
}
