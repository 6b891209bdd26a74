using System.CommandLine;

namespace ClustermgrExporter.Tests.Commands.Help;

/// <summary>Tests shell tab completion.</summary>
public sealed class CompletionTests : IDisposable
{
    private readonly TempFolder _folder = new();

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("ta", "task")]
    [InlineData("task ", "disable enable list")]
    [InlineData("task enable disk_", "disk_drop disk_repair")]
    [InlineData("leader tr", "transfer")]
    [InlineData("member add --pe", "--peer=")]
    [InlineData("member add --learner --no", "--node-host=")]
    [InlineData("status --cluster task --config.f", "--config.file=")] // task is the name of a cluster here
    [InlineData("status --config.file=/e", ":files")]
    [InlineData("status --clustermgr.auth.secret", "--clustermgr.auth.secret-env= --clustermgr.auth.secret-file=")]
    [InlineData("demo --scenario lead", "leader-hung leader-isolated leader-lost leadership-transfer")]
    [InlineData("demo --scenario=leader-l", "--scenario=leader-lost")]
    [InlineData("task list -o ", "json table")]
    [InlineData("status --frobnicate=", "")]
    [InlineData("completion ", "bash fish powershell zsh")]
    public void CompletionOffersMatchingCommandsFlagsAndValues(string typed, string offered)
    {
        var (exit, output) = Run(["completion", "line", "--", .. typed.Split(' ')]);

        Assert.Equal(0, exit);
        Assert.Equal(offered, string.Join(' ', Sorted(output)));
    }

    /// <summary>Names that a shell would interpret, or that look like flags, are not offered.</summary>
    [Fact]
    public void CompletionOffersClustersFromTheConfigFileOnTheCommandLine()
    {
        using var folder = new TempFolder();
        var file = folder.Write(
            "exporter.yaml",
            """
            clusters:
            - { name: prod-z0, members: ["http://127.0.0.1:1"] }
            - { name: prod-z1, members: ["http://127.0.0.1:2"] }
            - { name: "$(reboot)", members: ["http://127.0.0.1:3"] }
            - { name: "a b", members: ["http://127.0.0.1:4"] }
            - { name: "-rf", members: ["http://127.0.0.1:5"] }
            """
        );

        Assert.Equal((0, "prod-z0\nprod-z1\n"), Complete("status", $"--config.file={file}", "--cluster", ""));
        Assert.Equal(
            (0, "--cluster=prod-z0\n--cluster=prod-z1\n"),
            Complete("status", "--config.file", file, "--cluster=pr")
        );
        // If a flag is repeated, for example because a shell alias sets it, the last value wins.
        Assert.Equal(
            (0, "prod-z0\nprod-z1\n"),
            Complete("status", "--config.file=/nowhere", $"--config.file={file}", "--cluster", "")
        );
        Assert.Equal((0, ""), Complete("status", "--config.file=/nowhere", "--cluster", ""));
        Assert.Equal((0, ""), Complete("status", "--cluster", ""));
        Assert.Equal(0, Complete().Exit);
        Assert.Equal((0, ""), Complete("member", "remove", $"--config.file={file}", "--peer=")); // without a cluster
    }

    [Fact]
    public void CompletionOffersThePeerIdsOfTheCluster()
    {
        using var acted = new AdminCliFixture();
        var (exit, output, error) = acted.Run(
            "completion line -- member remove --clustermgr.url=http://10.0.0.1:9998 "
                + "--clustermgr.url=http://10.0.0.2:9998 --clustermgr.url=http://10.0.0.3:9998 --peer="
        );
        Assert.Equal((0, "--peer=1\n--peer=2\n--peer=3\n", ""), (exit, output, error));
    }

    private static (int Exit, string Output) Run(params string[] words)
    {
        using var output = new StringWriter();
        var session = new AdminSession(output, TextWriter.Null, null, new Dictionary<string, string>())
        {
            CreateReadTransport = _ => null!,
            CreateWriteTransport = _ => null!,
        };
        var root = CommandLine.Create(() => session);
        return (root.Parse(words).Invoke(), output.ToString());
    }

    private static (int Exit, string Output) Complete(params string[] words) =>
        Run(["completion", "line", "--", .. words]);

    /// <summary>Bash inserts a completion after the last = or colon if COMP_WORDBREAKS contains those
    /// characters.</summary>
    [Theory]
    [Trait(Tier.Name, Tier.Sweeps)]
    [InlineData(" =:", "task ", "disable enable list")]
    [InlineData(" =:", "demo --scenario=leader-l", "leader-lost")]
    [InlineData(" ", "demo --scenario=leader-l", "--scenario=leader-lost")]
    [InlineData(" =:", "status --config.file=FILE --cluster=prod:", "a:1 z0")]
    [InlineData(" =:", "status --config.file=FOLDER/exp", "FILE")]
    [InlineData(" ", "status --config.file=FOLDER/exp", "--config.file=FILE")]
    public async Task BashScriptCompletesCommandsValuesAndFiles(string breaks, string typed, string offered)
    {
        var file = _folder.Write(
            "exporter.yaml",
            "clusters: [{ name: 'prod:z0', members: ['http://a:1'] }, { name: 'prod:a:1', members: ['http://b:1'] }]"
        );
        var line = $"{CreateProgram()} {Named(typed)}";
        var (exit, output) = await ExternalTool.RunAsync(
            "bash",
            [
                "--norc",
                "-c",
                $"{CompletionScripts.Bash}COMP_WORDBREAKS='{breaks}' COMP_LINE='{line}' COMP_POINT={line.Length}; "
                    + "_clustermgr_exporter; printf '%s\n' \"${COMPREPLY[@]}\"",
            ],
            null,
            Ct
        );

        Assert.True(exit == 0, output);
        Assert.Equal(Named(offered), string.Join(' ', Sorted(output)));

        string Named(string text) =>
            text.Replace("FILE", file, StringComparison.Ordinal)
                .Replace("FOLDER", _folder.Path, StringComparison.Ordinal);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Sweeps)]
    public async Task FishScriptCompletesCommandsAndValues()
    {
        var program = CreateProgram();
        var (exit, output) = await ExternalTool.RunAsync(
            "fish",
            [
                "--no-config",
                "-c",
                $"{CompletionScripts.Fish}complete -C '{program} task '; complete -C '{program} demo --scenario=leader-l'",
            ],
            null,
            Ct
        );

        Assert.True(exit == 0, output);
        Assert.Equal(
            ["--scenario=leader-lost", "disable", "enable", "list"],
            Sorted(output).Select(line => line.Split('\t')[0])
        );
    }

    /// <summary>zsh's own functions are replaced by stubs that print their arguments, so that no terminal is
    /// needed.</summary>
    [Fact]
    [Trait(Tier.Name, Tier.Sweeps)]
    public async Task ZshScriptCompletesCommandsFlagsAndFiles()
    {
        const string Stubs = """
            compdef() { : }; compset() { : }; _files() { print files }
            _describe() { local all=(${(P)2}) end=${3:-space}; for one in ${${(@)all}%%:*}; do print -r -- $one $end; done; return 0 }

            """;
        string[] Words(string typed) => [.. typed.Split(' ').Select(word => $"'{word}'")];
        var calls = ((string[])["task ", "member add --pe", "status --config.file="]).Select(typed =>
            $"words=({CreateProgram()} {string.Join(' ', Words(typed))}); CURRENT=${{#words}}; _clustermgr_exporter\n"
        );
        var (exit, output) = await ExternalTool.RunAsync(
            "zsh",
            ["-f", "-c", $"{Stubs}{CompletionScripts.Zsh}{string.Concat(calls)}"],
            null,
            Ct
        );

        Assert.True(exit == 0, output);
        Assert.Equal(["--peer= -S", "disable space", "enable space", "files", "list space"], Sorted(output));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Sweeps)]
    public async Task PowerShellScriptCompletesCommandsAndValues()
    {
        var program = CreateProgram();
        var script = CompletionScripts.PowerShell.Replace(
            "-CommandName clustermgr-exporter",
            $"-CommandName '{program}'",
            StringComparison.Ordinal
        );
        var ask = ((string[])["task ", "demo --scenario=leader-l"]).Select(typed =>
            $"(TabExpansion2 '{program} {typed}' {program.Length + 1 + typed.Length}).CompletionMatches.CompletionText"
        );
        var file = _folder.Write("ask.ps1", $"{script}\n{string.Join('\n', ask)}\n");

        // PowerShell 7.6 is built for .NET 10, and its launcher ignores rollForward in the tool manifest.
        var (exit, output) = await ExternalTool.RunAsync(
            "env",
            ["DOTNET_ROLL_FORWARD=Major", "dotnet", "pwsh", "-NoProfile", "-File", file],
            null,
            Ct
        );

        Assert.True(exit == 0, output);
        Assert.Equal(["--scenario=leader-lost", "disable", "enable", "list"], Sorted(output));
    }

    /// <summary>Creates a wrapper script named clustermgr-exporter, the name that completion is registered
    /// for.</summary>
    private string CreateProgram()
    {
        var built = Path.Combine(AppContext.BaseDirectory, "clustermgr-exporter.dll");
        var file = _folder.Write("clustermgr-exporter", $"#!/bin/sh\nexec dotnet '{built}' \"$@\"\n");
        ExternalTool.RunAsync("chmod", ["+x", file], null, Ct).GetAwaiter().GetResult();
        return file;
    }

    private static IEnumerable<string> Sorted(string output) =>
        output
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => line.Split('\t')[0])
            .Order(StringComparer.Ordinal);
}
