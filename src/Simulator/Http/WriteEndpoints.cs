namespace ClustermgrSimulator.Http;

/// <summary>The POST endpoints of clustermgr. They run only on a leader with a quorum.</summary>
internal sealed class WriteEndpoints(SimulationState state)
{
    private const ulong LearnerType = 1,
        NormalType = 2;

    /// <summary>Stores any value: clustermgr does not check that a task switch is true or false.</summary>
    public SimulatedAnswer ConfigSet(SimulatedRequest request)
    {
        var body = request.Fields;
        return body.GetText("key") is not { Length: > 0 } key || body.GetText("value") is not { } value
                ? SimulatedAnswer.IllegalArguments
            : state.SetSwitch(key, value) ? SimulatedAnswer.Empty(200)
            : SimulatedAnswer.ProposeError;
    }

    public SimulatedAnswer MemberAdd(SimulatedRequest request)
    {
        var body = request.Fields;
        var type = body.GetNumber("member_type");
        if (
            body.GetNumber("peer_id") is not (> 0 and var id)
            || body.GetText("host") is not { Length: > 0 } host
            || type is not (LearnerType or NormalType)
        )
        {
            return SimulatedAnswer.IllegalArguments;
        }
        if (state.Raft.Members.Exists(m => m.Listed && (m.Id == id || m.RaftHost == host)))
        {
            return SimulatedAnswer.Error(910, "duplicated member info");
        }
        if (body.GetText("node_host") is not { Length: > 0 } node)
        {
            return SimulatedAnswer.IllegalArguments;
        }
        state.Add(id, node.Split("://")[^1], host, learner: type == LearnerType);
        return SimulatedAnswer.Empty(200);
    }

    /// <summary>Removes a member. Like clustermgr, it does not check that a quorum remains.</summary>
    public SimulatedAnswer MemberRemove(Member leader, SimulatedRequest request)
    {
        if (FindPeer(request) is not { } member)
        {
            return SimulatedAnswer.IllegalArguments;
        }
        if (member == leader)
        {
            return SimulatedAnswer.Error(400, "Request Not Allow");
        }
        state.Raft.Remove(member);
        return SimulatedAnswer.Empty(200);
    }

    /// <summary>Starts a leadership transfer. Status 200 does not mean that the transfer has completed.</summary>
    public SimulatedAnswer LeadershipTransfer(SimulatedRequest request)
    {
        if (FindPeer(request) is not { } target)
        {
            return SimulatedAnswer.IllegalArguments;
        }
        state.Raft.Transfer(target);
        return SimulatedAnswer.Empty(200);
    }

    public SimulatedAnswer ConfigDelete(SimulatedRequest request) =>
        state.SetSwitch(request.Text("key"), null) ? SimulatedAnswer.Empty(200) : SimulatedAnswer.ProposeError;

    public SimulatedAnswer ServiceUnregister(SimulatedRequest request)
    {
        var (name, host) = (request.Fields.GetText("name"), request.Fields.GetText("host"));
        var index = state.Services.FindIndex(service => service.Name == name && service.Host == host);
        if (index < 0)
        {
            return SimulatedAnswer.IllegalArguments;
        }
        state.Services[index] = state.Services[index] with { IsRegistered = false };
        return SimulatedAnswer.Empty(200);
    }

    /// <summary>Handles /volume/unlock, which here changes only a volume in the unlocking state.</summary>
    public SimulatedAnswer VolumeUnlock(SimulatedRequest request)
    {
        if (state.Volumes.All.Find(volume => volume.Id == request.Fields.GetNumber("vid")) is not { } volume)
        {
            return SimulatedAnswer.IllegalArguments;
        }
        volume.Status = volume.Status == VolumeStatus.Unlocking ? VolumeStatus.Idle : volume.Status;
        return SimulatedAnswer.Empty(200);
    }

    private Member? FindPeer(SimulatedRequest request) =>
        request.Fields.GetNumber("peer_id") is { } id && state.Raft.Find(id) is { Listed: true } member ? member : null;
}
