using System.CommandLine;

namespace ClustermgrExporter.Tests.Commands.Status;

/// <summary>Tests which exporter the status command queries for pending and firing alerts.</summary>
public sealed class StatusFlagsTests
{
    private const string Configured = "https://exporter.example.com/clustermgr";

    [Theory]
    [InlineData(null, null)]
    [InlineData(Configured, "https://exporter.example.com/clustermgr/")]
    [InlineData(Configured, "http://127.0.0.1:19998/", "--exporter=http://127.0.0.1:19998")]
    public void ExporterFlagTakesPrecedenceOverTheConfiguredUrl(
        string? configured,
        string? expected,
        params string[] line
    )
    {
        var flags = new StatusFlags();
        var command = new RootCommand();
        foreach (var option in flags.All)
        {
            command.Options.Add(option);
        }
        var values = new FlagValues(command.Parse(line), new Dictionary<string, string>());

        var options = flags.Read(
            values,
            new()
            {
                Clusters = [],
                Links = new() { Exporter = configured is null ? null : new(configured) },
            },
            CommandOutput.CreateSession(TextWriter.Null, TextWriter.Null)
        );

        Assert.Equal((expected, 0), (options.Exporter?.Url.AbsoluteUri, values.Errors.Count));
    }
}
