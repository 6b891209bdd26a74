namespace ClustermgrExporter.Scenarios.Alerts;

public sealed partial class RunbookTests
{
    private const string Runbooks = "docs/runbooks.md",
        Operations = "docs/operations.md",
        Chinese = "docs/zh/runbooks.md";

    private static readonly string[] Documents = [Runbooks, Operations, Chinese];

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public void RunbookEntriesMatchTheAlerts() =>
        Assert.Equal(
            AlertFiles.AlertNames.Except([Ticket.AlertName]).Order(),
            Entries().Select(entry => entry.Title).Order()
        );

    /// <summary>An operator who was paged needs the impact, the steps, and a check that they worked.</summary>
    [Theory]
    [InlineData(Runbooks, "**Fixed when** ")]
    [InlineData(Chinese, "**已恢复：** ")]
    public void RunbookEntryHasAnIntroThenStepsThenAFixedWhenCheck(string document, string end) =>
        Assert.All(Markdown.Sections(AlertFiles.Text(document)), entry =>
        {
            var text = string.Join('\n', entry.Lines).Trim();
            var first = text.IndexOf("\n1. ", StringComparison.Ordinal);
            Assert.True(first > 0, $"{entry.Title} has no first step");
            Assert.True(
                text.IndexOf($"\n{end}", StringComparison.Ordinal) > first,
                $"{entry.Title} does not say how to see that it worked"
            );
        });

    [Fact]
    public void RunbookWritesFollowAPreconditionAndHaveSeparateCodeBlocks()
    {
        foreach (var entry in Documents[..2].SelectMany(document => Markdown.Sections(AlertFiles.Text(document))))
        {
            var text = string.Join('\n', entry.Lines);
            var write = Write().Match(text);
            Assert.True(
                !write.Success
                    || text.IndexOf("Before you act, ", StringComparison.Ordinal) is >= 0 and var before
                        && before < write.Index,
                $"{entry.Title} does not say first what must be true"
            );
            Assert.All(Markdown.Blocks(entry.Lines), block => Assert.InRange(Write().Count(block.Text), 0, 1));
        }
    }

    [Fact]
    public void EveryProcedureHasAChineseTextWithTheSameCommands()
    {
        var (english, chinese) = (
            Markdown.Sections(AlertFiles.Text(Operations)).ToList(),
            Markdown.Sections(AlertFiles.Text("docs/zh/operations.md")).ToList()
        );

        Assert.Equal(english.Count, chinese.Count);
        Assert.All(english.Zip(chinese), pair =>
        {
            Assert.Equal(Markdown.Blocks(pair.First.Lines), Markdown.Blocks(pair.Second.Lines));
            Assert.Equal(Commands(pair.First.Lines).Order(), Commands(pair.Second.Lines).Order());
            Assert.Equal(Count(pair.First.Lines, "cannot be undone"), Count(pair.Second.Lines, "无法撤销"));
        });

        static int Count(IEnumerable<string> lines, string words) =>
            lines.Count(line => line.Contains(words, StringComparison.Ordinal));
    }

    [Fact]
    public void EveryPagingAlertHasAChineseRunbookWithTheSameCommands()
    {
        var english = Entries().ToDictionary(entry => entry.Title);
        var chinese = Markdown.Sections(AlertFiles.Text(Chinese));

        Assert.Equal(
            Matrix.PageNames.Select(name => AlertTimeline.Prefix + name).Order(),
            chinese.Select(entry => entry.Title).Order()
        );
        Assert.All(chinese, entry =>
        {
            var original = english[entry.Title].Lines;
            Assert.Equal(Markdown.Blocks(original), Markdown.Blocks(entry.Lines));
            Assert.Equal(Commands(original).Order(), Commands(entry.Lines).Order());
        });
    }

    private static IEnumerable<string> Commands(IEnumerable<string> lines) =>
        InlineCommand().Matches(string.Join('\n', lines)).Select(command => command.Groups[1].Value);

