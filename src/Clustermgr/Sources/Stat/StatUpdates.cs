using Clustermgr.Client;

namespace Clustermgr.Sources.Stat;

/// <summary>Applies a member's response to /stat to the snapshot.</summary>
public static class StatUpdates
{
    extension(ClusterSnapshot before)
    {
        public ClusterSnapshot Apply(int index, Answer<StatReading> answer)
        {
            var member = before.Members[index];
            StatReading? forwarded = null;
            if (answer.Value is { Raft: var raft })
            {
                if (raft.Term != member.Term)
                {
                    member = member with { Term = raft.Term, TermSince = before.PolledOnce ? answer.At : null };
                }
                var answered = member with { Reading = answer.Value, RequestedAt = answer.At - answer.Took };
                before = before.CompareCommits(answered, answer.At);
                if (ForeignMembers.Describe(before, answered) is { } reason)
                {
                    answer = answer with { Outcome = Outcome.OtherCluster, Value = null, Detail = reason };
                }
            }
            if (answer.Value is { } reading && MemberIdentity.ForwardedFrom(before, index, reading) is { } other)
            {
                forwarded = reading;
                answer = answer with
                {
                    Outcome = Outcome.Forwarded,
                    Value = null,
                    Detail = $"answered with the body of {other} (node_id {reading.Raft.NodeId})",
                };
            }
            var sameOutcomes = member.Outcome == answer.Outcome ? member.ConsecutiveOutcomes + 1 : 1;
            var hasUpChanged = member.Outcome is null || member.Up != (answer.Outcome == Outcome.Ok);
            var now = (
                answer.Value is { } own
                    ? ApplyAnswer(member, DropUncountedSpace(before, own), answer.At - answer.Took)
                    : ApplyFailure(member, before.Settings)
            ) with
            {
                Forwarded = forwarded,
                Latency = answer.Outcome switch
                {
                    // Timeouts followed by a success count as one slow response.
                    Outcome.Ok when member.Outcome == Outcome.Timeout => member
                        .Latency.Add(TimeSpan.MaxValue)
                        .Add(answer.Took, answer.WasLate),
                    Outcome.Ok => member.Latency.Add(answer.Took, answer.WasLate),
                    Outcome.Timeout => member.Latency,
                    _ => default,
                },
                Unresponsiveness =
                    answer.Outcome != Outcome.Timeout ? answer.Unresponsiveness
                    : member.Unresponsiveness == Unresponsiveness.Hangs ? Unresponsiveness.Hangs
                    : answer.Unresponsiveness ?? member.Unresponsiveness,
                Outcome = answer.Outcome,
                Detail = answer.Detail,
                Reason = answer.Reason ?? "",
                AddressHint = answer.AddressHint,
                ConsecutiveOutcomes = sameOutcomes,
                ReportedOutcome =
                    hasUpChanged || sameOutcomes >= Thresholds.ReportAfterPolls
                        ? answer.Outcome
                        : member.ReportedOutcome,
                Since = hasUpChanged ? answer.At : member.Since,
                HasChanged = member.HasChanged || (hasUpChanged && member.Outcome is not null),
                RefusedAt = answer.Outcome == Outcome.Refused ? answer.At : member.RefusedAt,
                LastRespondedAt = answer.Outcome is Outcome.Refused or Outcome.Timeout or Outcome.Dns
                    ? member.LastRespondedAt
                    : answer.At,
            };
            var next =
                now.Outcome == Outcome.OtherCluster
                    ? before.WithForeign(index, now)
                    : before with
                    {
                        Members = before.Members.SetItem(index, now),
                    };
            next = next.CountRequest(index, Endpoint.Stat, answer.Outcome, answer.At, answer.Took)
                .WithoutForeignMembers();
            if (Leadership.HighestTerm(next) is { } term && term != before.HighestTermSeen?.Term)
            {
                next = next with { HighestTermSeen = new(term, before.PolledOnce ? next.At : null) };
            }

            if (Leadership.FindNamedLeaders(next) is { } claimed)
            {
                next = next with { LastNamedLeader = claimed.FirstOrDefault() };
            }
            return ReferenceEquals(Leadership.FindLeader(next), next.Members[index])
                ? ApplyLeaderList(next, next.Members[index].Reading!, answer.At)
                : next;
        }
    }

    /// <summary>A cluster was installed anew if its leader has no volumes, and each other member answers the same. An
    /// exporter that does not read all voters cannot tell.</summary>
    private static bool IsNew(ClusterSnapshot snapshot, StatReading reading) =>
        reading.Raft.State == RaftState.Leader
        && snapshot.Members.Length >= reading.Raft.Peers.Count(peer => peer.Learner is not true)
        && snapshot.Members.All(member =>
            member.NodeId == reading.Raft.NodeId || member is { Up: true, Reading.Volumes: not { Total: > 0 } }
        );

