namespace ClustermgrExporter.Tests.Released;

/// <summary>A site prints its rules again, over those that an earlier init wrote.</summary>
public sealed class PrintedAgainTests : IDisposable
{
    private readonly TempFolder _folder = new();

    private string Rules => $"{_folder.Path}/clustermgr.rules.yaml";

    private string[] Command => ["rules", $"--config.file={_folder.Path}/exporter.yaml", $"--output={Rules}"];

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("1.5.0")]
    [InlineData("1.6.0")]
    [InlineData("1.7.0")]
    public void TheFilesOfInitGetTheCompactRulesWithoutAWarning(string version)
    {
        Init(version, text => text.ReplaceLineEndings("\r\n"));

        Assert.Equal(RuleProfile.Compact.ReadRules(), CommandOutput.Run(Command[..2]).Output);
        Assert.Equal((0, "", $"written to {Rules}\n"), CommandOutput.Run(Command));
        Assert.Equal(RuleProfile.Compact.ReadRules(), File.ReadAllText(Rules));
    }

    [Fact]
    public void OutputAloneKeepsTheProfileOfTheReplacedFile()
    {
        Init("1.5.0", text => text);

        CommandOutput.Run("rules", $"--output={Rules}");

        Assert.Equal(RuleProfile.Compact.ReadRules(), File.ReadAllText(Rules));
    }

    [Theory]
    [InlineData("1.6.0")]
    [InlineData("1.7.0")]
    public void AChangedFileIsReportedAndKept(string version)
    {
        var changed = Init(version, text => text + "  - { alert: Mine, expr: up == 0 }\n");

        Assert.Matches("may have changes .* lack Mine", CommandOutput.Run(Command).Error);
        Assert.Equal(changed, File.ReadAllText($"{Rules}.previous"));
    }

    [Fact]
    public void CopiesAreKeptOutsideTheDirectoryOfTheRulesAndNeverOverwritten()
    {
        Init("1.7.0", text => text);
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
                CommandOutput.Run("rules", "--profile=classic", $"--set=MemberDown.for={delay}", $"--output={Rules}")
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
        using var config = File.OpenHandle(
            _folder.Write("exporter.yaml", "clusters: [{ name: a, members: [http://a:1] }]")
        );
        File.WriteAllText(Rules, "# mine");

        var (exit, _, error) = CommandOutput.Run(
            "rules",
            $"--config.file=/proc/self/fd/{config.DangerousGetHandle()}",
            "--profile=compact",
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
            _folder.Write(
                "exporter.yaml",
                $"clusters: [{{ name: a, members: [http://a:1] }}]\nrules: {{ profile: compact, drop: [{dropped}] }}"
            );
            Assert.Equal((0, "", $"written to {Rules}\n"), CommandOutput.Run(Command));
        }

        File.WriteAllText(Rules, File.ReadAllText(Rules).Replace("for: 5m", "for: 6m", StringComparison.Ordinal));
        CommandOutput.Run(Command);

        Assert.Contains("for: 6m", File.ReadAllText($"{Rules}.previous"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("utf-16", "\n", 0, ExitCodes.Usage)]
    [InlineData("utf-8", "\n", 4 << 20, ExitCodes.Usage)]
    [InlineData("utf-8", "\r", 0, ExitCodes.Done)]
    public void CompactRulesNeverBecomeClassicOnes(string encoding, string lineEnd, int padding, int exit)
    {
        var text = RuleProfile.Compact.ReadRules().ReplaceLineEndings(lineEnd) + new string('\n', padding);
        File.WriteAllText(Rules, text, Encoding.GetEncoding(encoding));

        Assert.Equal(exit, CommandOutput.Run("rules", $"--output={Rules}").Exit);
        Assert.Same(RuleProfile.Compact, RuleTexts.FindProfile(File.ReadAllText(Rules)));
    }

    [Theory]
    [InlineData("severity: critical", "severity: p1", "--severity=page=p1")]
    [InlineData("(?s).+", "", "--profile=compact")]
    public void RulesThatCouldMissThePagerAreRefusedUntilTheAdvisedFlagIsGiven(string old, string edited, string flag)
    {
        var changed = Init("1.6.0", text => Regex.Replace(text, old, edited));

        var (exit, _, error) = CommandOutput.Run(Command);

        Assert.Equal((ExitCodes.Usage, changed), (exit, File.ReadAllText(Rules)));
        Assert.Contains(flag, error, StringComparison.Ordinal);
        Assert.Equal(ExitCodes.Done, CommandOutput.Run([.. Command, flag]).Exit);
    }

    private string Init(string version, Func<string, string> edit)
    {
        File.Copy(ReleasedTests.GetPath($"{version}/init/exporter.yaml"), $"{_folder.Path}/exporter.yaml");
        var text = edit(File.ReadAllText(ReleasedTests.GetPath($"{version}/init/clustermgr.rules.yaml")));
        File.WriteAllText(Rules, text);
        return text;
    }
}
