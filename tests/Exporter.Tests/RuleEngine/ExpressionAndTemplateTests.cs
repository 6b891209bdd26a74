using ClustermgrExporter.RuleEngine.PromQl;
using ClustermgrExporter.RuleEngine.Templates;

namespace ClustermgrExporter.Tests.RuleEngine;

public sealed class ExpressionAndTemplateTests
{
    [Theory]
    [InlineData("histogram_quantile(0.9, up)", "the function histogram_quantile is not supported by the exporter")]
    [InlineData("up * on (a) group_left (b) down", "group_left with labels is not supported by the exporter")]
    [InlineData("sum(up", ") is expected before the end")]
    [InlineData("up ==", "the end is unexpected here")]
    [InlineData("rate(up[5])", "a duration is expected")]
    [InlineData("up{a=\"b}", "unterminated quoted string")]
    [InlineData("label_replace(up, \"a\", \"$1\", \"b\", \"\\\\d\")", "the pattern \\d uses syntax that the exporter")]
    [InlineData("up[5m]", "[ is unexpected here")]
    [InlineData("up @ 5", "@ is not valid in an expression")]
    [InlineData("up == 0 and 1", "and needs series on both sides, not a number")]
    [InlineData("1 < 2", "< between scalars needs the bool modifier")]
    public void PromQlParserRejectsUnsupportedOrInvalidSyntaxWithAReason(string expression, string expected)
    {
        var error = Assert.Throws<FormatException>(() => PromQlParser.Parse(expression));
        Assert.StartsWith(expected, error.Message, StringComparison.Ordinal);
    }

    /// <summary>After the process was paused for hours, "offset 1h" must not return the samples from before the
    /// pause.</summary>
    [Fact]
    public void OffsetThatFallsIntoAGapReturnsNoSamples()
    {
        var times = new SampleTimes();
        var store = new SeriesStore(times);
        store.Add("up", store.Labels.Empty, times.Add(0, 1e6), 1);
        store.Add("up", store.Labels.Empty, times.Add(5 * 3600, 1e6), 1);
        var at = new Instant(store, times.Last, 0);
        Assert.Single(PromQlParser.Parse("up").EvaluateVector(at));
        Assert.Empty(PromQlParser.Parse("up offset 1h").EvaluateVector(at));
        Assert.Single(PromQlParser.Parse("up offset 298m").EvaluateVector(at));
        Assert.Single(PromQlParser.Parse("last_over_time(up[6h] offset 1h)").EvaluateVector(at));
    }

    [Fact]
    public void EqualGroupingClausesShareOneProjectedLabelSet()
    {
        Assert.Equal(new Grouping(["a", "b"], keeps: true), new Grouping(["b", "a"], keeps: true));
        Assert.NotEqual(new Grouping(["a"], keeps: true), new Grouping(["a"], keeps: false));
        var table = new LabelTable();
        var labels = table.Intern([KeyValuePair.Create("a", "1"), KeyValuePair.Create("b", "2")]);
        Assert.Same(labels.Project(new Grouping(["a"], keeps: true)), labels.Project(new Grouping(["a"], keeps: true)));
        table.RetainOnly([]);
        Assert.NotSame(labels, table.Intern([KeyValuePair.Create("a", "1"), KeyValuePair.Create("b", "2")]));
    }

    [Theory]
    [InlineData("{{ if eq $value 1.0 }}a", "{{ if eq $value 1.0 }} is not ended")]
    [InlineData("{{ end }}", "{{ end }} has no matching if, with or range")]
    [InlineData("{{ $value ", "{{ is not closed")]
    [InlineData("{{ $value | }}", "{{ $value | }} has an empty command")]
    public void TemplateParserRejectsInvalidSyntax(string text, string expected) =>
        Assert.Equal(expected, Assert.Throws<FormatException>(() => AlertTemplate.Parse(text)).Message);

