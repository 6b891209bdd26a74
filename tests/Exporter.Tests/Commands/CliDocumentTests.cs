namespace ClustermgrExporter.Tests.Commands;

/// <summary>Runs the examples of admin commands in docs/cli.md and compares their output with the document.</summary>
public sealed partial class CliDocumentTests
{
    private const string Document = "docs/cli.md";

    [Fact]
    public void DocumentedExamplesMatchTheActualOutput()
    {
        var ran = 0;
        var text = File.ReadAllText(Path.Combine(GoldenFile.GetRepositoryRoot(), Document));
        var again = Console()
            .Replace(text, block =>
            {
                var calls = Call().Matches(block.Groups["body"].Value).Select(call => call.Groups[1].Value).ToList();
                if (!calls.Exists(call => AdminCommand().IsMatch(call)))
                {
                    return block.Value;
                }
                ran += calls.Count;
                return $"```console{block.Groups["after"].Value}\n"
                    + $"{RunExample(block.Groups["after"].Value, block.Groups["body"].Value, calls)}```";
            });

        GoldenFile.AssertMatches(Document, again);
        Assert.True(ran > 0, "no call was found: the document is not parsed");
    }

    [Fact]
    public void DocumentedCommandLinesParseWithoutErrors() =>
        Assert.All(
            Markdown
                .Blocks(File.ReadAllLines(Path.Combine(GoldenFile.GetRepositoryRoot(), Document)))
                .SelectMany(block => CommandCalls.In(block.Text)),
            call => Assert.Equal("", CommandCalls.Complaint(call))
        );

    /// <summary>Runs the commands of one example and returns the transcript: each command, followed by its
    /// output.</summary>
    private static string RunExample(string after, string body, List<string> calls)
    {
        using var folder = new TempFolder();
        var file = folder.Write(
            "exporter.yaml",
            """
            clusters:
            - name: prod-z0
              members: [http://10.0.0.1:9998, http://10.0.0.2:9998, http://10.0.0.3:9998]
              tasks: { disk_repair: enabled }

            """
        );
        using var acted = new AdminCliFixture();
        if (body.Contains("[y/N] y", StringComparison.Ordinal))
        {
            acted.Typed = "y";
        }
        foreach (
            var command in after
                .Replace(" after: ", "", StringComparison.Ordinal)
                .Split("; ", StringSplitOptions.RemoveEmptyEntries)
        )
        {
            if (command.StartsWith("wait ", StringComparison.Ordinal))
            {
                acted.Pass(int.Parse(command[5..], System.Globalization.CultureInfo.InvariantCulture));
            }
            else
            {
                Assert.StartsWith("done", SimulatorCommands.Execute(acted.Cluster, command), StringComparison.Ordinal);
            }
        }
        var played = new StringBuilder();
        var exit = 0;
        foreach (var call in calls)
        {
            played.Append($"$ {call}\n");
            if (call == "echo $?")
            {
                played.Append($"{exit}\n");
                continue;
            }
            exit = acted
                .Run(call["clustermgr-exporter ".Length..].Replace("exporter.yaml", file, StringComparison.Ordinal))
                .Exit;
            played.Append(acted.Screen.Replace(file, "exporter.yaml", StringComparison.Ordinal));
        }
        return played.ToString();
    }

    [GeneratedRegex("```console(?<after>[^\n]*)\n(?<body>.*?)```", RegexOptions.Singleline)]
    private static partial Regex Console();

    [GeneratedRegex(@"^\$ (.*)$", RegexOptions.Multiline)]
    private static partial Regex Call();

    [GeneratedRegex("^clustermgr-exporter (task|member|leader|disk) ")]
    private static partial Regex AdminCommand();
}
