using Clustermgr.Admin;
using Clustermgr.Analysis;
using Clustermgr.Sources.Stat;

namespace ClustermgrExporter.Commands.Admin;

/// <summary>The command member, which lists, adds and removes raft members.</summary>
internal static class MemberCommand
{
    /// <summary>The task switch that is read to check the quorum. Any switch would do.</summary>
    public const string Probe = "disk_repair";

    public static Command Create() =>
        new Command("member", "Show and change the members of a cluster.")
        {
            AdminCommand.CreateRead(
                "list",
                $"""
                Show the members in the leader's list, and configured members that are not in it.

                {ExitCodes.DescribeList("the leader does not answer")}

                Example: clustermgr-exporter member list --config.file=exporter.yaml --cluster=prod-z0
                """,
                ListAsync
            ),
            Add(),
            Remove(),
        };

    private static Task<int> ListAsync(AdminSession session, ClusterView view, bool json, CancellationToken ct)
    {
        if (QuorumGuard.CheckPeerList(view) is { } unknown)
        {
            return Task.FromResult(session.Fail($"cannot tell: {unknown.Text}"));
        }
        session.Out.Write(json ? MemberListing.Json(view.Analysis) : MemberListing.Text(view.Analysis));
        return Task.FromResult(ExitCodes.Done);
    }

    private static Command Add()
    {
        var peer = Flag.Text("--peer=ID", "Node id of the new member; must never have been used.");
        var host = Flag.Text("--host=HOST:PORT", "Raft address of the new member. Example: --host=10.0.0.4:10110");
        var node = Flag.Text(
            "--node-host=HOST:PORT",
            "HTTP address of the new member. Example: --node-host=10.0.0.4:9998"
        );
        var learner = Flag.Switch("--learner", "Add a learner: it replicates, does not vote, and is never promoted");
        return AdminCommand.CreateWrite(
            "add",
            $"""
            Add a member to the cluster. Start its process afterwards, with all its metadata directories empty.
            Both addresses are queried for /stat first, also with --dry-run, to see whether they are swapped.

            {ExitCodes.ChangeHelp}

            Example: clustermgr-exporter member add --peer=4 --host=10.0.0.4:10110 --node-host=10.0.0.4:9998 --config.file=exporter.yaml
            """,
            [peer, host, node, learner],
            (values, _) =>
            {
                var id = MemberArguments.ReadId(values, peer);
                var raft = MemberArguments.ReadAddress(values, host, "10.0.0.4:10110");
                var http = MemberArguments.ReadAddress(values, node, "10.0.0.4:9998");
                if (raft is not null && raft == http)
                {
                    values.Errors.Add("--host and --node-host must differ: the first is for raft, the second for HTTP");
                }
                var member = new NewMember(id, raft ?? "", http ?? "", values.IsSet(learner));
                return new RequestedChange(Probe, NeedsList: true, (view, _, ct) => PlanToAddAsync(view, member, ct));
            }
        );
    }

    private static Command Remove()
    {
        var peer = Flag.Text("--peer=ID", "Node id of the member.");
        return AdminCommand.CreateWrite(
            "remove",
            $"""
            Remove a member from the cluster. Stop its process afterwards: after a minute it reports to clients that there is
            no space, and their writes fail intermittently.

            {ExitCodes.ChangeHelp}

            Example: clustermgr-exporter member remove --peer=3 --config.file=exporter.yaml --cluster=prod-z0
            """,
            [peer],
            (values, _) =>
            {
                var id = MemberArguments.ReadId(values, peer);
                return new RequestedChange(Probe, NeedsList: true, async (view, _, ct) =>
                    PlanToRemove(await view.PollBeforeRemovalAsync(id, ct), id, values.Parse)
                );
            }
        );
    }

