namespace Clustermgr.Tests.Parsing;

/// <summary>Reading switches, disks and services with the client.</summary>
public sealed class ListTests : ClientTestBase
{
    private const string Row =
        """{"disk_id":7,"host":"http://b:1","path":"/d","idc":"z0","rack":"r","status":2,"readonly":false,"new":[1]}""";

    [Theory]
    [InlineData("true")]
    [InlineData("Enable")]
    [InlineData("{\\\"a\\\":1}")]
    public async Task TaskSwitchValueIsReturnedVerbatim(string json)
    {
        var answer = await SwitchOfAsync(200, $"\"{json}\"");
        Assert.Equal(Outcome.Ok, answer.Outcome);
        Assert.Equal(json.Replace("\\\"", "\"", StringComparison.Ordinal), answer.Value?.Raw);
    }

    [Fact]
    public async Task NotFoundResponseMeansThatTheTaskSwitchIsUnset()
    {
        var answer = await SwitchOfAsync(404, """{"error":"Not Found"}""");
        Assert.Equal((Outcome.Ok, new SwitchReading((string?)null)), (answer.Outcome, answer.Value));
    }

    /// <summary>A site may have several code mode policies, including old disabled ones, so this value is much longer
    /// than a task switch value.</summary>
    [Theory]
    [InlineData("EC12P4", 12.0 / 16)]
    [InlineData("EC6P10L2", 6.0 / 18)]
    [InlineData("EC7P7", null)] // an unknown code mode
    public async Task DataShareComesFromTheWidestEnabledCodeMode(string widest, double? share)
    {
        var policies = string.Join(',', Policy("EC3P3", true), Policy("EC15P12", false), Policy(widest, true));

        var answer = await AnswerOfAsync(200, $"\"[{policies}]\"", client => client.GetCodeModesAsync([], Ct));

        Assert.True(policies.Length > 300);
        Assert.Equal((Outcome.Ok, share), (answer.Outcome, answer.Value?.Widest?.DataShare));

        static string Policy(string name, bool isEnabled) =>
            $$"""{\"mode_name\":\"{{name}}\",\"min_size\":1048577,\"max_size\":1073741824,\"size_ratio\":0.5,"""
            + $$"""\"enable\":{{(isEnabled ? "true" : "false")}}}""";
    }

    [Theory]
    [InlineData(404, "404 page not found", Outcome.HttpError, "HTTP 404: 404 page not found")]
    [InlineData(404, "", Outcome.HttpError, "HTTP 404, with an empty body")]
    [InlineData(404, "\"Not Found\"", Outcome.HttpError, "HTTP 404: \"Not Found\"")]
    [InlineData(404, "{\"error\":\"no such route\"}", Outcome.HttpError, "HTTP 404: no such route")]
    [InlineData(200, "\"\"", Outcome.Invalid, "the value is an empty string, which v3.2 returns on errors")]
    [InlineData(200, "", Outcome.Invalid, "HTTP 200 with an empty body")]
    [InlineData(200, "true", Outcome.Invalid, "the value is not a JSON string")]
    [InlineData(200, "null", Outcome.Invalid, "the value is not a JSON string")]
    public async Task ErrorOrMalformedResponseIsNotTakenAsASwitchValue(
        int status,
        string body,
        object outcome,
        string detail
    ) => Is((Outcome)outcome, detail, await SwitchOfAsync(status, body));

    [Theory]
    [InlineData("""{"disks":null,"marker":0}""")]
    [InlineData("""{"disks":[],"marker":0}""")]
    public async Task NullOrEmptyDiskArrayIsAnEmptyPage(string body)
    {
        var answer = await DisksOfAsync(body);
        Assert.Equal(Outcome.Ok, answer.Outcome);
        Assert.Empty(answer.Value!.Disks);
    }