    [GeneratedRegex("`(clustermgr-exporter [^`]+)`")]
    private static partial Regex InlineCommand();

    /// <summary>Services cannot start without a clustermgr quorum, so restarting one during a quorum loss also breaks
    /// reads.</summary>
    [Fact]
    public void RunbooksCheckTheQuorumBeforeRestartingAService()
    {
        var advising = Entries()
            .Select(entry => (entry.Title, Text: string.Join(' ', entry.Lines)))
            .Select(entry => (entry.Title, Remediation: RestartsService().Match(entry.Text), entry.Text))
            .Where(entry => entry.Remediation.Success)
            .ToList();

        Assert.InRange(advising.Count, 8, 20);
        Assert.All(advising, entry =>
            Assert.True(
                Quorum().Match(entry.Text) is { Success: true, Index: var checkedAt }
                    && checkedAt < entry.Remediation.Index,
                $"{entry.Title}: {entry.Remediation.Value}"
            )
        );
    }

    [GeneratedRegex(
        @"(?<!not )\b[Rr]estart (it|them|the|that|a|one)[^.:;,]*(prox|access service|scheduler|blobnode)|\b[Ss]tart (the silent|a) (blobnode|proxy)"
    )]
    private static partial Regex RestartsService();

    [GeneratedRegex("`quorum ok`|`quorum` is not `ok`")]
    private static partial Regex Quorum();

    /// <summary>Proxies and schedulers keep running without Kafka, but cannot start without it.</summary>
    [Fact]
    public void RunbooksCheckKafkaBeforeRestartingAProxyOrScheduler()
    {
        var advising = Documents[..2]
            .SelectMany(document => Markdown.Sections(AlertFiles.Text(document)))
            .Select(entry => (entry.Title, Text: string.Join(' ', entry.Lines)))
            .Select(entry => (entry.Title, Remediation: StartsWithKafka().Match(entry.Text), entry.Text))
            .Where(entry => entry.Remediation.Success)
            .ToList();

        Assert.InRange(advising.Count, 7, 20);
        Assert.All(advising, entry =>
            Assert.True(
                entry.Text.IndexOf("Kafka", StringComparison.Ordinal) is >= 0 and var checkedAt
                    && checkedAt < entry.Remediation.Index,
                $"{entry.Title}: {entry.Remediation.Value}"
            )
        );
    }

    [GeneratedRegex(@"\b([Rr]estart|[Ss]tart) (it|them|the|that|a|one|half)[^.:;,]*(prox|scheduler)")]
    private static partial Regex StartsWithKafka();

    /// <summary>Checks commands, flags and switch names with the program's own parser.</summary>
    [Fact]
    public void RunbookCommandLinesParseWithoutErrors()
    {
        var calls = Documents
            .Select(document => AlertFiles.Text(document).Split('\n'))
            .SelectMany(lines => Markdown.Blocks(lines).Select(block => block.Text).Concat(Commands(lines)))
            .SelectMany(CommandCalls.In)
            .Where(call => !call.StartsWith("runbook", StringComparison.Ordinal))
            .ToList();

        Assert.All(calls, call => Assert.Equal("", CommandCalls.Complaint(call)));
        Assert.Subset(
            calls.Select(call => call.Split(" --")[0]).ToHashSet(),
            (HashSet<string>)
                [
                    "status",
                    "task enable disk_repair",
                    "task disable KEY",
                    "task enable blob_delete",
                    "disk show DISK",
                    "member add",
                    "member remove",
                    "leader transfer",
                ]
        );
        Assert.All(
            calls
                .Where(call =>
                    call.StartsWith("task ", StringComparison.Ordinal)
                    && !call.StartsWith("task list", StringComparison.Ordinal)
                )
                .Select(call => call.Split(' ')[2])
                .Where(key => key != "KEY"),
            key => Assert.Contains(key, TaskSwitches.Settable)
        );
    }