    private static async Task<Plan> PlanToAddAsync(ClusterView view, NewMember member, CancellationToken ct)
    {
        var analysis = await view.PollTwiceAsync(ct);
        var statuses = await Task.WhenAll(
            view.ReadStatusAsync(member.RaftHost, ct),
            view.ReadStatusAsync(member.NodeHost, ct)
        );
        var role = member.Learner ? "learner" : "voter";
        return new Plan
        {
            Facts =
            [
                $"{analysis.Snapshot.Cluster}: {PeerLookup.Summarize(analysis)}",
                $"a member that starts empty reports no space for five minutes: if access services reach {member.NodeHost} "
                    + "meanwhile, their writes fail intermittently",
            ],
            Writes = [WriteRequest.MemberAdd(member)],
            Guards = MemberGuards.Add(analysis, member, raftHostStatus: statuses[0], nodeHostStatus: statuses[1]),
            Verify = async (view, ct) =>
                await view.RefreshAsync(ct) is var now && IsListed(now, member)
                    ? new Observation(
                        true,
                        $"the leader lists node {member.Id} ({member.RaftHost}) as a {role}; "
                            + $"now {PeerLookup.Summarize(now)}"
                    )
                    : new Observation(false, $"the leader does not list node {member.Id}"),
            NextStep =
                $"next: start its process with nodeId {member.Id}, empty metadata directories (db_path, raft_wal_dir), "
                + "a raft_node_config.members of exactly the present members, itself included, and an unused port in "
                + "bind_addr, so that no client reaches it; when member list shows that it has caught up, restore "
                + "bind_addr, restart it, and add it to the exporter's configuration",
            FollowUpCommand = "member list",
        };
    }

    private static Plan PlanToRemove(ClusterAnalysis analysis, ulong id, ParseResult parse)
    {
        var name = PeerLookup.Describe(analysis, id);
        var guards = MemberGuards.Remove(analysis, id);
        if (
            PeerLookup.Find(analysis, id) is { IsLeader: true }
            && LeaderGuards.GetTargets(analysis).FirstOrDefault() is { } successor
        )
        {
            guards = GuardResult.Refused(
                $"{guards.Objections[0].Text}; hand leadership over first: "
                    + AdminCommand.Call(parse, $"leader transfer --peer={successor.Row.Id}")
            );
        }
        return new Plan
        {
            Facts =
            [
                $"{analysis.Snapshot.Cluster}: {PeerLookup.Summarize(analysis)}",
                .. Leadership.FindMember(analysis.Snapshot, id) is { Up: true }
                    ?
                    [
                        "from a minute after the removal until its process is stopped, clients' writes fail "
                            + "intermittently",
                    ]
                    : (string[])[],
            ],
            Subject = $"to remove: {name}, {DescribeHealth(analysis, id)}",
            Writes = [WriteRequest.MemberRemove(id)],
            Guards = guards,
            Verify = async (view, ct) =>
                await view.RefreshAsync(ct) is var now && IsListKnown(now) && PeerLookup.Find(now, id) is null
                    ? new Observation(true, $"the leader no longer lists {name}; now {PeerLookup.Summarize(now)}")
                    : new Observation(false, IsListKnown(now) ? $"the leader still lists {name}" : "no leader answers"),
            NextStep =
                "next: stop its process, or clients' writes fail intermittently from about a minute after the removal; "
                + "then take it out of the configuration of all services and of the exporter",
            FollowUpCommand = "member list",
        };
    }

    private static string DescribeHealth(ClusterAnalysis analysis, ulong id) =>
        PeerLookup.Find(analysis, id) is not { } peer ? "which the leader does not list"
        : !peer.IsInContact ? "which the leader has no contact with"
        : peer.Row.Learner is true ? "a learner"
        : PeerLookup.CountHealthy(analysis, [peer]) == 1 ? "a healthy voter"
        : "which is lagging or not responding";

    private static bool IsListed(ClusterAnalysis analysis, NewMember member) =>
        IsListKnown(analysis)
        && PeerLookup.Find(analysis, member.Id) is { } peer
        && peer.Row.Host == member.RaftHost
        && (peer.Row.Learner is true) == member.Learner;

    private static bool IsListKnown(ClusterAnalysis analysis) => QuorumGuard.CheckPeerList(analysis) is null;
}