    [Fact]
    public async Task EmptyBodyIsInvalidAndNotAnEmptyList()
    {
        const string detail = "HTTP 200 with an empty body";
        Is(Outcome.Invalid, detail, await DisksOfAsync(""));
        Is(
            Outcome.Invalid,
            detail,
            await AnswerOfAsync(200, "", client => client.ListDisksAsync(DiskState.Dropping, 0, Ct))
        );
        Is(Outcome.Invalid, detail, await AnswerOfAsync(200, "", client => client.ListServicesAsync(Ct)));
        Is(Outcome.Invalid, detail, await AnswerOfAsync(200, "", client => client.GetServiceAsync("PROXY", Ct)));
    }

    [Fact]
    public async Task DiskPageIsParsedWithItsDisksAndMarker()
    {
        var answer = await DisksOfAsync(
            "{\"disks\":["
                + Row
                + ","
                + Row.Replace("2,", "77,", StringComparison.Ordinal)
                + "],\"marker\":18446744073709551615}"
        );
        Assert.Equal(ulong.MaxValue, answer.Value?.Marker);
        Assert.Equal(
            [
                new DiskReading(7, "http://b:1", "/d", "z0", "r", false),
                new DiskReading(7, "http://b:1", "/d", "z0", "r", false),
            ],
            answer.Value!.Disks
        );
    }

    [Theory]
    [InlineData("disk_id", "disks[].disk_id is missing or of another type")]
    [InlineData("host", "disks[].host is missing or of another type")]
    [InlineData("disks", "disks is missing or of another type")]
    public async Task DiskPageWithoutARequiredFieldIsInvalid(string name, string detail)
    {
        var body = "{\"disks\":[" + Row + "],\"marker\":7}";
        Is(Outcome.Invalid, detail, await DisksOfAsync(body.Replace($"\"{name}\"", "\"x\"", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("""{"disks":7}""", "disks is missing or of another type")]
    [InlineData("""{"disks":[7]}""", "disks[] is missing or of another type")]
    [InlineData("""[]""", "the body is not an object")]
    [InlineData("""{"disks":[],"disks":[]}""", "disks comes twice")]
    public async Task DiskPageWithAWrongJsonStructureIsInvalid(string body, string detail) =>
        Is(Outcome.Invalid, detail, await DisksOfAsync(body));

    [Theory]
    [InlineData("""{"nodes":null}""")]
    [InlineData("""{"nodes":[]}""")]
    public async Task NullOrEmptyServiceArrayIsAnEmptyList(string body)
    {
        var answer = await AnswerOfAsync(200, body, client => client.GetServiceAsync("PROXY", Ct));
        Assert.Equal(Outcome.Ok, answer.Outcome);
        Assert.Empty(answer.Value!.Instances);
    }

    [Fact]
    public async Task EachClientMethodRequestsItsPathWithAnEscapedQuery()
    {
        var asked = new List<string>();
        await using var server = new RawServer(async connection =>
        {
            while (await connection.RequestAsync() is { } head)
            {
                asked.Add(head.Split(' ')[1]);
                await connection.SendAsync(RawServer.Response(200, ""));
            }
        });
        var client = Client(server.Url);
        await Bounded(client.ListDisksAsync(DiskState.Broken, 0, Ct));
        await Bounded(client.ListDisksAsync(DiskState.Dropped, ulong.MaxValue, Ct));
        await Bounded(client.ListDisksAsync(DiskState.Dropping, 0, Ct));
        await Bounded(client.ListServicesAsync(Ct));
        await Bounded(client.GetServiceAsync("BLOBNODE", Ct));
        await Bounded(client.GetSwitchAsync("a&b=c d/é", Ct));
        Assert.Equal(
            [
                "/disk/list?status=2&count=200",
                "/disk/list?status=5&count=200&marker=18446744073709551615",
                "/disk/droppinglist",
                "/service/list",
                "/service/get?name=BLOBNODE",
                "/config/get?key=a%26b%3Dc%20d%2F%C3%A9",
            ],
            asked
        );
    }

    private Task<Answer<DiskBatch>> DisksOfAsync(string body) =>
        AnswerOfAsync(200, body, client => client.ListDisksAsync(DiskState.Broken, 0, Ct));
}
