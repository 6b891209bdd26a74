using Clustermgr.Analysis;
using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Analysis.Members;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Switches;

namespace Clustermgr.Admin.Disks;

/// <summary>Checks whether disks can safely be taken out of use. clustermgr has no such checks: it marks a healthy disk
/// as broken on request, even if the disk's volume units fit nowhere else.</summary>
/// <param name="call">Builds the full command line for a subcommand on the same cluster.</param>
public sealed class DiskGuards(DiskSurvey survey, Func<string, string> call)
{
    private const int MaxNames = 20;

    private readonly DiskChangeRequest _order = survey.Order;
    private readonly ImmutableArray<ListedDisk> _targets = survey.Targets;

    private DiskReading First => _targets[0].Disk;

    /// <summary>Whether all target disks are failed or hung, so that marking them broken costs no redundancy. A
    /// disk that is held back can still serve reads.</summary>
    private bool AreTargetsDead =>
        !IsAnyHeldBack && _targets.All(disk => disk.Measured.Health is DiskHealth.Failed or DiskHealth.Hung);

    private bool IsAnyHeldBack =>
        _order.IsOfShardnode is not true
        && _targets.Any(target => survey.Analysis.Storage.Health.MayBeHeldBack(target.Disk.Id));

    private string Subject => _order.Disk is { } disk ? $"{disk}" : $"--host={ShellText.Quote(_order.Host)}";

    /// <summary>Returns an error if the disk selection is ambiguous, or matches no changeable disk; otherwise
    /// null.</summary>
    public string? FindSelectionError()
    {
        var (kind, other) = _order.IsOfShardnode is true ? ("shardnode", "blobnode") : ("blobnode", "shardnode");
        var what = _order.Disk is { } id ? $"disk {id}" : $"the address {_order.Host}";
        var named = survey.Named;
        if (named.IsEmpty)
        {
            return survey.Namesake is not { } found ? $"no {kind} has {what}; see {call("disk list")}"
                : _order.Change != DiskChange.Broken
                    ? $"{found.Disk.Host} is a shardnode, whose disks can only be set broken"
                : $"this fits {other} {found.Disk.Host} and no {kind}; specify --node-type={other}";
        }
        if (_order is { Change: DiskChange.Broken, IsOfShardnode: null } && survey.Namesake is { } namesake)
        {
            return "blobnodes and shardnodes number their disks separately: this fits blobnode "
                + $"{named[0].Disk.Host} and shardnode "
                + $"{namesake.Disk.Host}; specify --node-type=blobnode or --node-type=shardnode";
        }
        if (named.Select(listed => listed.Disk.Host).Distinct().ToList() is { Count: > 1 } hosts)
        {
            return $"{_order.Host} has several {kind}s; name one: {string.Join(", ", hosts)}";
        }
        return _targets.IsEmpty && !named.Any(listed => _order.IsDone(listed.State))
            ? string.Join("; ", DescribeUnchangeable())
            : null;
    }

    /// <param name="task">The switch of the background task that would move the disks' units.</param>
    /// <param name="units">The effect on volumes; null if the scan failed or was not needed.</param>
    public GuardResult Check(SwitchReading task, VolumeImpactForecast? units)
    {
        string?[] forcible =
        [
            _order.MovesUnits && IsAnyHeldBack
                ? $"{First.Host} holds back its failing disks on purpose: let the other repairs finish, and it "
                    + "marks them broken itself"
                : null,
            _order.Change == DiskChange.Broken && !AreTargetsDead && !IsAnyHeldBack ? FindSignOfLife() : null,
            _order.Change == DiskChange.Drop && AreTargetsDead
                ? $"a drop would have to read a disk that does not work; run {call($"disk broken {Subject}")}"
                : null,
            _order.Change == DiskChange.Drop && _targets[0].IsExpired
                ? $"{First.Host} has an expired heartbeat: start it, or set its disks broken if it is lost for good"
                : null,
            FindStoppedWrites(),
            _order.MovesUnits
            && survey.Analysis.Snapshot.Reads.Unread.FirstOrDefault(source => source.Group == UnreadSource.Blobnodes)
                is { } unread
                ? $"{unread.Text}, so other disks may be hung or failing"
                : null,
            _order.MovesUnits && !AreTargetsDead ? FindBrokenElsewhere() : null,
        ];
        // A hung disk blocks the creation of volumes until it is marked broken, even if its repair has to wait.
        var delays = _order.MovesUnits ? FindDelays(task, units).ToList() : [];
        var mayWait = _order.Change == DiskChange.Broken && AreTargetsDead;
        return new(
            [
                .. FindWritableToDrop(),
                .. forcible.OfType<string>().Select(text => new Objection(text, Forcible: true)),
                .. _order is { MovesUnits: true, IsOfShardnode: not true } ? CheckUnits(units) : [],
                .. mayWait ? [] : delays,
            ],
            [
                .. DescribeUnchangeable().Select(text => $"left out: {text}"),
                .. DescribeConsequences(),
                .. mayWait ? delays.Select(delay => $"the repair will wait: {delay.Text}") : [],
            ]
        );
    }

