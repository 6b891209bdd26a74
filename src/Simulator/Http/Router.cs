namespace ClustermgrSimulator.Http;

/// <summary>Applies hangs, latency, the token check, faults and forwarding before a request reaches its
/// endpoint.</summary>
internal sealed class Router(SimulationState state)
{
    private readonly ReadEndpoints _reads = new(state);
    private readonly WriteEndpoints _writes = new(state);
    private readonly DiskEndpoints _disks = new(state);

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
        return answer is null ? null : BodyFaults.Apply(member.Faults, answer);
    }

    private SimulatedAnswer? Route(PendingRequest pending, Member member) =>
        (pending.Request.Method, pending.Request.Path) switch
        {
            ("GET", "/stat") => Stat(pending, member),
            ("GET", "/config/get") => Read(pending, member, _reads.ConfigGet),
            ("GET", "/disk/list") => Read(pending, member, _reads.DiskList),
            ("GET", "/disk/droppinglist") => Read(pending, member, _reads.DroppingList),
            ("GET", "/service/list") => Read(pending, member, _reads.ServiceList),
            ("GET", "/service/get") => Read(pending, member, _reads.ServiceGet),
            ("GET", "/volume/unit/list") => Read(pending, member, _reads.UnitList),
            ("GET", "/volume/list") => Read(pending, member, _reads.VolumeList),
            ("GET", "/v2/volume/list") => Read(pending, member, _reads.VolumeListV2),
            ("GET", "/shardnode/disk/list") when state.Options.Version == ServerVersion.Master => Read(
                pending,
                member,
                _reads.ShardnodeDiskList
            ),
            ("POST", "/config/set") => Write(pending, member, _writes.ConfigSet),
            ("POST", "/config/delete") => Write(pending, member, _writes.ConfigDelete),
            ("POST", "/service/unregister") => Write(pending, member, _writes.ServiceUnregister),
            ("POST", "/volume/unlock") => Write(pending, member, _writes.VolumeUnlock),
            ("POST", "/disk/set") => Write(pending, member, _disks.Set),
            ("POST", "/disk/access") => Write(pending, member, _disks.Access),
            ("POST", "/disk/drop") => Write(pending, member, _disks.Drop),
            ("POST", "/shardnode/disk/set") => Write(pending, member, _disks.SetOfShardnode),
            ("POST", "/member/add") => Write(pending, member, _writes.MemberAdd),
            ("POST", "/member/remove") => Write(pending, member, _writes.MemberRemove),
            ("POST", "/leadership/transfer") => Write(pending, member, _writes.LeadershipTransfer),
            _ => SimulatedAnswer.UnknownPath,
        };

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
    private SimulatedAnswer? Read(
        PendingRequest pending,
        Member member,
        Func<Member, SimulatedRequest, SimulatedAnswer> read
    )
    {
        if (ReadEndpoints.Validate(pending.Request) is { } invalid)
        {
            return invalid;
        }
        var quorum = state.Raft.ServingLeader is { } leader && member.Follows(leader);
        if (quorum && state.Now >= member.ReadsFrom)
        {
            return read(member, pending.Request);
        }
        var end = pending.Begun + Timings.ReadTimeout;
        if (state.Now < end)
        {
            return Wait(pending, quorum && member.ReadsFrom < end ? member.ReadsFrom : end);
        }
        return state.Options.Version == ServerVersion.V32 && pending.Request.Path == "/config/get"
            ? SimulatedAnswer.Json(200, "\"\"")
            : SimulatedAnswer.Error(908, "raft read index error");
    }

    private SimulatedAnswer? Write(
        PendingRequest pending,
        Member member,
        Func<Member, SimulatedRequest, SimulatedAnswer> write
    )
    {
        return member.Role == Role.Leader ? Commit(member) : Forward(pending, Commit);

        SimulatedAnswer? Commit(Member leader)
        {
            var end = pending.Begun + Timings.ReadTimeout;
            return state.Raft.HasQuorum(leader) ? write(leader, pending.Request)
                : state.Now < end ? Wait(pending, end)
                : SimulatedAnswer.Error(906, "raft propose error");
        }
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
