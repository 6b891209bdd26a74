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
                .AlertNames.Except([Ticket.AlertName])
                .Select(name => name["Clustermgr".Length..])
                .Order(StringComparer.Ordinal),
            names.TrimEnd('\n').Split('\n').Order(StringComparer.Ordinal)
        );
    }

    [Theory]
    [InlineData("QuorumDown")]
    [InlineData("clustermgrquorumdown")] // the anchor of a runbook link
    public void RunbookCommandPrintsOneEntryAsPlainText(string name)
    {
        var (exit, entry, error) = CommandOutput.Run("runbook", name);

        Assert.Equal((ExitCodes.Done, ""), (exit, error));
        Assert.StartsWith("ClustermgrQuorumDown\n\nThe cluster has no quorum ", entry, StringComparison.Ordinal);
        Assert.Contains("\nFixed when ", entry, StringComparison.Ordinal);
        Assert.DoesNotMatch(@"```|\*\*|\]\(|\nClustermgr\w+\n", entry);
    }

    [Fact]
    public void RunbookCommandAlsoPrintsReferencedProcedures() =>
        Assert.Contains(
            "\nReplacing a member\n",
            CommandOutput.Run("runbook", "MemberFault").Output,
            StringComparison.Ordinal
        );

    [Fact]
    public void RunbookCommandPrintsAPagingAlertInChinese() =>
        Assert.Contains(
            "\n已恢复： status",
            CommandOutput.Run("runbook", "QuorumDown", "--lang=zh").Output.Replace("`", "", StringComparison.Ordinal),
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
            (ExitCodes.Undetermined, "", "there is no alert \"QuorumDwn\"; did you mean \"QuorumDown\"?\n"),
            CommandOutput.Run("runbook", "QuorumDwn")
        );
}