    /// <summary>The expected values are promtool's output for the same templates.</summary>
    [Theory]
    [InlineData("{{ $value }}", 3, "3")]
    [InlineData("{{ (query `up` | first).Labels.m }}", 3, "2")]
    [InlineData("{{ stripPort `[::1]:80` }} {{ stripPort `a:80` }} {{ match `^a` $labels.cluster }}", 3, "::1 a true")]
    [InlineData("{{ .Labels.cluster }}: {{ .Value }}{{ .ExternalLabels.none }}", 3, "a b: 3")]
    [InlineData("{{ with 1 }}{{ $.Labels.cluster }} {{ $.Value }}{{ end }}", 3, "a b 3")]
    [InlineData("{{ index $labels `cluster` }}, {{ index .Labels \"cluster\" }}", 3, "a b, a b")]
    [InlineData("{{/* why */}}{{ $name := .Labels.cluster }}{{ $name }}", 3, "a b")]
    [InlineData("{{ $x := 1 }}{{ if .Value }}{{ $x = 2 }}{{ $x := 3 }}{{ end }}{{ $x }}", 3, "2")]
    [InlineData("{{ range $name, $text := $externalLabels }}{{ $name }}={{ $text }}{{ end }}", 3, "docs_url=https://d")]
    [InlineData("{{ $externalLabels }}", 3, "map[docs_url:https://d]")]
    [InlineData("{{ $value }}", 0.05, "0.05")]
    [InlineData("{{ $value }}", 1234567, "1.234567e+06")]
    [InlineData("{{ $value }}", 1e-7, "1e-07")]
    [InlineData("{{ $value | humanize }}", 1234567, "1.235M")]
    [InlineData("{{ $value | humanize }}", 0.00123, "1.23m")]
    [InlineData("{{ $value | humanize1024 }}", 1_500_000_000, "1.397Gi")]
    [InlineData("{{ $value | humanizePercentage }}", 0.12345, "12.35%")]
    [InlineData("{{ \"0.25\" | humanizePercentage }}", 0, "25%")]
    [InlineData("{{ $value | humanizeDuration }}", 93784.5, "1d 2h 3m 4s")]
    [InlineData("{{ $value | humanizeDuration }}", 0.5, "500ms")]
    [InlineData("{{ $value | humanizeTimestamp }}", 1435065584.128, "2015-06-23 13:19:44.128 +0000 UTC")]
    [InlineData("{{ $value | humanizeTimestamp }}", 0, "1970-01-01 00:00:00 +0000 UTC")]
    [InlineData("{{ $value | humanizeDuration }}", 45.25, "45.25s")]
    [InlineData("{{ printf \"%.0f of %s\" $value $labels.cluster }}", 41.6, "42 of a b")]
    [InlineData(
        "{{ printf \"%5.1f|%-6.f|%+08.2f|%.2e\" $value $value $value $value }}",
        41.64,
        " 41.6|42    |+0041.64|4.16e+01"
    )]
    [InlineData("{{ printf \"%5s|%.1s\" $labels.cluster $labels.cluster }}", 0, "  a b|a")]
    [InlineData("{{ printf \"%q\" $labels.odd }}", 0, "\"x\\\"y\\n\"")]
    [InlineData("{{ $labels.cluster | urlquery }}{{ $labels.none }}", 0, "a+b")]
    [InlineData("{{ if gt $value 1.0 }}many{{ else }}one{{ end }}", 1, "one")]
    [InlineData("{{ with $externalLabels.docs_url }}{{ . }}{{ else }}docs{{ end }}", 0, "https://d")]
    [InlineData(
        "{{ range query \"up\" | sortByLabel \"m\" }}{{ .Labels.m }}={{ .Value }} {{ else }}none{{ end }}",
        0,
        "1=5 2=4 "
    )]
    [InlineData("{{ range query \"nothing\" }}x{{ else }}none{{ end }}", 0, "none")]
    [InlineData("{{ with query \"up\" }}{{ . | first | label \"m\" }}{{ end }}", 0, "2")]
    [InlineData(
        "{{ with query \"up\" }}{{ if len . | ge 2 }}few{{ end }}{{ if len . | ge 1 }}one{{ end }}{{ end }}",
        0,
        "few"
    )]
    [InlineData("a  {{- \" b \" -}}  c", 0, "a b c")]
    public void TemplateRendersAsInPrometheus(string text, double value, string expected)
    {
        var context = new TemplateContext(
            new Dictionary<string, string> { ["cluster"] = "a b", ["odd"] = "x\"y\n" },
            new Dictionary<string, string> { ["docs_url"] = "https://d" },
            value,
            query =>
                query == "up"
                    ?
                    [
                        new(new Dictionary<string, string> { ["m"] = "2" }, 4),
                        new(new Dictionary<string, string> { ["m"] = "1" }, 5),
                    ]
                    : []
        );
        Assert.Equal(expected, AlertTemplate.Parse(text).Render(context));
    }
}
