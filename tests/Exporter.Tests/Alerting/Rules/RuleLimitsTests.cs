namespace ClustermgrExporter.Tests.Alerting.Rules;

/// <summary>A rules file that is far beyond real use is refused, and one just within the limits is evaluated.</summary>
public sealed class RuleLimitsTests
{
    [Theory]
    [InlineData("(", ")", 30_000, "more than 4000 words")]
    [InlineData("(", ")", 100, "more than 100 levels")]
    [InlineData("(", ")", 99, null)]
    [InlineData("", " + 1", 30_000, "more than 4000 words")]
    [InlineData("", " + 1", 1990, null)]
    [InlineData("-", "", 3990, null, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("", " ^ 1", 1990, null, Traits = [Tier.Name, Tier.Sweeps])]
    public void AnExpressionHasALimitedLengthAndDepth(string before, string after, int count, string? warning)
    {
        var expression = $"{Repeat(before, count)}clustermgr_up{Repeat(after, count)}";

        var (rules, problems) = Parse($"groups: [{{ name: g, rules: [{{ alert: Mine, expr: '{expression}' }}] }}]");

        Assert.Equal(warning is null, rules.All.Any(rule => rule.Name == "Mine"));
        Assert.Contains(warning ?? "", problems, StringComparison.Ordinal);
        Assert.NotNull(OneOffCheck.Evaluate(rules, new(ClustermgrExporter.Tests.Support.Cluster.Healthy())));
    }

    [Theory]
    [InlineData("{{ if true }}", "{{ end }}")]
    [InlineData("{{ (((((((((( 1", "")]
    public void ATemplateHasALimitedDepth(string before, string after)
    {
        var label = Repeat(before, 30_000) + Repeat(after, 30_000);

        var (_, problems) = Parse(
            $"groups: [{{ name: g, rules: [{{ alert: Mine, expr: clustermgr_up, labels: {{ a: '{label}' }} }}] }}]"
        );

        Assert.Contains("more than 1000 actions", problems, StringComparison.Ordinal);
    }

    [Fact]
    public void AliasesMayAddOnlyALimitedAmount()
    {
        var rules = $"&rule {{ alert: Mine, expr: clustermgr_up }}{Repeat(", *rule", 3000)}";

        var (_, problems) = Parse($"groups: [&group {{ name: g, rules: [{rules}] }}{Repeat(", *group", 3000)}]");

        Assert.Contains("the aliases stand for more than", problems, StringComparison.Ordinal);
    }

    private static string Repeat(string text, int count) => string.Concat(Enumerable.Repeat(text, count));

    private static (AlertRules Rules, string Problems) Parse(string text)
    {
        var (rules, result) = SiteRules.Parse(text);
        return (rules, string.Join('\n', result.Errors.Concat(result.Warnings)));
    }
}
