namespace ClustermgrExporter.Tests.Commands.RulesAndDashboards;

/// <summary>A site prints its rules again, over the file that it has.</summary>
public sealed class RulesOutputTests : IDisposable
{
    private const string Clusters = "clusters: [{ name: a, members: [http://a:1] }]\n";

    private const string OwnFile = "rules_file: clustermgr.rules.yaml";

    private readonly TempFolder _folder = new();

    private string Rules => $"{_folder.Path}/clustermgr.rules.yaml";

    private string[] Command => ["rules", $"--config.file={_folder.Path}/exporter.yaml", $"--output={Rules}"];

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("")]
    [InlineData(OwnFile)]
    public void AChangedFileIsReportedAndKept(string settings)
    {
        var changed = Init(settings, text => text + "  - { alert: Mine, expr: up == 0 }\n");

        Assert.Matches("may have changes .* lack Mine", CommandOutput.Run(Command).Error);
        Assert.Equal(changed, File.ReadAllText($"{Rules}.previous"));
    }

    [Fact]
    public void CopiesAreKeptOutsideTheDirectoryOfTheRulesAndNeverOverwritten()
    {
        Init("", text => text);
        var output = $"{Directory.CreateDirectory($"{_folder.Path}/rules").FullName}/own.yaml";

        foreach (var mine in (string[])["# first", "# second"])
        {
            File.WriteAllText(output, mine);
            Assert.Equal(ExitCodes.Done, CommandOutput.Run([.. Command[..2], $"--output={output}"]).Exit);
        }

        Assert.Equal([output], Directory.GetFileSystemEntries($"{_folder.Path}/rules"));
        Assert.Equal("# first", File.ReadAllText($"{_folder.Path}/own.yaml.previous"));
        Assert.Equal("# second", File.ReadAllText($"{_folder.Path}/own.yaml.previous.2"));
    }

    [Fact]
    public void RulesThatOnlyFlagsHaveChangedNeedNoCopy()
    {
        const string Reminder = "the replaced rules were written with flags; check that you have repeated them\n";
        foreach (var (delay, said) in new[] { ("6m", ""), ("7m", Reminder), ("7m", "") })
        {
            Assert.Equal(
                (0, "", $"{said}written to {Rules}\n"),
                CommandOutput.Run("rules", $"--set=ExporterAbsent.for={delay}", $"--output={Rules}")
            );
        }
    }

    [Fact]
    public void APipeIsRefusedInsteadOfBeingRead()
    {
        using var pipe = new System.IO.Pipes.AnonymousPipeServerStream();

        var (exit, _, error) = CommandOutput.Run("rules", $"--output=/dev/fd/{pipe.GetClientHandleAsString()}");

        Assert.Equal(ExitCodes.Failed, exit);
        Assert.Contains("redirect the output instead", error, StringComparison.Ordinal);
    }

    /// <summary>Not even root can write to /proc/self/fd.</summary>
    [Fact]
    public void TheCopyIsTemporaryIfTheConfigurationsDirectoryIsReadOnly()
    {
        using var config = File.OpenHandle(_folder.Write("exporter.yaml", Clusters));
        File.WriteAllText(Rules, "# mine");

        var (exit, _, error) = CommandOutput.Run(
            "rules",
            $"--config.file=/proc/self/fd/{config.DangerousGetHandle()}",
            $"--output={Rules}"
        );

        Assert.True(exit == ExitCodes.Done, error);
        var copy = Regex.Match(error, "rules are in (.*);").Groups[1].Value;
        Assert.Equal("# mine", File.ReadAllText(copy));
        File.Delete(copy);
    }

    [Fact]
    public void RulesFromTheBlockAloneAreReplacedWithoutACopyUnlessTheyWereEdited()
    {
        foreach (var dropped in (string[])["ShardMismatch", "LabelClash"])
        {
            _folder.Write("exporter.yaml", $"{Clusters}rules: {{ drop: [{dropped}] }}");
            Assert.Equal((0, "", $"written to {Rules}\n"), CommandOutput.Run(Command));
        }

        File.WriteAllText(Rules, File.ReadAllText(Rules).Replace("for: 5m", "for: 6m", StringComparison.Ordinal));
        CommandOutput.Run(Command);

        Assert.Contains("for: 6m", File.ReadAllText($"{Rules}.previous"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("utf-16", "\n", 0, "--severity=page=p1")]
    [InlineData("utf-8", "\n", 4 << 20, "move it away")]
    [InlineData("utf-8", "\r", 0, "--severity=page=p1")]
    public void PagesInAFileThatIsHardToReadKeepTheirSeverity(
        string encoding,
        string lineEnd,
        int padding,
        string advice
    )
    {
        var text =
            CommandOutput.Run("rules", "--severity=page=p1").Output.ReplaceLineEndings(lineEnd)
            + new string('\n', padding);
        File.WriteAllText(Rules, text, Encoding.GetEncoding(encoding));

        var (exit, _, error) = CommandOutput.Run("rules", $"--output={Rules}");

        Assert.Equal((ExitCodes.Usage, text), (exit, File.ReadAllText(Rules)));
        Assert.Contains(advice, error, StringComparison.Ordinal);
    }

    /// <param name="settings">Null to run the command without --config.file.</param>
    [Theory]
    [InlineData(null, "p1")]
    [InlineData(null, "page")]
    [InlineData("", "p1")]
    [InlineData(OwnFile, "p1")]
    public void RulesThatCouldMissThePagerAreRefusedUntilTheAdvisedFlagIsGiven(string? settings, string severity)
    {
        var changed = Init(settings ?? "", text =>
            text.Replace("severity: critical", $"severity: {severity}", StringComparison.Ordinal)
        );
        string[] command = settings is null ? ["rules", $"--output={Rules}"] : Command;
        var flag = $"--severity=page={severity}";

        var (exit, _, error) = CommandOutput.Run(command);

        Assert.Equal((ExitCodes.Usage, changed), (exit, File.ReadAllText(Rules)));
        Assert.Contains(flag, error, StringComparison.Ordinal);
        Assert.Equal(ExitCodes.Done, CommandOutput.Run([.. command, flag]).Exit);
        Assert.Equal(RuleTexts.ListAlerts(changed), RuleTexts.ListAlerts(File.ReadAllText(Rules)));
    }

    [Fact]
    public void OneDemotedPageDoesNotCountAsAnotherSeverity()
    {
        File.WriteAllText(Rules, CommandOutput.Run("rules", "--set=DiskHung.severity=warning").Output);
        _folder.Write("exporter.yaml", Clusters);

        Assert.Equal(ExitCodes.Done, CommandOutput.Run(Command).Exit);
    }

    private string Init(string settings, Func<string, string> edit)
    {
        _folder.Write("exporter.yaml", Clusters + settings);
        var text = edit(BuiltInRules.Read());
        File.WriteAllText(Rules, text);
        return text;
    }
}
