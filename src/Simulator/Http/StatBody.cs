namespace ClustermgrSimulator.Http;

/// <summary>Builds the /stat response, with the field names, order and omissions of the simulated clustermgr
/// version.</summary>
internal static class StatBody
{
    public static JsonObject Create(SimulationState state, Member member, RandomSource random)
    {
        var stat = new JsonObject
        {
            ["leader_host"] = state.Raft.Find(member.Leader)?.HttpHost ?? "",
            ["read_only"] = state.IsReadOnly(member),
            ["raft_status"] = CreateRaft(state, member, random),
        };
        foreach (var (name, space) in member.Space)
        {
            var copy = space!.DeepClone();
            if (space["disk_stat_infos"] is JsonArray rows)
            {
                copy["disk_stat_infos"] = new JsonArray([.. random.Shuffle(rows).Select(row => row!.DeepClone())]);
            }
            stat[name] = copy;
        }
        stat["volume_stat"] = new JsonObject
        {
            ["total_volume"] = state.Volumes.All.Count - member.MissingVolumes,
            ["idle_volume"] = state.Volumes.Count(VolumeStatus.Idle),
            ["can_alloc_volume"] = state.CountAllocatable(member),
            ["active_volume"] = state.Volumes.Count(VolumeStatus.Active),
            ["lock_volume"] = state.Volumes.Count(VolumeStatus.Lock),
            ["unlocking_volume"] = state.Volumes.Count(VolumeStatus.Unlocking),
            ["writable_space"] = state.Options.Has(Difference.WritableVolumeSpace)
                ? state.Volumes.All.Sum(volume => Volume.Size - volume.Used)
                : null,
        }.OmitNulls();
        return stat;
    }

    private static JsonObject CreateRaft(SimulationState state, Member member, RandomSource random)
    {
        var commit = member.Role == Role.Leader ? member.LastIndex : member.AppliedIndex;
        var backlog = Math.Min(member.ApplyBacklog, commit);
        var raft = new JsonObject
        {
            [Name("nodeId")] = member.Id,
            ["term"] = member.Term,
            ["vote"] = member.Vote,
            ["commit"] = commit,
            ["leader"] = member.Leader,
            [Name("raftState")] = $"State{member.Role}",
            ["applied"] = commit - backlog,
            [Name("raftApplied")] = commit,
            ["transferee"] = member.Transferee,
            [Name("applyingLength")] = !state.Options.Has(Difference.ApplyQueue) ? null : Math.Min(backlog, 128),
        }.OmitNulls();
        raft["peers"] =
            member.Role == Role.Leader
                ? new JsonArray([.. random.Shuffle(member.Peers).Select(peer => CreatePeer(peer.Key, peer.Value))])
                : null;
        return raft;

        string Name(string released) =>
            state.Options.Has(Difference.SnakeCase) ? JsonNamingPolicy.SnakeCaseLower.ConvertName(released) : released;

        JsonObject CreatePeer(ulong id, Progress peer)
        {
            var other = state.Raft.Find(id)!;
            return new()
            {
                ["id"] = id,
                ["host"] = other.RaftHost,
                ["match"] = other == member ? other.LastIndex : peer.Match,
                ["next"] = other == member ? other.LastIndex + 1 : peer.Next,
                ["state"] =
                    peer.PendingSnapshot > 0 ? "StateSnapshot"
                    : peer.Probing ? "StateProbe"
                    : "StateReplicate",
                ["paused"] = peer.Probing || peer.PendingSnapshot > 0,
                [Name("pendingSnapshot")] = peer.PendingSnapshot,
                ["active"] = peer.Active && state.Now >= peer.ActiveFrom,
                [Name("isLearner")] = other.Learner,
                [Name("isInflightFull")] = false,
                [Name("inflightCount")] = 0,
            };
        }
    }
}
