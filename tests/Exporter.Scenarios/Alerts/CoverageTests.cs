namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>Checks that every alert is covered by simulated incidents, and has the annotations that on-call
/// needs.</summary>
public sealed partial class CoverageTests
{
    /// <summary>TestPage reports no fault, and Ticket only delivers the tickets.</summary>
    private static IEnumerable<string> Alerts =>
        PromtoolRules.Shipped.Alerts.Except(["TestPage", "Ticket"]).Concat(Matrix.TicketNames.Order());

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public void EveryAlertHasATriggeringIncidentAndANearMissIncident()
    {
        var nearMisses = Incidents.All.Select(incident => incident.JustBelow).OfType<string>().ToHashSet();
        var delayed = Alerts.Except(Enum.GetNames<PageKind>()).Union(PageTrigger.All.Select(trigger => trigger.Name));

        Assert.Equal(
            Alerts.Order(),
            Incidents.All.SelectMany(incident => incident.Alerts).Except(["TestPage"]).Order()
        );
        Assert.Equal(delayed.Order(), nearMisses.Order());
        Assert.Equal(Incidents.All.Count, Incidents.All.Select(incident => incident.Name).Distinct().Count());
    }

    [Trait(Tier.Name, Tier.Sweeps)]
    [Fact]
    public async Task WatchdogFiresAtEveryStepEvenWithoutExporters()
    {
        var input = IncidentRun.Play(Incidents.Named("the-exporters-are-gone"));
        var steps = Enumerable
            .Range(0, input.Scrapes)
            .Select(step => $"  - {{eval_time: {step * 15}s, alertname: ClustermgrWatchdog}}");

        var (_, output) = await PromtoolRules
            .Parse(AlertFiles.RulesWithWatchdog)
            .TestAsync(input, Ct, steps.Prepend("  alert_rule_test:"));

        Assert.Equal(input.Scrapes, Annotated().Count(output));
    }

    /// <summary>Without external labels, links point to an exporter, or to the repository's docs if no exporter is
    /// up.</summary>
    [Trait(Tier.Name, Tier.Sweeps)]
    [Theory]
    [InlineData("both-followers-killed", "QuorumDown", "http://prod-exporter-1:19998", "/?cluster=prod")]
    [InlineData("a-configuration-is-refused", "ConfigNotLoaded", "http://prod-exporter-1:19998", "/")]
    [InlineData("the-exporters-beside-all-members-are-gone", "ExporterAbsent", "docs", null)]
    public async Task AlertLinksPointToAnExporterWithoutExternalLabels(
        string name,
        string alert,
        string root,
        string? page
    )
    {
        var annotations = await RenderAsync(Incidents.Named(name), alert);

        Assert.Matches(
            $@"^{root}/runbooks\.md(\?cluster=prod)?#clustermgr{alert.ToLowerInvariant()}$",
            annotations["runbook_url"]
        );
        // The dashboard link is empty if no exporter monitors the cluster.
        Assert.Equal(page is null ? "" : root + page, annotations["dashboard_url"]);
    }

    /// <summary>An embedded exporter does not export its URL, and /sd sets the instance label to a cluster name. Links
    /// must then use the exporter_url target label.</summary>
    [Fact]
    public async Task AlertLinksUseTheExporterUrlFromServiceDiscovery()
    {
        var input = new InputSeries(TimeSpan.FromSeconds(15));
        input.Add(
            new Dictionary<string, string>
            {
                ["""clustermgr_exporter_build_info{job="j",instance="prod",exporter_url="http://host:1"}"""] = "1",
            }
        );

        var (_, output) = await PromtoolRules.Shipped.TestAsync(
            input,
            Ct,
            "  - {expr: 'clustermgr:url', eval_time: 0s}"
        );

        Assert.Contains("""instance="prod", job="j", url="http://host:1"}""", output, StringComparison.Ordinal);
    }

    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public async Task AlertLinksPointToTheExporterThatMonitorsTheCluster()
    {
        var input = new InputSeries(TimeSpan.FromSeconds(15));
        for (var i = 0; i <= 48; i++)
        {
            var at = new Dictionary<string, string>
            {
                ["""clustermgr_ticket{job="j",instance="2",cluster="b",ticket="MemberDown"}"""] = "1",
            };
            foreach (var (exporter, cluster) in (ReadOnlySpan<(int, string)>)[(1, "a"), (2, "b"), (3, "c")])
            {
                at[$$"""clustermgr_exporter_url_info{job="j",instance="{{exporter}}",url="http://e{{exporter}}"}"""] =
                    "1";
                at[$$"""clustermgr_up{job="j",instance="{{exporter}}",cluster="{{cluster}}",member="m"}"""] = "1";
            }
            input.Add(at);
        }

        var (_, output) = await PromtoolRules.Shipped.TestAsync(
            input,
            Ct,
            "  alert_rule_test:",
            "  - {eval_time: 11m, alertname: ClustermgrTicket}"
        );

        Assert.Contains("dashboard_url=\"http://e2/?cluster=b\"", output, StringComparison.Ordinal);
        Assert.Contains("runbook_url=\"http://e2/runbooks.md?cluster=b#", output, StringComparison.Ordinal);
    }

