namespace ClustermgrExporter.Tests.Alerting.Rules;

/// <summary>Tests which alerts the exporter sends to Alertmanager itself, and which PromQL and template features its
/// rule evaluator supports.</summary>
public sealed class BuiltInRulesTests
{
    [Fact]
    public void ExporterSendsEveryAlertExceptThoseDocumentedAsNotSent()
    {
        var text = File.ReadAllText(Path.Combine(GoldenFile.GetRepositoryRoot(), "docs/alerting-reference.md"));
        var block = text[text.IndexOf("Only Prometheus can send these alerts:", StringComparison.Ordinal)..];
        block = block[..block.IndexOf("\n## ", StringComparison.Ordinal)];
        var named = Regex
            .Matches(block, @"^\| (Clustermgr\w+) \|", RegexOptions.Multiline)
            .Select(row => row.Groups[1].Value);
        Assert.Equal(
            BuiltInRules.LoadShipped().All.Where(rule => rule.NeedsPrometheus).Select(rule => rule.Name),
            named
        );

        var shipped = BuiltInRules.LoadShipped();
        var sent = BuiltInRules
            .SelectClusterRules(shipped)
            .All.Concat(BuiltInRules.SelectExporterRules(shipped).All)
            .Where(rule => rule.IsAlert)
            .Select(rule => rule.Name);
        Assert.Equal(
            AlertFiles.AlertNames.Except([Ticket.AlertName, "ClustermgrWatchdog"]).Order(StringComparer.Ordinal),
            sent.Concat(named).Order(StringComparer.Ordinal)
        );
        Assert.Equal(
            [
                "ClustermgrConfigNotLoaded",
                "ClustermgrExporterCertificateExpires",
                "ClustermgrExporterImpaired",
                "ClustermgrRulesOutdated",
                "clustermgr:url",
            ],
            BuiltInRules.SelectExporterRules(shipped).All.Select(rule => rule.Name).Order(StringComparer.Ordinal)
        );
    }
}
