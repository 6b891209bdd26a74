namespace ClustermgrExporter.Tests.Alerting.Sending;

/// <summary>Tests alert_relabel_configs, which must work as in Prometheus so that users can copy their rules.</summary>
public sealed class RelabelingTests : IDisposable
{
    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    /// <summary>Includes the examples from docs/alerting-reference.md. A rule that does not match leaves the labels
    /// unchanged.</summary>
    [Theory]
    [InlineData(
        "{ source_labels: [alertname, cluster], regex: 'ClustermgrDiskBroken;test-.*', target_label: severity, replacement: ticket }",
        "alertname=ClustermgrDiskBroken cluster=test-1 severity=ticket site=eu1"
    )]
    [InlineData("{ source_labels: [cluster], regex: prod-.*, target_label: severity, replacement: ticket }", Same)]
    [InlineData(
        "{ source_labels: [cluster], regex: '(test)-([0-9]+)', target_label: env, replacement: '$2${1}' }",
        "alertname=ClustermgrDiskBroken cluster=test-1 env=1test severity=page site=eu1"
    )]
    [InlineData("{ regex: si.e, action: labeldrop }", "alertname=ClustermgrDiskBroken cluster=test-1 severity=page")]
    [InlineData("{ regex: 'cluster|severity', action: LabelKeep }", "cluster=test-1 severity=page")]
    [InlineData("{ regex: (site), replacement: '${1}_name', action: labelmap }", Same + " site_name=eu1")]
    [InlineData(
        "{ source_labels: [site], target_label: site, action: uppercase }",
        "alertname=ClustermgrDiskBroken cluster=test-1 severity=page site=EU1"
    )]
    [InlineData(
        "{ source_labels: [site], target_label: site, replacement: '' }",
        "alertname=ClustermgrDiskBroken cluster=test-1 severity=page"
    )]
    [InlineData("{ source_labels: [cluster], regex: test-.*, action: keep }", Same)]
    [InlineData("{ source_labels: [cluster], regex: test-.*, action: drop }", null)]
    [InlineData("{ source_labels: [cluster], target_label: site, action: keepequal }", null)]
    public void AlertLabelsAreRelabeledAsInPrometheus(string rule, string? expected)
    {
        var config = Load(rule);
        Assert.Empty(config.Errors);

        var labels = AlertDispatcher.GetLabels(
            [new("alertname", "ClustermgrDiskBroken"), new("cluster", "test-1"), new("severity", "page")],
            config.Alerting!
        );

        Assert.Equal(
            expected,
            labels is null ? null : string.Join(' ', labels.Select(label => $"{label.Key}={label.Value}"))
        );
    }

    [Theory]
    [InlineData(
        "{ regex: a, action: hashmod }",
        "alert_relabel_configs[0].action is \"hashmod\"; write one of replace"
    )]
    [InlineData("{ regex: a }", "alert_relabel_configs[0] has no target_label, which replace needs")]
    [InlineData("{ regex: '(', action: drop }", "alert_relabel_configs[0].regex: ( is not a valid regular expression")]
    [InlineData(
        "{ regex: '\\d', action: drop }",
        "alert_relabel_configs[0].regex: the pattern \\d uses syntax that the exporter"
    )]
    public void InvalidRelabelConfigIsRejectedWithAReason(string rule, string expected) =>
        Assert.Contains(expected, Assert.Single(Load(rule).Errors), StringComparison.Ordinal);

    private const string Same = "alertname=ClustermgrDiskBroken cluster=test-1 severity=page site=eu1";

    private ConfigResult Load(string rule) =>
        ConfigLoader.Load(
            _folder.Write(
                "exporter.yaml",
                $"""
                clusters: [{"{"} name: a, members: ["http://127.0.0.1:1"] {"}"}]
                alerting:
                  alertmanagers: [{"{"} url: http://127.0.0.1:2, proxy_url: http://127.0.0.1:3 {"}"}]
                  external_labels: {"{"} site: eu1 {"}"}
                  heartbeat_url: http://127.0.0.1:4
                  heartbeat_proxy_url: http://127.0.0.1:5
                  alert_relabel_configs: [{rule}]

                """
            ),
            new Dictionary<string, string>()
        );
}