    private IEnumerable<string> DescribeUnchangeable() =>
        survey
            .Named.Where(listed => !listed.IsInUse && !_order.IsDone(listed.State))
            // clustermgr lists repaired and dropped disks forever, so mention them only if no other disk matches.
            .Where(listed => _targets.IsEmpty || listed.State is not (DiskState.Repaired or DiskState.Dropped))
            .GroupBy(listed => listed.State.Name, StringComparer.Ordinal)
            .Select(same => $"{DiskSurvey.NameWithVerb([.. same])} {same.Key}, which cannot be undone");

    private IEnumerable<string> DescribeConsequences()
    {
        foreach (var disk in survey.Analysis.Storage.Health.Get(DiskHealth.Suspect))
        {
            yield return $"disk {disk.Id} is suspect: it completed no operation in 2 s, so its units count as lost";
        }
        if (_order.Change == DiskChange.Broken)
        {
            yield return "this cannot be undone, and clients do not read a broken disk any more";
        }
        if (_order.Change == DiskChange.Drop)
        {
            yield return "this cannot be undone, and no new disk can take the path of a dropped one";
        }
        if (_order.IsOfShardnode is true)
        {
            yield return "clustermgr does not report which shardnode has expired, "
                + "nor whether its shards have other copies";
        }
        else if (_order.Change != DiskChange.Broken && survey.Namesake is { } namesake)
        {
            yield return $"this is about blobnode {First.Host}, not about shardnode {namesake.Disk.Host}";
        }
    }

    private IEnumerable<Objection> FindWritableToDrop()
    {
        if (
            _order.Change == DiskChange.Drop
            && _targets.RemoveAll(target => target.State != DiskState.Normal) is { IsEmpty: false } writable
        )
        {
            yield return new(
                $"{DiskSurvey.NameWithVerb(writable)} not read-only, as clustermgr requires; first run "
                    + $"{call($"disk readonly on {Subject}")}"
            );
        }
    }

    private string? FindSignOfLife()
    {
        if (_order.IsOfShardnode is true)
        {
            return $"shardnode {First.Host} may answer: nothing probes its disks, so check them yourself";
        }
        if (
            survey.Analysis.Snapshot.Hosts.All.FirstOrDefault(other =>
                other.Url != First.Host && _targets.Any(target => other.Probes.LoadedDisks.Contains(target.Disk.Id))
            ) is
            { } moved
        )
        {
            return $"the blobnode runs at {moved.Url} now, and serves the disks of {First.Host}: give it its old "
                + "address again, as the runbook BlobnodeDown says";
        }
        else if (survey.Analysis.Services.Hosts.Find(First.Host) is { Probes.MayBeHung: true })
        {
            return $"{First.Host} may only be hung: through proxy_url, a timeout does not prove that its host is off. "
                + "Check the host first, and restart the blobnode if it runs";
        }
        else if (
            survey.Analysis.Services.Hosts.Find(First.Host) is var host
            && host is not { Liveness: Liveness.Unverified or Liveness.Unknown or Liveness.Retired }
        )
        {
            return host switch
            {
                { LostDisks: var lost } when _targets.All(target => lost.Any(disk => disk.Id == target.Disk.Id)) =>
                    null,
                { Liveness: Liveness.Down or Liveness.HostDown, ExpiredSince: not null } => null,
                { Liveness: Liveness.Foreign } =>
                    $"{First.Host} sends heartbeats, and another process answers at its address",
                { Liveness: Liveness.Hung } => $"{First.Host} is hung: restart it",
                { Liveness: Liveness.Down or Liveness.HostDown or Liveness.NotAccepting or Liveness.Starting } =>
                    $"{First.Host} accepts no connections, but its heartbeat is live: it may be restarting",
                _ =>
                    $"{First.Host} answers: only a disk that has expired, fails or is hung is set broken, and a healthy one "
                        + "is dropped",
            };
        }

        return FindBlockedHeartbeats(survey.Analysis) is { } reason ? $"{First.Host} may be running: {reason}" : null;
    }

    /// <summary>Returns why a member may be blocking heartbeats, or null. Without a probe, an expired heartbeat proves
    /// that a host is down only if every voter follows the leader or refuses connections.</summary>
    private static string? FindBlockedHeartbeats(ClusterAnalysis analysis)
    {
        var members = analysis.Snapshot.Members;
        if (
            analysis.Raft.Members.FirstOrDefault(member =>
                member.Http is not (HttpState.Answers or HttpState.Refused)
                || member.Raft is RaftStanding.Partitioned or RaftStanding.Removed
            ) is
            { Record: var suspect }
        )
        {
            var state = suspect.Up
                ? "does not follow the leader"
                : $"is not responding ({LabelNames.ToLabel(suspect.Outcome!.Value)})";
            return $"{suspect.Name} {state}, and may be blocking heartbeats; fix that first";
        }

        var unknown = analysis.Raft.Peers.Where(peer => peer is { IsVoter: true, Member: null }).ToList();
        return analysis.Raft.Peers.IsEmpty ? "no leader lists the voters, and one of them may be blocking heartbeats"
            : unknown.Exists(peer => peer.IsInContact) || unknown.Count > members.Count(member => member.NodeId is null)
                ? $"the HTTP address of {PeerLookup.Describe(analysis, unknown[^1].Row.Id)} is unknown, and it may be "
                    + "blocking heartbeats; list all members in the configuration"
            : null;
    }

