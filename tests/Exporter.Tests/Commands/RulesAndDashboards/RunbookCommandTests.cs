namespace ClustermgrExporter.Tests.Commands.RulesAndDashboards;

public sealed class RunbookCommandTests
{
    [Fact]
    public void RunbookCommandListsEveryAlertWithoutArguments()
    {
        var (exit, names, _) = CommandOutput.Run("runbook");

        Assert.Equal(ExitCodes.Done, exit);
        Assert.Equal(
            AlertFiles
                .AlertNames.Concat(AlertFiles.CompactPages)
                .Select(name => name["Clustermgr".Length..])
                .Order(StringComparer.Ordinal),
            names.TrimEnd('\n').Split('\n').Order(StringComparer.Ordinal)
        );
    }

    [Theory]
    [InlineData("NoLeader")]
    [InlineData("clustermgrnoleader")] // the anchor of a runbook link
    public void RunbookCommandPrintsOneEntryAsPlainText(string name)
    {
        var (exit, entry, error) = CommandOutput.Run("runbook", name);

        Assert.Equal((ExitCodes.Done, ""), (exit, error));
        Assert.StartsWith("ClustermgrNoLeader\n\nNo member answers as leader. ", entry, StringComparison.Ordinal);
        Assert.Contains("\nFixed when ", entry, StringComparison.Ordinal);
        Assert.DoesNotMatch(@"```|\*\*|\]\(|ClustermgrClientsCannotWrite\n", entry);
    }

    [Fact]
    public void RunbookCommandAlsoPrintsReferencedProcedures() =>
        Assert.Contains(
            "\nReplacing a member\n",
            CommandOutput.Run("runbook", "NoQuorumMargin").Output,
            StringComparison.Ordinal
        );

    [Fact]
    public void RunbookCommandPrintsAPagingAlertInChinese() =>
        Assert.Contains(
            "\n已恢复： clustermgr-exporter status",
            CommandOutput.Run("runbook", "QuorumLost", "--lang=zh").Output.Replace("`", "", StringComparison.Ordinal),
            StringComparison.Ordinal
        );

    [Fact]
    public void TheRunbookOfAllTicketsSaysHowToFindTheName() =>
        Assert.Contains(
            "label ticket",
            CommandOutput.Run("runbook", "ClustermgrTicket").Output,
            StringComparison.Ordinal
        );

    [Fact]
    public void UnknownAlertNameFailsAndSuggestsTheClosestName() =>
        Assert.Equal(
            (ExitCodes.Undetermined, "", "there is no alert \"NoLeadr\"; did you mean \"NoLeader\"?\n"),
            CommandOutput.Run("runbook", "NoLeadr")
        );
}