    /// <summary>Volumes, or the leader's earlier statistics, prove that a cluster has disks.</summary>
    private static StatReading DropUncountedSpace(ClusterSnapshot snapshot, StatReading reading) =>
        reading.Blobnodes is { Disks: 0, Total: 0, Writable: 0 }
        && (
            reading.Volumes?.Total > 0
            || (snapshot.RecentStatistics?.Blobnodes?.Writable > 0 && !IsNew(snapshot, reading))
        )
            ? reading with
            {
                Blobnodes = null,
                Shardnodes = null,
                IsUncounted = true,
            }
            : reading;

    private static MemberRecord ApplyAnswer(MemberRecord member, StatReading reading, DateTimeOffset requestedAt)
    {
        var leader = reading.Raft.Leader;
        var changed = leader != 0 && member.LastLeader is { } last && last != leader;
        var hasBacklog = reading.Raft.Commit > reading.Raft.Applied;
        var isUnchanged = reading.Raft.Applied == member.Reading?.Raft.Applied;
        var volumes = member.Reading is null ? null : member.VolumeCount;
        return member with
        {
            Reading = reading,
            RequestedAt = requestedAt,
            ConsecutiveFailures = 0,
            NodeId = reading.Raft.NodeId,
            IsNodeIdProven = member.IsNodeIdProven || MemberIdentity.Proves(member, reading),
            LastLeader = leader == 0 ? member.LastLeader : leader,
            LastLeaderHost = leader == 0 ? member.LastLeaderHost : reading.LeaderHost,
            LeaderChanges = member.LeaderChanges + (changed ? 1 : 0),
            NoSpaceSince = reading.Blobnodes?.Writable is <= 0 ? member.NoSpaceSince ?? requestedAt : null,
            WasReadOnly = reading.ReadOnly is true,
            HadSpace = member.HadSpace || reading.Blobnodes?.Writable is > 0,
            VolumeCount = VolumeCount.From(reading, requestedAt, volumes),
            PreviousVolumeCount = volumes,
            NotAppliedSince =
                !hasBacklog ? null
                : isUnchanged ? member.NotAppliedSince ?? requestedAt
                : requestedAt,
            HasApplied = !hasBacklog || (isUnchanged ? member.HasApplied : member.Reading is not null),
        };
    }

    private static MemberRecord ApplyFailure(MemberRecord member, AnalysisSettings settings)
    {
        var failures = member.ConsecutiveFailures + 1;
        return member with
        {
            ConsecutiveFailures = failures,
            Reading = failures >= settings.StaleAfter ? null : member.Reading,
        };
    }

    /// <summary>Stores the data that only a leader reports, so that it survives the loss of the leader.</summary>
    private static ClusterSnapshot ApplyLeaderList(ClusterSnapshot snapshot, StatReading leader, DateTimeOffset at)
    {
        // After a long time without a leader, the recorded inactivity of peers is outdated.
        var isContinued =
            snapshot.LastVoters is not null && at - snapshot.LastStatisticsAt < Thresholds.ElectionEndsWithin;
        // Until a new leader has counted, the previous counts let the analysis go on finding failed disks and hosts.
        var previous = snapshot.LastStatistics;
        snapshot = snapshot with
        {
            LastStatistics = leader.IsUncounted
                ? leader with
                {
                    Blobnodes = previous?.Blobnodes,
                    Shardnodes = previous?.Shardnodes,
                }
                : leader,
            LastStatisticsAt = at,
        };
        if (leader.Raft.Peers.IsEmpty)
        {
            return snapshot;
        }
        // A new leader reports every peer as inactive for one election timeout, so restart the inactivity runs.
        var newLeader = snapshot.LastVoters?.Term != leader.Raft.Term;
        var inactive = isContinued ? snapshot.Inactive : [];
        foreach (var peer in leader.Raft.Peers)
        {
            if (peer.Active is not false || peer.Id == leader.Raft.NodeId)
            {
                inactive = inactive.Remove(peer.Id);
                continue;
            }
            var isKnown = inactive.TryGetValue(peer.Id, out var run);
            bool? before =
                isKnown ? run.IsActive
                : isContinued ? true
                : null;
            inactive = inactive.SetItem(
                peer.Id,
                isKnown && !newLeader
                    ? run with
                    {
                        Latest = at,
                        Readings = run.Readings + 1,
                    }
                    : new Inactivity(at, at, 1, before)
            );
        }
        return snapshot with
        {
            Inactive = inactive,
            LastVoters = new VoterList(
                leader.Raft.Term,
                [.. leader.Raft.Peers.Where(peer => peer.Learner is not true).Select(peer => peer.Id)],
                [.. leader.Raft.Peers.Where(peer => peer.Learner is true).Select(peer => peer.Id)]
            ),
        };
    }
}