    /// <summary>Returns an objection if the change would stop writes, or null. Each IDC needs a host with a free chunk
    /// for each of its units of a stripe; without host_aware, a disk for each unit is enough.</summary>
    private string? FindStoppedWrites()
    {
        if (_order.Change == DiskChange.Writable || _order.IsOfShardnode is true)
        {
            return null;
        }
        if (survey.Analysis.Snapshot.WidestCodeMode is not { } mode)
        {
            return "a code mode of the cluster is unknown, so this may stop all writes";
        }
        var before = survey.All.Where(listed => listed.UsableChunks is not 0 && listed.Disk.Idc == First.Idc).ToList();
        var after = before.Except(_targets).ToList();
        var (what, had, left) = DiskFacts.GetSpareHosts(survey.Analysis.Storage).Any()
            ? (
                "host",
                before.DistinctBy(listed => listed.Disk.Host).Count(),
                after.DistinctBy(listed => listed.Disk.Host).Count()
            )
            : ("disk", before.Count, after.Count);
        return had >= mode.HostsPerIdc && left < mode.HostsPerIdc
            ? $"{First.Idc} would keep {Pluralizer.Count(left, $"writable {what}")}, and {mode.Name} needs "
                + $"{mode.HostsPerIdc}: all writes would stop; add a {what} first"
            : null;
    }

    private string? FindBrokenElsewhere() =>
        survey
            .All.Where(listed =>
                listed.State is DiskState.Broken or DiskState.Repairing && listed.Disk.Idc != First.Idc
            )
            .Select(listed => listed.Disk.Idc)
            .Distinct()
            .Order()
            .ToList()
            is { Count: > 0 } idcs
            ? $"disks are broken in {string.Join(" and ", idcs)} too: wait until they are repaired"
            : null;

    private IEnumerable<Objection> CheckUnits(VolumeImpactForecast? units)
    {
        if (units is null)
        {
            yield return new("the volumes cannot be listed, so it is not known what they would lose; try again");
            yield break;
        }
        // Only marking a disk broken can lose data: a disk that is being dropped stays readable until it is empty.
        if (
            _order.Change == DiskChange.Broken
            && units.Unreadable.Except(_order.LostVolumes).ToList() is { Count: > 0 } lost
        )
        {
            var named = units.Unreadable.Intersect(_order.LostVolumes).Concat(lost.Take(MaxNames));
            yield return new(
                $"too few units would be left to read {Pluralizer.Count(lost.Count, "volume")}: their data would "
                    + "be lost for good. Start the hosts that are down "
                    + $"first; to give up the data, add --lose-volumes={string.Join(',', named)}"
                    + (lost.Count > MaxNames ? ", and the next ones will be named" : "")
            );
        }
        else if (_order.Change == DiskChange.Broken && units.Unreadable.Count > 0)
        {
            yield return new($"the data of {Name(units.Unreadable)} would be lost for good", Forcible: true);
        }
        if (_order.Change == DiskChange.Broken && units.OfUnknownCodeMode.Count > 0)
        {
            yield return new(
                $"the code mode of {Name(units.OfUnknownCodeMode)} is unknown: too few units may be left",
                Forcible: true
            );
        }
    }

    /// <summary>What would keep the units from being moved.</summary>
    private IEnumerable<Objection> FindDelays(SwitchReading task, VolumeImpactForecast? units)
    {
        if (TaskSwitches.GetState(_order.Task, task) is not SwitchState.Enabled and var state)
        {
            yield return new(
                $"{_order.Task} is {LabelNames.ToLabel(state)}, so nothing would be moved; find out why, then run "
                    + call($"task enable {_order.Task}"),
                Forcible: true
            );
        }
        // The objection has a key because its numbers change while clients write.
        if (
            units is not null
            && (units.WithoutTarget.Count > 0 || units.CountUsableChunks(First.Idc) < units.Units + units.Waiting)
        )
        {
            var why =
                units.WithoutTarget.Count > 0
                    ? $"no free chunk for {Name(units.WithoutTarget)} on a host that the volume does not use yet; "
                        + "add a blobnode or disks there first"
                    : $"{units.CountUsableChunks(First.Idc)} free chunks for {units.Units} units"
                        + (units.Waiting > 0 ? $" and {units.Waiting} that are already waiting to move" : "")
                        + "; add disks there first";
            yield return new($"{First.Idc} has {why}", Forcible: true) { Key = "no target" };
        }
    }

    private static string Name(SortedSet<ulong> volumes) =>
        volumes.Count == 1
            ? $"volume {volumes.Min}"
            : $"{volumes.Count} volumes ({string.Join(", ", volumes.Take(3))}{(volumes.Count > 3 ? ", …" : "")})";
}