    /// <summary>Renders each page and each ticket as Prometheus sends it during an incident, and compares its texts
    /// with a golden file. A ticket is followed by what differs when the exporter sends it.</summary>
    [Trait(Tier.Name, Tier.Sweeps)]
    [Fact]
    public async Task EveryAlertRendersItsSummaryDescriptionAndLinks()
    {
        var rendered = new StringBuilder();
        foreach (var name in Alerts)
        {
            var incident = Incidents.FindShortest(incident => incident.Alerts.Contains(name));
            Assert.True(incident is not null, name);

            var annotations = await RenderAsync(
                incident,
                name,
                "  external_labels: {docs_url: 'https://docs.example.com', grafana_url: 'https://grafana.example.com'}"
            );

            Assert.Equal(
                ["dashboard_url", "description", "runbook_url", "summary"],
                annotations.Keys.Except(["command", "impact"]).Order(StringComparer.Ordinal)
            );
            Assert.Matches(
                $@"^https://docs\.example\.com/runbooks\.md(\?cluster=[\w+]+)?#clustermgr{name.ToLowerInvariant()}$",
                annotations["runbook_url"]
            );
            Assert.StartsWith(
                "https://grafana.example.com/d/clustermgr-",
                annotations["dashboard_url"],
                StringComparison.Ordinal
            );
            rendered.Append($"{name} ({incident.Name})\n  {annotations["summary"]}\n");
            rendered.Append($"  {Spaces().Replace(annotations["description"], " ").Trim()}\n");
            if (Matrix.TicketNames.Contains(name))
            {
                var sent = DirectAlerts.Play(
                    Incidents.FindShortest(one => one.Also is null && one.Alerts.Contains(name)) ?? incident
                )[name];
                rendered.Append(
                    $"  labels: {string.Join(' ', sent.Labels.Select(label => $"{label.Key}={label.Value}"))}\n"
                );
                foreach (var (key, text) in sent.Annotations.OrderBy(text => text.Key, StringComparer.Ordinal))
                {
                    rendered.Append(annotations.GetValueOrDefault(key) == text ? "" : $"  {key}: {text}\n");
                }
            }
        }
        Assert.DoesNotContain("error expanding template", rendered.ToString(), StringComparison.Ordinal);
        GoldenFile.AssertMatches("tests/Exporter.Scenarios/Golden/annotations.txt", rendered.ToString());
    }

    /// <summary>Returns the annotations of a page or a ticket at the moment when it begins to fire.</summary>
    private static async Task<Dictionary<string, string>> RenderAsync(
        AlertIncident incident,
        string name,
        params string[] settings
    )
    {
        var firing = Matrix.Timeline(incident).Firings.First(firing => firing.Name == name);
        var (_, output) = await PromtoolRules.Shipped.TestAsync(
            Matrix.Alone(incident),
            Ct,
            [
                .. settings,
                "  alert_rule_test:",
                $"  - {{eval_time: {firing.From.TotalSeconds}s, alertname: Clustermgr{firing.Alert}}}",
            ]
        );
        var alert = Annotated()
            .Matches(output)
            .FirstOrDefault(alert => alert.Groups["labels"].Value.Contains($"{name}\"", StringComparison.Ordinal));
        Assert.True(alert is not null, $"{name} in {incident.Name}: {output}");
        return Annotation()
            .Matches(alert.Groups["texts"].Value)
            .ToDictionary(match => match.Groups[1].Value, match => match.Groups[2].Value);
    }

    [Trait(Tier.Name, Tier.Sweeps)]
    [Fact]
    public async Task AnnotationIgnoresASidecarThatCouldNotReadTheSwitch()
    {
        var input = IncidentRun.Play(
            Incidents.Named("repair-is-off-and-an-exporter-cannot-read-it"),
            ExporterPlacement.Sidecars
        );

        var (_, output) = await PromtoolRules.Shipped.TestAsync(
            input,
            Ct,
            "  alert_rule_test:",
            "  - {eval_time: 25m, alertname: ClustermgrRepairBlocked}"
        );

        Assert.Contains("disk_repair is disabled, so they are not repaired.", output, StringComparison.Ordinal);
    }

    /// <summary>The cluster name needs escaping in the exporter's output, in the rules and in their
    /// templates.</summary>
    [Trait(Tier.Name, Tier.Sweeps)]
    [Fact]
    public async Task ClusterNameWithSpecialCharactersAppearsUnchangedInAnnotations()
    {
        var input = IncidentRun.Play(Incidents.Named("both-followers-killed"), name: "a\"b\\\n{{c}}");

        var (_, output) = await PromtoolRules.Shipped.TestAsync(
            input,
            Ct,
            "  alert_rule_test:",
            "  - {eval_time: 3m, alertname: ClustermgrQuorumDown}"
        );

        Assert.Contains(
            """summary="a\"b\\\n{{c}}: No client can write: quorum lost, 2 of 3 members are down""",
            output,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "10.0.0.2:9998 is not responding. 10.0.0.3:9998 is not responding.",
            output,
            StringComparison.Ordinal
        );
    }

    [GeneratedRegex("""Labels:\{(?<labels>.*)\}\n\s+Annotations:\{(?<texts>.*)\},?$""", RegexOptions.Multiline)]
    private static partial Regex Annotated();

    [GeneratedRegex("""(\w+)="((?:[^"\\]|\\.)*)"(?:, |$)""")]
    private static partial Regex Annotation();

    [GeneratedRegex(" {2,}")]
    private static partial Regex Spaces();
}
