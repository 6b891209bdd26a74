namespace Clustermgr.Tests.Parsing;

/// <summary>The active volumes are parsed one by one. The result must be that of parsing the whole list.</summary>
public sealed class ActiveVolumesTests
{
    private const string First = """{"vid":1,"code_mode":2,"status":2,"units":[{"disk_id":5,"host":"h"}]}""";
    private const string Second = """{"vid":2,"code_mode":2,"status":2,"units":[{"disk_id":6,"host":"}]"}]}""";

    [Theory]
    [InlineData($$"""{"volumes":[{{First}},{{Second}}],"marker":0}""", "1:5 2:6")]
    [InlineData($$"""{"new":[{"a":1}], "volumes" : [ {{First}} ], "newer":{"volumes":[{}]} }""", "1:5")]
    [InlineData("""{"volumes":null}""", "")]
    [InlineData("""{"volumes":[]}""", "")]
    [InlineData($$"""{"volumes":[{{First}},{{Second}}""", null)]
    [InlineData($$"""{"volumes":[{{First}}]} x""", null)]
    [InlineData($$"""{"volumes":[{{First}},7]}""", null)]
    [InlineData($$"""{"volumes":[{{First}},{"vid":2}]}""", null)]
    [InlineData($$"""{"volumes":[{{First}}],"volumes":[{{Second}}]}""", null)]
    [InlineData($$"""{"volumes":{"a":{{First}} } }""", null)]
    [InlineData($"[[{First}]]", null)]
    [InlineData("""{"error":"no leader"}""", null)]
    public void OnlyACompleteListIsAccepted(string body, string? expected)
    {
        var utf8 = Encoding.UTF8.GetBytes(body);

        var (batch, reason) = VolumeBatchParser.ParseOneByOne(utf8);
        var (whole, reasonOfWhole) = VolumeBatchParser.ParseWithUnits(utf8);

        Assert.Equal(expected, Describe(batch));
        Assert.Equal(expected, Describe(whole));
        Assert.Equal(reasonOfWhole.Length > 0, reason.Length > 0);
    }

    private static string? Describe(VolumeBatch? batch) =>
        batch is null
            ? null
            : string.Join(' ', batch.Volumes.Select(volume => $"{volume.Id}:{volume.Units.Single().DiskId}"));
}
