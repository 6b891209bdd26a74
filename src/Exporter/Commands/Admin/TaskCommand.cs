using Clustermgr.Admin;
using Clustermgr.Analysis;
using Clustermgr.Client;
using Clustermgr.Sources.Switches;

namespace ClustermgrExporter.Commands.Admin;

/// <summary>The command task, which lists and sets the switches of background tasks.</summary>
internal static class TaskCommand
{
    public static Command Create() =>
        new Command("task", "Show and set the switches of the background tasks.")
        {
            AdminCommand.CreateRead(
                "list",
                $"""
                Show the state of every switch: enabled, disabled, ineffective, unset or unknown.

                {ExitCodes.DescribeList("a switch could not be read")}

                Example: clustermgr-exporter task list --config.file=exporter.yaml --cluster=prod-z0
                """,
                ListAsync
            ),
            Set("enable", enable: true),
            Set("disable", enable: false),
        };

    private static async Task<int> ListAsync(AdminSession session, ClusterView view, bool json, CancellationToken ct)
    {
        await view.Collector.Switches.CollectAsync(ct);
        session.Out.Write(json ? TaskListing.Json(view.Analysis) : TaskListing.Text(view.Analysis));
        return view.Analysis.Snapshot.Switches.Any(entry => entry.Reading is null)
            ? session.Fail("unknown switches could not be read: each read needs a quorum")
            : ExitCodes.Done;
    }

    private static Command Set(string subcommand, bool enable)
    {
        var key = new Argument<string>("KEY")
        {
            HelpName = "KEY",
            Description = "Name of the switch. Example: disk_repair",
        };
        key.CompletionSources.Add([.. TaskSwitches.Settable]);
        return AdminCommand.CreateWrite(
            subcommand,
            $"""
            Set a switch to {Value(enable)}, and check that it is stored. The scheduler applies it within 15 s.

            {ExitCodes.ChangeHelp}

            Example: clustermgr-exporter task {subcommand} disk_repair --config.file=exporter.yaml --cluster=prod-z0
            """,
            [key],
            (values, _) =>
            {
                var name = values.Parse.GetValue(key) ?? "";
                return new RequestedChange(
                    name,
                    NeedsList: false,
                    (view, before, _) => Task.FromResult(Plan(view.Analysis, before, name, enable)),
                    TaskGuards.Set(name, enable)
                );
            }
        );
    }

    private static Plan Plan(ClusterAnalysis analysis, SwitchReading before, string key, bool enable)
    {
        var wanted = Value(enable);
        return new Plan
        {
            Facts =
            [
                $"{analysis.Snapshot.Cluster}: {PeerLookup.Summarize(analysis)}",
                $"{key} is {TaskListing.Describe(key, before)}",
            ],
            Writes = [WriteRequest.ConfigSet(key, wanted)],
            Guards = TaskGuards
                .Set(key, enable)
                .WithWarning(enable ? "" : TaskGuards.DescribeWaitingDisks(key, analysis))
                .WithWarning(TaskGuards.DescribeExpectation(key, enable, analysis)),
            NoOpReason = before.Raw == wanted ? $"{key} is {TaskListing.Describe(key, before)} already" : null,
            Verify = async (view, ct) =>
            {
                await view.RefreshAsync(ct); // the read goes to the leader, which may have changed
                return Observe(key, wanted, before, await view.ReadSwitchAsync(key, ct));
            },
            FollowUpCommand = "task list",
        };
    }

    private static Observation Observe(string key, string wanted, SwitchReading before, Answer<SwitchReading> read) =>
        read.Value is not { } after ? new Observation(false, $"{key} cannot be read: {read.Detail}")
        : after.Raw == wanted
            ? new Observation(
                true,
                $"{key} is {TaskListing.Describe(key, after)}, was {TaskListing.Describe(key, before)}"
            )
        : new Observation(false, $"{key} is {TaskListing.Describe(key, after)}");

    /// <summary>The value to store. clustermgr accepts any text, but only "true" makes the scheduler run the
    /// task.</summary>
    private static string Value(bool enable) => enable ? "true" : "false";
}
