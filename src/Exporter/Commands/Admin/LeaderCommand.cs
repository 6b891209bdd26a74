using Clustermgr.Admin;
using Clustermgr.Analysis;
using Clustermgr.Sources.Stat;

namespace ClustermgrExporter.Commands.Admin;

internal static class LeaderCommand
{
    public static Command Create() =>
        new Command("leader", "Show the leader of a cluster, and transfer leadership.")
        {
            AdminCommand.CreateRead(
                "show",
                $"""
                Show the leader, its followers, and the members that could take over.

                {ExitCodes.DescribeList("no leader answers")}

                Example: clustermgr-exporter leader show --config.file=exporter.yaml --cluster=prod-z0
                """,
                ShowAsync
            ),
            Transfer(),
        };

    private static async Task<int> ShowAsync(AdminSession session, ClusterView view, bool json, CancellationToken ct)
    {
        var analysis = await view.PollTwiceAsync(ct);
        session.Out.Write(json ? LeaderListing.Json(analysis) : LeaderListing.Text(analysis));
        return QuorumGuard.CheckPeerList(view) is { } unknown
            ? session.Fail($"cannot tell: {unknown.Text}")
            : ExitCodes.Done;
    }

    private static Command Transfer()
    {
        var peer = Flag.Text("--peer=ID", "Node id of the voter to make leader.");
        return AdminCommand.CreateWrite(
            "transfer",
            $"""
            Transfer leadership to a voter that has caught up, and check that it leads.

            {ExitCodes.ChangeHelp}

            Example: clustermgr-exporter leader transfer --peer=2 --config.file=exporter.yaml --cluster=prod-z0
            """,
            [peer],
            (values, _) =>
            {
                var id = MemberArguments.ReadId(values, peer);
                return new RequestedChange(MemberCommand.Probe, NeedsList: true, async (view, _, ct) =>
                    Plan(await view.PollTwiceAsync(ct, id), id)
                );
            }
        );
    }

    private static Plan Plan(ClusterAnalysis analysis, ulong id) =>
        new()
        {
            Facts = [$"{analysis.Snapshot.Cluster}: {PeerLookup.Summarize(analysis)}"],
            Writes = [WriteRequest.LeadershipTransfer(id)],
            Guards = LeaderGuards.Transfer(analysis, id),
            Verify = async (view, ct) => Leads(await view.RefreshAsync(ct), id),
            FollowUpCommand = "leader show",
        };

    /// <summary>Checks whether the transfer target has become leader. If the target is polled, its own /stat must
    /// confirm this, which a new leader may delay for some seconds.</summary>
    private static Observation Leads(ClusterAnalysis now, ulong id)
    {
        if (
            now.Raft.ReportedLeader == id
            && (Leadership.FindMember(now.Snapshot, id) is null || now.Raft.Leader?.NodeId == id)
        )
        {
            return new Observation(
                true,
                now.Raft.Leader is null
                    ? $"{PeerLookup.Describe(now, id)} leads in term {Leadership.HighestTerm(now.Snapshot)}"
                    : PeerLookup.Summarize(now)
            );
        }
        var transfer = now.Raft.Leader?.Reading?.Raft.Transferee switch
        {
            null => "",
            0 => "; no transfer is under way",
            { } to => $"; it is still handing over to {PeerLookup.Describe(now, to)}",
        };
        return new Observation(false, PeerLookup.Summarize(now) + transfer);
    }
}
