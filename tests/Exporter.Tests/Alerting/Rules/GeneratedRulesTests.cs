namespace ClustermgrExporter.Tests.Alerting.Rules;

/// <summary>If this test fails, edit the file in alerts/source, and run tests/regenerate.sh.</summary>
public sealed class GeneratedRulesTests
{
    [Fact]
    public async Task EachPageIsACopyOfTheFirst()
    {
        var (exit, generated) = await ExternalTool.RunAsync(
            "sh",
            ["-c", "cd \"$0\" && awk -f generate.awk rules.yaml", AlertFiles.InRepository("alerts/source")],
            null,
            TestContext.Current.CancellationToken
        );

        Assert.True(exit == 0, generated);
        Assert.Equal(generated, BuiltInRules.Read());
        Assert.All(Enum.GetNames<PageKind>(), name =>
            Assert.Matches($@"alert: Clustermgr{name}\n[^""]*""{LabelNames.ToSnakeCase(name)}""", generated)
        );
    }

    [Fact]
    public void ARecordThatBothFilesHaveIsTheSameInBoth()
    {
        var pairs = Records(TicketRules.Read())
            .Join(Records(BuiltInRules.Read()), rule => rule.Key, rule => rule.Key, (ticket, page) => (ticket, page))
            .ToList();

        Assert.NotEmpty(pairs);
        Assert.All(pairs, pair => Assert.Equal(pair.page.Value, pair.ticket.Value));

        static IEnumerable<KeyValuePair<string, string>> Records(string text) =>
            from @group in TrustedYaml.Parse(text, "rules").Get("groups").Items
            from rule in @group.Get("rules").Items
            where rule.Find("record") is not null
            select KeyValuePair.Create(rule.Get("record").Text, rule.Get("expr").Text);
    }
}
