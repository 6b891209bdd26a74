using System.CommandLine;

namespace ClustermgrExporter.Tests.Support;

internal sealed record CommandResult(int Exit, string Output, string Error);

/// <summary>Runs commands on a manual clock, with the configuration file of a simulated site.</summary>
/// <param name="connect">Creates a connection to the site's cluster.</param>
internal sealed class SiteCommands(ExporterConfig config, ManualClock clock, Func<HttpMessageHandler> connect)
{
    /// <summary>The exporter on the same host as the commands; null if there is none.</summary>
    public ExploredExporter? Exporter { get; init; }

    public CommandResult Run(string commandLine)
    {
        using var folder = new TempFolder();
        var file = folder.Write("exporter.yaml", FormatConfig());
        using StringWriter output = new(),
            error = new();
        var time = new CommandTime(clock);
        var session = CommandOutput.CreateSession(output, error) with
        {
            Time = time,
            CreateReadTransport = _ => connect(),
            LocalExporter = Exporter is null ? null : new(ExporterAddress.DefaultUrl),
            CreateExporterTransport = () => new ExporterApi(Exporter!),
        };
        var parse = CommandLine.Parse(
            CommandLine.Create(() => session),
            [.. commandLine.Split(' '), $"--config.file={file}"]
        );
        Assert.Empty(parse.Errors);
        var running = parse.InvokeAsync(
            new InvocationConfiguration { EnableDefaultExceptionHandler = false, ProcessTerminationTimeout = null },
            TestContext.Current.CancellationToken
        );
        return new(time.RunToEnd(running), output.ToString(), error.ToString());
    }

    /// <summary>Writes the settings in which simulated sites differ.</summary>
    private string FormatConfig()
    {
        var cluster = config.Clusters.Single();
        var members = string.Join(", ", cluster.Members.Select(member => member.Url));
        string?[] lines =
        [
            $"probe_interval: {config.ProbeInterval.TotalSeconds}s",
            "clusters:",
            $"- name: {cluster.Name}",
            cluster.Role is LoneSidecar ? $"  beside: {members}" : $"  members: [{members}]",
            cluster.Access.IsEmpty ? null : $"  access: [{string.Join(", ", cluster.Access)}]",
            cluster.Canary is { Access: [var address] } ? $"  canary: {{ access: [{address.Url}] }}" : null,
        ];
        return string.Join('\n', lines.OfType<string>());
    }
}
