namespace ClustermgrExporter.Tests.Commands.Status;

public sealed class StatusJsonTests
{
    private readonly StatusCliFixture _fixture = new() { IsGolden = true };

    [Fact]
    public void StatusJsonMatchesTheGoldenFile()
    {
        using var cluster = _fixture.Simulated();
        cluster.Kill(3);
        GoldenFile.AssertMatches(
            "tests/Exporter.Tests/Golden/status/follower-down.json",
            StatusJson.Format(Judge(cluster), new ExitRule(Severity.Ticket), indented: true)
        );
    }

    [Fact]
    public void StatusJsonClusterMatchesTheApiSchemaExceptForHistory()
    {
        using var cluster = _fixture.Simulated();
        var cut = JsonNode.Parse(StatusJson.Format(Judge(cluster), new ExitRule(Severity.Ticket), indented: false))![
            "clusters"
        ]![0]!
            .DeepClone()
            .AsObject();
        Assert.True(cut.Remove("exitCode") && cut.Remove("notes") && cut.Remove("alerts") && cut.Remove("without"));
        cut["history"] = JsonNode.Parse("""{"stepSeconds":60,"points":[]}""");
        cut["events"] = new JsonArray();
        var answer = new JsonObject
        {
            ["at"] = "2026-01-01T00:00:00.000Z",
            ["pollIntervalSeconds"] = 5,
            ["cluster"] = cut,
            ["report"] = null,
            ["disks"] = null,
        };
        Assert.Equal(
            [],
            new OpenApi().Judge("/api/v1/clusters/{name}", 200, JsonSerializer.SerializeToElement(answer))
        );
    }

    [Theory]
    [InlineData("ticket", 1)]
    [InlineData("page", 0)]
    public void StatusJsonIncludesTheExitCodeAndRunbookCommand(string failOn, int expected)
    {
        using var cluster = _fixture.Simulated();
        cluster.SetSwitch("balance", "Enable");
        var status = JsonNode.Parse(
            StatusJson.Format(
                Judge(cluster),
                new ExitRule(failOn == "page" ? Severity.Page : Severity.Ticket),
                indented: false
            )
        )!;
        Assert.Equal(
            (1, expected, expected),
            ((int)status["version"]!, (int)status["exitCode"]!, (int)status["clusters"]![0]!["exitCode"]!)
        );
        Assert.Equal(
            "clustermgr-exporter runbook clustermgrtaskswitchineffective",
            (string?)status["clusters"]![0]!["findings"]![0]!["runbook"]
        );
    }

    [Fact]
    public void CompactStatusJsonIsASingleLine()
    {
        using var cluster = _fixture.Simulated();
        var line = StatusJson.Format(Judge(cluster), new ExitRule(Severity.Ticket), indented: false);
        Assert.Equal(line.Length - 1, line.IndexOf('\n', StringComparison.Ordinal));
    }

    private StatusReport[] Judge(SimulatedCluster cluster) =>
        _fixture.Judge(_ => new SimulatorHandler([cluster], _fixture.Clock), StatusCliFixture.Config(cluster));
}
