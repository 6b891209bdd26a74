using Clustermgr.Formatting;
using ClustermgrExporter.Status.Documents;

namespace ClustermgrExporter.Tests.Status;

/// <summary>The command shown with each alert must work when it is pasted into a shell.</summary>
public sealed class CommandTextTests
{
    [Theory]
    [InlineData("prod-z0", "prod-z0")]
    [InlineData("a b", "'a b'")]
    [InlineData("$(reboot)", "'$(reboot)'")]
    [InlineData("$HOME", "'$HOME'")]
    [InlineData("it's", "'it'\\''s'")]
    [InlineData("", "''")]
    public void ShellArgumentIsQuotedWhenNeeded(string argument, string quoted) =>
        Assert.Equal(quoted, ShellText.Quote(argument));

    [Fact]
    public void SuggestedCommandIncludesTheActiveConfigurationFlags()
    {
        var analysis = ClusterDiagram.Cluster("1L 2 3");
        var finding = new Alert("TaskSwitchOff", Severity.Ticket, "", "")
        {
            Command = "clustermgr-exporter task enable shard_repair --cluster=prod",
        };
        Assert.Equal(finding.Command, CommandText.GetNextStep(finding, analysis.Snapshot));
        var flags = "--config.file=/srv/exporter.yaml --cluster=prod";
        var snapshot = analysis.Snapshot with { Settings = analysis.Snapshot.Settings with { CommandFlags = flags } };
        Assert.Equal(
            $"clustermgr-exporter task enable shard_repair {flags}",
            CommandText.GetNextStep(finding, snapshot)
        );
        Assert.Equal(
            $"clustermgr-exporter status {flags}",
            CommandText.GetNextStep(finding with { Command = "" }, snapshot)
        );
    }

    [Fact]
    public void SuggestedCommandUsesKubectlExecInAPod()
    {
        var environment = new Dictionary<string, string> { ["KUBERNETES_SERVICE_HOST"] = "10.0.0.1" };
        Assert.Equal(
            "kubectl exec -it pod-1 -- clustermgr-exporter",
            CommandText.GetInvocation(environment.GetValueOrDefault, "pod-1")
        );
        environment["POD_NAMESPACE"] = "monitoring";
        Assert.Equal(
            "kubectl exec -it -n monitoring pod-1 -- clustermgr-exporter",
            CommandText.GetInvocation(environment.GetValueOrDefault, "pod-1")
        );
        (environment["POD_NAME"], environment["CONTAINER_NAME"]) = ("clustermgr-0", "exporter");
        Assert.Equal(
            "kubectl exec -it -n monitoring -c exporter clustermgr-0 -- clustermgr-exporter",
            CommandText.GetInvocation(environment.GetValueOrDefault, "node-7")
        );
        Assert.Equal("clustermgr-exporter", CommandText.GetInvocation(_ => null, "host"));
    }
}
