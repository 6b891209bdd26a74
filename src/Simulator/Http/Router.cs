namespace ClustermgrSimulator.Http;

/// <summary>Applies hangs, latency, the token check, faults and forwarding before a request reaches its
/// endpoint.</summary>
internal sealed class Router(SimulationState state)
{
    private readonly ReadEndpoints _reads = new(state);
    private readonly WriteEndpoints _writes = new(state);

    private Timings Timings => state.Options.Timings;

    /// <summary>Returns the response, or null if the request must wait. The caller tries again after each state change,
    /// and when <see cref="PendingRequest.Retry"/> fires.</summary>
    public SimulatedAnswer? TryAnswer(PendingRequest pending)
    {
        var member = pending.Member;
        if (member.Hung)
        {
            return null;
        }
        if (state.Now < pending.Begun)
        {
            return Wait(pending, pending.Begun);
        }
        var accepted =
            !member.Faults.RefuseTokens
            && (state.Options.Secret is not { } secret || Authentication.Accepts(pending.Request, secret));
        if (!accepted)
        {
            return SimulatedAnswer.Empty(403);
        }
        state.Raft.AdvanceLog();
        return (pending.Request.Method == "POST" ? member.Faults.Writes : WriteFault.None) switch
        {
            WriteFault.Ignore => SimulatedAnswer.Empty(200),
            WriteFault.CutBefore => SimulatedAnswer.Reset,
            WriteFault.CutAfter => Answer(pending) is null ? null : SimulatedAnswer.Reset,
            _ => Answer(pending),
        };
    }

    private SimulatedAnswer? Wait(PendingRequest pending, DateTimeOffset until)
    {
        pending.Retry = state.Clock.Schedule(until - state.Now, () => { });
        return null;
    }

    private SimulatedAnswer? Answer(PendingRequest pending)
    {
        var member = pending.Member;
        var forwards = member.Faults.ForwardAsSick || state.Now < member.SnapshotUntil;
        var answer =
            forwards && member.Role != Role.Leader
                ? Forward(pending, leader => Route(pending, leader))
                : Route(pending, member);
        return answer is null ? null : BodyFaults.Apply(member.Faults.Body, answer);
    }

    private SimulatedAnswer? Route(PendingRequest pending, Member member)
    {
        var (request, inventory) = (pending.Request, state.Inventory);
        return (request.Method, request.Path) switch
        {
            ("GET", "/stat") => Stat(pending, member),
            ("GET", "/config/get") => Read(() => _reads.ConfigGet(request)),
            ("GET", "/disk/list") => Read(() => _reads.DiskList(member, inventory.Disks, request)),
            ("GET", "/disk/droppinglist") => Read(() => _reads.DroppingList(member)),
            ("GET", "/service/list") => Read(_reads.ServiceList),
            ("GET", "/service/get") => Read(() => _reads.ServiceGet(member, request)),
            ("GET", "/volume/unit/list") => Read(() => _reads.UnitList(request)),
            ("GET", "/kv/list") => Read(() => _reads.JobList(request)),
            ("GET", "/volume/list") => Read(() => _reads.VolumeList(member, request)),
            ("GET", "/v2/volume/list") => Read(() => _reads.VolumeListV2(member, request)),
            ("GET", "/shardnode/disk/list") when state.Options.Has(Difference.Shardnodes) => Read(() =>
                _reads.DiskList(member, inventory.ShardnodeDisks, request)
            ),
            ("POST", "/config/set") => Write(_ => _writes.ConfigSet(request)),
            ("POST", "/cluster/set") when state.Options.Has(Difference.ReadOnlyKey) => Write(_ =>
                state.SetSwitch(SimulationState.ReadOnlyKey, request.Text("readonly"))
                    ? SimulatedAnswer.Empty(200)
                    : SimulatedAnswer.ProposeError
            ),
            ("POST", "/config/delete") => Write(_ => _writes.ConfigDelete(request)),
            ("POST", "/service/unregister") => Write(_ => _writes.ServiceUnregister(request)),
            ("POST", "/volume/unlock") => Write(_ => _writes.VolumeUnlock(request)),
            ("POST", "/disk/set") => Write(_ => DiskEndpoints.Set(inventory.Disks, request)),
            ("POST", "/disk/access") => Write(_ => DiskEndpoints.Access(inventory.Disks, request)),
            ("POST", "/disk/drop") => Write(_ => DiskEndpoints.Drop(inventory.Disks, request)),
            ("POST", "/shardnode/disk/set") => Write(_ => DiskEndpoints.Set(inventory.ShardnodeDisks, request)),
            ("POST", "/member/add") => Write(_ => _writes.MemberAdd(request)),
            ("POST", "/member/remove") => Write(leader => _writes.MemberRemove(leader, request)),
            ("POST", "/leadership/transfer") => Write(_ => _writes.LeadershipTransfer(request)),
            _ => SimulatedAnswer.UnknownPath,
        };

        SimulatedAnswer? Read(Func<SimulatedAnswer> read) =>
            ReadEndpoints.Validate(request) ?? ReadWithQuorum(pending, member, read);

        SimulatedAnswer? Write(Func<Member, SimulatedAnswer> write) =>
            member.Role == Role.Leader
                ? Commit(pending, member, write)
                : Forward(pending, leader => Commit(pending, leader, write));
    }