    /// <summary>Matches the alert name that an expression sets, or else its first condition.</summary>
    [Fact]
    public void EveryLinkWithinTheRunbooksLeadsToAnEntry()
    {
        var anchors = Entries().Select(entry => entry.Anchor).ToHashSet();

        Assert.All(Link().Matches(AlertFiles.Text(Runbooks)), link =>
        {
            Assert.Contains(link.Groups[2].Value, anchors);
            Assert.Equal(link.Groups[1].Value.ToLowerInvariant(), link.Groups[2].Value);
        });
    }

    [Theory]
    [InlineData(Runbooks)]
    [InlineData("docs/alerting.md")]
    [InlineData("docs/alerting-reference.md")]
    [InlineData("docs/sidecars.md")]
    [InlineData("docs/limits.md")]
    public void EveryFileThatIsLinkedExists(string document) =>
        Assert.All(FileLink().Matches(AlertFiles.Text(document)), link =>
            Assert.True(File.Exists(Path.Combine(AlertFiles.InRepository("docs"), link.Groups[1].Value)), link.Value)
        );

    [Theory]
    [InlineData(Runbooks)]
    [InlineData("docs/alerting.md")]
    [InlineData("docs/alerting-reference.md")]
    [InlineData("docs/sidecars.md")]
    [InlineData("docs/limits.md")]
    [InlineData("alerts/prometheus.example.yaml")]
    [InlineData("alerts/alertmanager.example.yaml")]
    public void SeriesAndAlertsMentionedInDocumentsExist(string document)
    {
        var text = AlertFiles.Text(document);

        Assert.Empty(Series().Matches(text).Select(match => match.Value).Distinct().Except(AlertFiles.SeriesNames));
        Assert.Empty(Alert().Matches(text).Select(match => match.Value).Distinct().Except(AlertFiles.AlertNames));
    }

    [Fact]
    public async Task PromtoolAcceptsEveryQueryOfTheRunbooks()
    {
        var queries = Documents
            .SelectMany(document => Markdown.Blocks(AlertFiles.Text(document).Split('\n')))
            .Where(block => block.Language == "promql")
            .ToList();
        using var folder = new TempFolder();
        var rules =
            "groups:\n- name: queries\n  rules:\n"
            + string.Concat(
                queries.Select(
                    (query, index) =>
                        $"  - record: query_{index}\n    expr: |\n"
                        + $"{string.Concat(query.Text.Split('\n').Select(line => $"      {line}\n"))}"
                )
            );

        var (exit, output) = await ExternalTool.RunAsync(
            "promtool",
            ["check", "rules", folder.Write("queries.yaml", rules)],
            null,
            Ct
        );

        Assert.True(exit == 0, output);
        Assert.Contains($"SUCCESS: {queries.Count} rules found", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task BashAcceptsEveryCommandOfTheRunbooks()
    {
        foreach (
            var block in Documents
                .SelectMany(document => Markdown.Blocks(AlertFiles.Text(document).Split('\n')))
                .Where(block => block.Language == "bash")
        )
        {
            var (exit, output) = await ExternalTool.RunAsync("bash", ["-n"], block.Text, Ct);
            Assert.True(exit == 0, $"{block.Text}: {output}");
        }
    }

    private static IReadOnlyList<Section> Entries() => Markdown.Sections(AlertFiles.Text(Runbooks));

    [GeneratedRegex("-X POST|clustermgr-exporter (?:task (?:enable|disable)|member (?:add|remove)|leader transfer) ")]
    private static partial Regex Write();

    [GeneratedRegex(@"\[(\w+)\]\(#([^)]*)\)")]
    private static partial Regex Link();

    [GeneratedRegex(@"\]\(([^)#:]+)\)")]
    private static partial Regex FileLink();

    [GeneratedRegex("(?<![A-Za-z0-9_:])(?:[a-z_]+:)?clustermgr_[a-z_]+(?::[a-z0-9_]+)?")]
    private static partial Regex Series();

    [GeneratedRegex(@"\bClustermgr[A-Z]\w+")]
    private static partial Regex Alert();
}
