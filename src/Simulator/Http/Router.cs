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
    public SimulatedAnswer? TryAnswer(PendingRequest inquiry)
    {
        var member = inquiry.Member;
        if (member.Hung)
        {
            return null;
        }
        if (state.Now < inquiry.Begun)
        {
            return Wait(inquiry, inquiry.Begun);
        }
        var accepted =
            !member.Faults.RefuseTokens
            && (state.Options.Secret is not { } secret || Authentication.Accepts(inquiry.Request, secret));
        if (!accepted)
        {
            return SimulatedAnswer.Empty(403);
        }
        state.Raft.AdvanceLog();
        return (inquiry.Request.Method == "POST" ? member.Faults.Writes : WriteFault.None) switch
        {
            WriteFault.Ignore => SimulatedAnswer.Empty(200),
            WriteFault.CutBefore => SimulatedAnswer.Reset,
            WriteFault.CutAfter => Answer(inquiry) is null ? null : SimulatedAnswer.Reset,
            _ => Answer(inquiry),
        };
    }

    private SimulatedAnswer? Wait(PendingRequest inquiry, DateTimeOffset until)
    {
        inquiry.Retry = state.Clock.Schedule(until - state.Now, () => { });
        return null;
    }

    private SimulatedAnswer? Answer(PendingRequest inquiry)
    {
        var member = inquiry.Member;
        var forwards = member.Faults.ForwardAsSick || state.Now < member.SnapshotUntil;
        var answer =
            forwards && member.Role != Role.Leader
                ? Forward(inquiry, leader => Route(inquiry, leader))
                : Route(inquiry, member);
        return answer is null ? null : BodyFaults.Apply(member.Faults, answer);
    }

    private SimulatedAnswer? Route(PendingRequest inquiry, Member member) =>
        (inquiry.Request.Method, inquiry.Request.Path) switch
        {
            ("GET", "/stat") => Stat(inquiry, member),
            ("GET", "/config/get") => Read(inquiry, member, _reads.ConfigGet),
            ("GET", "/disk/list") => Read(inquiry, member, _reads.DiskList),
            ("GET", "/disk/droppinglist") => Read(inquiry, member, _reads.DroppingList),
            ("GET", "/service/list") => Read(inquiry, member, _reads.ServiceList),
            ("GET", "/service/get") => Read(inquiry, member, _reads.ServiceGet),
            ("GET", "/volume/unit/list") => Read(inquiry, member, _reads.UnitList),
            ("GET", "/volume/list") => Read(inquiry, member, _reads.VolumeList),
            ("GET", "/v2/volume/list") => Read(inquiry, member, _reads.VolumeListV2),
            ("GET", "/shardnode/disk/list") when state.Options.Version == ServerVersion.Master => Read(
                inquiry,
                member,
                _reads.ShardnodeDiskList
            ),
            ("POST", "/config/set") => Write(inquiry, member, _writes.ConfigSet),
            ("POST", "/config/delete") => Write(inquiry, member, _writes.ConfigDelete),
            ("POST", "/service/unregister") => Write(inquiry, member, _writes.ServiceUnregister),
            ("POST", "/volume/unlock") => Write(inquiry, member, _writes.VolumeUnlock),
            ("POST", "/disk/set") => Write(inquiry, member, _disks.Set),
            ("POST", "/disk/access") => Write(inquiry, member, _disks.Access),
            ("POST", "/disk/drop") => Write(inquiry, member, _disks.Drop),
            ("POST", "/shardnode/disk/set") => Write(inquiry, member, _disks.SetOfShardnode),
            ("POST", "/member/add") => Write(inquiry, member, _writes.MemberAdd),
            ("POST", "/member/remove") => Write(inquiry, member, _writes.MemberRemove),
            ("POST", "/leadership/transfer") => Write(inquiry, member, _writes.LeadershipTransfer),
            _ => SimulatedAnswer.UnknownPath,
        };

    /// <summary>Handles /stat from the member's local state. A new leader first confirms its leadership, once for all
    /// waiting requests. If that times out, they fail with status 908 and later requests succeed.</summary>
    private SimulatedAnswer? Stat(PendingRequest inquiry, Member member)
    {
        var confirms = member.Role == Role.Leader && inquiry.Begun < member.ReadsFrom;
        return confirms && state.Now < member.ReadsFrom ? Wait(inquiry, member.ReadsFrom)
            : confirms && member.ReadsFrom - member.ElectedAt >= Timings.ReadTimeout ? NoLeader(908)
            : _reads.Stat(inquiry.Member, member);
    }

    /// <summary>Handles a linearizable read, which waits for a quorum or times out.</summary>
    private SimulatedAnswer? Read(
        PendingRequest inquiry,
        Member member,
        Func<Member, SimulatedRequest, SimulatedAnswer> read
    )
    {
        if (ReadEndpoints.Validate(inquiry.Request) is { } invalid)
        {
            return invalid;
        }
        var quorum = state.Raft.ServingLeader is { } leader && member.Follows(leader);
        if (quorum && state.Now >= member.ReadsFrom)
        {
            return read(member, inquiry.Request);
        }
        var end = inquiry.Begun + Timings.ReadTimeout;
        if (state.Now < end)
        {
            return Wait(inquiry, quorum && member.ReadsFrom < end ? member.ReadsFrom : end);
        }
        return state.Options.Version == ServerVersion.V32 && inquiry.Request.Path == "/config/get"
            ? SimulatedAnswer.Json(200, "\"\"")
            : SimulatedAnswer.Error(908, "raft read index error");
    }

    private SimulatedAnswer? Write(
        PendingRequest inquiry,
        Member member,
        Func<Member, SimulatedRequest, SimulatedAnswer> write
    )
    {
        return member.Role == Role.Leader ? Commit(member) : Forward(inquiry, Commit);

        SimulatedAnswer? Commit(Member leader)
        {
            var end = inquiry.Begun + Timings.ReadTimeout;
            return state.Raft.HasQuorum(leader) ? write(leader, inquiry.Request)
                : state.Now < end ? Wait(inquiry, end)
                : SimulatedAnswer.Error(906, "raft propose error");
        }
    }

    private SimulatedAnswer? Forward(PendingRequest inquiry, Func<Member, SimulatedAnswer?> then)
    {
        var member = inquiry.Member;
        if (member.Leader == 0)
        {
            return NoLeader(907);
        }
        if (state.Raft.Find(member.Leader) is not { Listening: true } leader)
        {
            return SimulatedAnswer.Empty(502);
        }
        var end = inquiry.Begun + Timings.ForwardTimeout;
        return member.Reaches(leader) ? then(leader)
            : state.Now < end ? Wait(inquiry, end)
            : SimulatedAnswer.Empty(502);
    }

    private static SimulatedAnswer NoLeader(int status) =>
        SimulatedAnswer.Json(status, "{\"Status\":" + status + ",\"Code\":\"\",\"Err\":{}}");
}