    /// <summary>Handles /stat from the member's local state. A new leader first confirms its leadership, once for all
    /// waiting requests. If that times out, they fail with status 908 and later requests succeed.</summary>
    private SimulatedAnswer? Stat(PendingRequest pending, Member member)
    {
        var confirms = member.Role == Role.Leader && pending.Begun < member.ReadsFrom;
        return confirms && state.Now < member.ReadsFrom ? Wait(pending, member.ReadsFrom)
            : confirms && member.ReadsFrom - member.ElectedAt >= Timings.ReadTimeout ? NoLeader(908)
            : _reads.Stat(pending.Member, member);
    }

    /// <summary>Handles a linearizable read, which waits for a quorum or times out.</summary>
    private SimulatedAnswer? ReadWithQuorum(PendingRequest pending, Member member, Func<SimulatedAnswer> read)
    {
        var quorum = state.Raft.ServingLeader is { } leader && member.Follows(leader);
        if (quorum && state.Now >= member.ReadsFrom)
        {
            return read();
        }
        var end = pending.Begun + Timings.ReadTimeout;
        if (state.Now < end)
        {
            return Wait(pending, quorum && member.ReadsFrom < end ? member.ReadsFrom : end);
        }
        return state.Options.Has(Difference.EmptySwitchOnError) && pending.Request.Path == "/config/get"
            ? SimulatedAnswer.Json(200, "\"\"")
            : SimulatedAnswer.Error(908, "raft read index error");
    }

    private SimulatedAnswer? Commit(PendingRequest pending, Member leader, Func<Member, SimulatedAnswer> write)
    {
        var end = pending.Begun + Timings.ReadTimeout;
        return state.Raft.HasQuorum(leader) ? write(leader)
            : state.Now < end ? Wait(pending, end)
            : SimulatedAnswer.ProposeError;
    }

    private SimulatedAnswer? Forward(PendingRequest pending, Func<Member, SimulatedAnswer?> then)
    {
        var member = pending.Member;
        if (member.Leader == 0)
        {
            return NoLeader(907);
        }
        if (state.Raft.Find(member.Leader) is not { Listening: true } leader)
        {
            return SimulatedAnswer.Empty(502);
        }
        var end = pending.Begun + Timings.ForwardTimeout;
        return member.Reaches(leader) ? then(leader)
            : state.Now < end ? Wait(pending, end)
            : SimulatedAnswer.Empty(502);
    }

    private static SimulatedAnswer NoLeader(int status) =>
        SimulatedAnswer.Json(status, "{\"Status\":" + status + ",\"Code\":\"\",\"Err\":{}}");
}
