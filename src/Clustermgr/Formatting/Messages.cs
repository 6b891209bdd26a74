using System.Runtime.CompilerServices;

namespace Clustermgr.Formatting;

/// <summary>The English table of all text that is translated. A member's name is the key in the tables of other
/// languages.</summary>
public static class Messages
{
    private static Message Of(FormattableString english, [CallerMemberName] string key = "") =>
        new(key, english.Format, english.GetArguments());

    // Layout and the list of clusters
    public static Message SkipToTheContent => Of($"Skip to the content");
    public static Message Clusters => Of($"Clusters");
    public static Message Runbooks => Of($"Runbooks");
    public static Message Alerting => Of($"Alerting");
    public static Message Reference => Of($"Reference");
    public static Message Metrics => Of($"Metrics");
    public static Message AllClusters => Of($"All clusters");
    public static Message CopyAsText => Of($"Copy as text");
    public static Message Copy => Of($"Copy");
    public static Message SearchClusters => Of($"Search clusters");
    public static Message OnlyThoseWithFindings => Of($"Only those with findings");
    public static Message Show => Of($"Show");
    public static Message Previous => Of($"Previous");
    public static Message Next => Of($"Next");
    public static Message AllOnOnePage => Of($"all on one page");
    public static Message NoClusterMatches => Of($"No cluster matches.");
    public static Message Urgent => Of($"urgent");
    public static Message ToLookAt => Of($"to look at");
    public static Message NotKnown => Of($"not known");
    public static Message Healthy => Of($"healthy");
    public static Message NotPolledYet => Of($"not polled yet");
    public static Message NoneKnown => Of($"none known");
    public static Message Runbook => Of($"runbook");
    public static Message DoNow => Of($"Do now");
    public static Message Never => Of($"Never");
    public static Message FixedWhen => Of($"Fixed when");
    public static Message OneAlertOfIt => Of($"1 related alert, with its runbook");

    public static Message AlertsOfIt(string count) => Of($"{count} related alerts, with runbooks");

    public static Message WillPageIn(string time) => Of($"· will page in {time}");

    public static Message WillPageSoon => Of($"· will page within a minute");

    public static Message WillFireIn(string time) => Of($"· will fire in {time}");

    public static Message WillFireSoon => Of($"· will fire within a minute");
    public static Message MayHavePaged => Of($"· may have paged already");
    public static Message MayHaveFired => Of($"· may have fired already");
    public static Message Page => Of($"page");
    public static Message Ticket => Of($"ticket");

    // Key figures
    public static Message Cluster => Of($"Cluster");
    public static Message WhatIsWrong => Of($"What is wrong");
    public static Message ClientsCanWrite => Of($"Clients can write");
    public static Message ClientsCanRead => Of($"Clients can read");
    public static Message MembersUp => Of($"Members up");
    public static Message FaultTolerance => Of($"Fault tolerance");
    public static Message QuorumIsLost => Of($"quorum lost");
    public static Message QuorumReads => Of($"Quorum reads");
    public static Message BrokenDisks => Of($"Broken disks");
    public static Message SwitchesOn => Of($"Switches on");
    public static Message Writable => Of($"Writable");
    public static Message WritableSpace => Of($"Writable space");
    public static Message RecentWrites => Of($"Writes, last 6 h");
    public static Message RecentReads => Of($"Reads, last 6 h");
    public static Message Yes => Of($"yes");
    public static Message No => Of($"no");
    public static Message SoonNot => Of($"at risk");
    public static Message OnAndOff => Of($"intermittently");

    public static Message NotIn(string idcs) => Of($"not in {idcs}");

    public static Message NotWith(string codeModes) => Of($"not with {codeModes}");

    public static Message NotThrough(string access) => Of($"not through {access}");

    public static Message Failing => Of($"failing");

    public static Message Tried(object ago, string milliseconds) => Of($"tried {ago} in {milliseconds} ms");

    public static Message LastWorked(Message reason, object ago) => Of($"{reason}; the last one worked {ago}");

    public static Message NodeAndTerm(ulong node, ulong term) => Of($"node {node}, term {term}");

    public static Message DoesNotAnswer(Message leader) => Of($"{leader}, does not answer");

    public static Message OneVoter(int quorum) => Of($"1 voter, {quorum} needed");

    public static Message Voters(int voters, int quorum) => Of($"{voters} voters, {quorum} needed");

    public static Message ExpiredDisks(object count) => Of($"{count} with an expired heartbeat");

    public static Message WritableShare(string? percent, string capacity) =>
        Of($"{percent} of the {capacity} that user data can fill");

    public static Message FullIn(Message share, string time) => Of($"{share}; full in {time} at the last hour's rate");

    // Sections and tables
    public static Message Members => Of($"Members");
    public static Message Disks => Of($"Disks");
    public static Message TaskSwitches => Of($"Task switches");
    public static Message Events => Of($"Events");
    public static Message Hosts => Of($"Hosts");
    public static Message Space => Of($"Space");
    public static Message ServicesAndVolumes => Of($"Services and volumes");
    public static Message RaftPeers => Of($"Raft peers, as the leader sees them");
    public static Message Member => Of($"Member");
    public static Message Role => Of($"Role");
    public static Message Node => Of($"Node");
    public static Message Follows => Of($"Follows");
    public static Message Term => Of($"Term");
    public static Message Commit => Of($"Commit");
    public static Message Applied => Of($"Applied");
    public static Message Lag => Of($"Lag");
    public static Message LastAnswer => Of($"Last answer");
    public static Message LastPoll => Of($"Last poll");
    public static Message SafeToRestart => Of($"Safe to restart");
    public static Message StartIt => Of($"start it");
    public static Message RemovedStopIt => Of($"removed: stop it");
    public static Message RaftAddress => Of($"Raft address");
    public static Message State => Of($"State");
    public static Message Active => Of($"Active");
    public static Message Disk => Of($"Disk");
    public static Message Since => Of($"Since");
    public static Message Host => Of($"Host");

    public static Message HostsUnverified(int count) =>
        Of($"{count} of the hosts are unverified: probes do not reach them, so only their heartbeats count.");

    public static Message ProcessStates => Of($"Process states");
    public static Message Path => Of($"Path");
    public static Message Rack => Of($"Rack");
    public static Message Task => Of($"Task");
    public static Message UnitsMoved => Of($"Units moved");
    public static Message PerMinute => Of($"Per minute");
    public static Message Outlook => Of($"Outlook");
    public static Message LastChange => Of($"Last change");
    public static Message Switch => Of($"Switch");
    public static Message Value => Of($"Value");
    public static Message Expected => Of($"Expected");
    public static Message Read => Of($"Read");
    public static Message Service => Of($"Service");
    public static Message Online => Of($"Online");
    public static Message Offline => Of($"Offline");
    public static Message HostsOffline => Of($"Hosts offline");
    public static Message MembersCaption =>
        Of($"What each member reports; lag in log entries, as the leader reports it");
    public static Message DisksToRepairOrDrop => Of($"Disks to repair or drop");
    public static Message DisksThatAreNotNormal => Of($"Disks that are not normal");
    public static Message SwitchesCaption => Of($"Switches of the scheduler; only the exact value true enables a task");
    public static Message ServicesCaption => Of($"Services by IDC, as clustermgr reports them");
    public static Message PeersCaption => Of($"All members of the cluster, and their replication");
    public static Message HostsCaption => Of($"Unhealthy hosts first, then the fullest; a link shows its disks");
    public static Message LagPlot => Of($"Largest lag of a voter, in entries");
    public static Message SpacePlot => Of($"Blobnodes: total and writable");
    public static Message ChunksUsed => Of($"Chunks used");
    public static Message Used => Of($"Used");
    public static Message Free => Of($"Free");
    public static Message WritableDisks => Of($"Writable disks");
    public static Message Plots => Of($"Plots");

    public static Message Updated(object ago) => Of($"Updated {ago}.");

    public static Message TotalSpace => Of($"total");
    public static Message UsedSpace => Of($"used");
    public static Message FreeSpace => Of($"free");
    public static Message WritableBytes => Of($"writable");
    public static Message VolumesRegistered => Of($"Volumes registered");
    public static Message VolumesAllocatable => Of($"Volumes allocatable");
    public static Message VolumesIdle => Of($"Volumes idle");
    public static Message VolumesActive => Of($"Volumes active");
    public static Message VolumesLocked => Of($"Volumes locked");
    public static Message VolumesUnlocking => Of($"Volumes unlocking");

    // Impact
    public static Message Headline(Message impact, Message cause) => Of($"{impact}: {cause}");

    public static Message NextLossLosesData => Of($"The next lost unit loses data");
    public static Message NoClientCanWriteOrRead => Of($"No client can write or read");
    public static Message NoClientCanWrite => Of($"No client can write");
    public static Message NoClientCanRead => Of($"No client can read");

    public static Message NoClientIn(string idcs) => Of($"No client in {idcs} can write or read");

    public static Message SomeClientsCannotWriteOrRead => Of($"Some clients can neither write nor read");
    public static Message SomeClientsCannotWrite => Of($"Some clients cannot write");
    public static Message SomeClientsCannotRead => Of($"Some clients cannot read");
    public static Message SomeClientsAffected => Of($"Some clients are affected");
    public static Message WritesAtRisk => Of($"Writes at risk");
    public static Message WritesMayBeAtRisk => Of($"Writes may be at risk");
    public static Message VolumesMayGetLocked => Of($"Volumes may get locked");
    public static Message Degraded => Of($"Degraded");
    public static Message NoImpactYet => Of($"No client impact yet");
    public static Message NoClientImpact => Of($"No client impact");
    public static Message TheExporterIsBlind => Of($"The exporter is blind");
    public static Message OnlyMonitoringIsAffected => Of($"Only monitoring is affected");

    // Why clients cannot write
    public static Message NoQuorum => Of($"no leader reaches a quorum");

    public static Message HungMemberBlocks(string members) => Of($"{members} hangs, and blocks heartbeats");

    public static Message UnreachableMemberBlocks(string members) =>
        Of($"host {members} is unreachable, and blocks heartbeats");

    public static Message PartitionedFromMembers(string members) =>
        Of($"{members} is partitioned from the other members");

    public static Message RemovedProcessRuns(string members) =>
        Of($"{members} was removed, and its process still runs");

    public static Message TooFewFreeHosts => Of($"too few hosts have free chunks");

    public static Message TooFewLiveHosts(string idcs) => Of($"too few live hosts in {idcs}");

    public static Message HostsCountedSoon => Of($"recovering: clustermgr refreshes disk status within 5 minutes");
    public static Message DisksFull => Of($"the disks are full");
    public static Message AllDisksReadOnly => Of($"every disk is read-only");
    public static Message NoWritableVolume => Of($"there is no volume that can be written");

    public static Message NoVolumeWithout(string idcs) =>
        Of($"no volume can be allocated without the expired disks in {idcs}");

    public static Message ProxiesHaveNoVolume => Of($"the proxies have no volume to write to");
    public static Message AllProxiesOffline => Of($"all proxies are offline");

    // Causes
    public static Message MostClustersUnreachable => Of($"most clusters stopped responding at once");
    public static Message SecretRejected => Of($"the members reject the exporter's secret");
    public static Message NoMemberAnswers => Of($"no member answers");

    public static Message OneMemberAnswers(int all) => Of($"only 1 of {all} members answers");

    public static Message FewMembersAnswer(int up, int all) => Of($"only {up} of {all} members answer");

    public static Message ReadsReachNoQuorum => Of($"reads reach no quorum");
    public static Message NoMemberLeads => Of($"no leader is elected");

    public static Message FindsNoMajority(string member) => Of($"{member} finds no majority");

    public static Message MemberHostUnreachable(string member) => Of($"host {member} is unreachable");

    public static Message Hangs(string name) => Of($"{name} hangs");

    public static Message Partitioned(string member) => Of($"{member} is partitioned from the other members");

    public static Message RemovedAndRuns(string member) => Of($"{member} was removed, and still runs");

    public static Message IsReadOnly(string member) => Of($"{member} is read-only");

    public static Message AreReadOnly(string members) => Of($"{members} are read-only");

    public static Message IsDown(string name) => Of($"{name} is down");

    public static Message IsUnreachable(string name) => Of($"{name} is unreachable");

    public static Message AcceptsNoConnections(string name) => Of($"{name} accepts no connections");

    public static Message SendsNoHeartbeat(string name) => Of($"{name} runs without heartbeats");

    public static Message IsSlow(string name) => Of($"{name} is slow");

    public static Message ExpiredUnverified(string name) => Of($"{name} expired (unverified)");

    public static Message AndOthers(Message first, int others) => Of($"{first}, and {others} more");

    public static Message WorstCanLose(int units, Message volumes) =>
        Of($"The worst volume can lose {units} more units ({volumes}).");

    public static Message WorstCanLoseOne(Message volumes) => Of($"The worst volume can lose 1 more unit ({volumes}).");

    public static Message WorstHasNoParity(Message volumes) => Of($"The worst volume has no parity left ({volumes}).");

    public static Message WorstUnreadable(Message volumes) =>
        Of($"The worst volume has lost more units than it has parity ({volumes}).");

    public static Message NVolumes(long volumes) => Of($"{volumes} volumes");

    public static Message UpToVolumes(long volumes) => Of($"up to {volumes} volumes");

    public static Message OneVolume => Of($"1 volume");
    public static Message WorstCase => Of($"a worst-case bound, not a count");
    public static Message NoUnitLost => Of($"No volume has lost a unit.");

    public static Message RiskUnknown(Message reason) => Of($"The risk to data is unknown: {reason}.");

    public static Message DisksNotListed => Of($"the disks cannot be listed");
    public static Message HostStatesUnknown => Of($"the state of some blobnodes is unknown");
    public static Message ExpiredDisksUnknown => Of($"some disks with an expired heartbeat cannot be identified");
    public static Message UnitsNotCounted => Of($"the lost units have not been counted yet");
    public static Message CodeModeUnknown => Of($"a code mode is unknown to this exporter");

    public static Message DiskLost(ulong disk, string path, string host) =>
        Of($"disk {disk} ({path}) is missing on {host}");

    public static Message AccessNotResponding(string access) => Of($"access {access} is not responding");

    public static Message NoCauseFound => Of($"no cause was found");

    public static Message IdcExpired(string idcs) => Of($"all blobnodes in {idcs} are down");

    public static Message ProxiesDown(string idc) => Of($"all proxies in {idc} are down");

    public static Message KafkaUnreachable => Of($"the proxies reach no Kafka, so nothing is deleted");

    public static Message HostsRecovering => Of($"recovering, waiting for a refresh of disk status");

    public static Message RepairOff(string task) => Of($"disks are broken, and {task} is off");

    public static Message NoChunkForRepair(string idc) => Of($"{idc} has no free chunk for the units of broken disks");

    public static Message NoHostForRepair(string idc) =>
        Of($"{idc} has no host that can take the units of broken disks");

    public static Message NoRoomForDrop(string idc) => Of($"{idc} has no room for the units of a disk that is dropped");

    public static Message TooFewDisks(string idc, long? disks, int needed, string codeMode) =>
        Of($"{idc} has {disks} of the {needed} disks that {codeMode} needs");

    public static Message WithoutDisk(ulong disk, Message fault) => Of($"without disk {disk}, {fault}");

    public static Message DropWaitsForOne(ulong disk) => Of($"the drop of disk {disk} waits for 1 active volume");

    public static Message DropWaits(ulong disk, long volumes) =>
        Of($"the drop of disk {disk} waits for {volumes} active volumes");

    public static Message SchedulerDown => Of($"the leading scheduler is down, and nothing is repaired");
    public static Message RepairStalled => Of($"a repair or drop is stalled");

    public static Message DiskBroken(ulong disk, string host) => Of($"disk {disk} of {host} is broken");

    public static Message SomeDisksBroken => Of($"disks are broken");

    public static Message DisksBroken(int count) => Of($"{count} disks are broken");

    // Remediation
    public static Message AndMore(string names, int more) => Of($"{names} and {more} more");

    public static Message StopMember(Message names) => Of($"Stop clustermgr on {names}.");

    public static Message StartOtherMembers => Of($"If other members are down, start them.");

    public static Message StartMember(Message names) => Of($"Start clustermgr on {names}.");

    public static Message PowerMember(Message names) => Of($"Check power and network of host {names}.");

    public static Message ConnectMember(Message name) =>
        Of($"Restore connectivity between {name} and the other members.");

    public static Message ConnectMembers(Message names) => Of($"Restore connectivity between {names}.");

    public static Message ReachMember(Message names) => Of($"Restore connectivity from the exporter to {names}.");

    public static Message OpenMembers(Message names) =>
        Of($"Set readonly to false in the files of {names}, and restart one after the other.");

    public static Message OpenMember(Message name) =>
        Of($"Set readonly to false in the file of {name}, and restart it.");

    public static Message ConnectExporter => Of($"Check the exporter's own network.");

    public static Message GiveSecret(Message names) => Of($"Give the exporter the secret of {names}.");

    public static Message RestoreIdc(Message idcs) => Of($"Check power and network in {idcs}.");

    public static Message StartBlobnode(Message name) => Of($"Start blobnode {name}, with all its disks mounted.");

    public static Message StartBlobnodes(Message names) =>
        Of($"Start the blobnodes {names}, with all their disks mounted.");

    public static Message StartProxy(Message names) => Of($"Start a proxy: {names}. It needs Kafka.");

    public static Message StartLeadingScheduler => Of($"Start the leading scheduler. It needs Kafka.");

    public static Message StartScheduler(Message names) => Of($"Start the scheduler {names}. It needs Kafka.");

    public static Message RestartLeadingScheduler =>
        Of($"Check that Kafka answers, and restart the leading scheduler.");
    public static Message StartKafka => Of($"Start the Kafka brokers.");

    public static Message Enable(Message task) => Of($"Enable {task}.");

    public static Message Disable(Message task) => Of($"Disable {task}.");

    public static Message AddDisks(Message idcs) => Of($"Add disks in {idcs}.");

    public static Message AddHost(Message idcs) => Of($"Add a blobnode in {idcs}.");

    public static Message AddDisksOrDelete => Of($"Add disks, or delete data.");

    public static Message RestartAccess(Message names) => Of($"Restart the access service {names}.");

    public static Message OpenDisks(Message disks) =>
        Of($"Make read-only disks writable again, if they are healthy and shall stay: {disks}.");

    public static Message FollowRepair(Message disk) =>
        Of($"Follow the repair of disk {disk}, and replace it when it may be pulled.");

    public static Message GiveUpHost =>
        Of($"Only if a host is lost for good: set its disks broken, so that they are repaired.");

    public static Message RestartBlobnode(Message names) => Of($"Restart blobnode {names}.");

    public static Message RestartProxy(Message names) => Of($"Restart proxy {names}. It needs Kafka.");

    public static Message RestartScheduler(Message names) => Of($"Restart scheduler {names}. It needs Kafka.");

    public static Message StartKafkaIfNeeded =>
        Of($"Only if it exits at startup: start the Kafka brokers, then start it again.");

    public static Message PowerHost(Message names) => Of($"Check power and network of {names}.");

    public static Message ConnectHost(Message names) => Of($"Check the firewall and network of {names}.");

    public static Message ConnectClustermgr(Message names) => Of($"Check the connection from {names} to clustermgr.");

    public static Message CheckLoad(Message names) => Of($"Check CPU, memory and disk load on {names}.");

    public static Message MountDisks(Message paths) => Of($"Mount {paths}, then restart its blobnode.");

    public static Message GiveUpDisk(Message disks) =>
        Of($"Only if it is lost for good: set disk {disks} broken, so that it is repaired.");

    public static Message FindCause(Message access) =>
        Of($"Follow the runbook: blobstore_access_unhealth of {access} names failing hosts.");

    public static Message Wait(Message reason) => Of($"Wait: {reason}.");

    public static Message WaitForSafeRestart => Of($"clearing readonly takes a restart, which is not safe yet");
    public static Message WaitForVolumeRelease => Of($"units move once the proxies release their volumes");
    public static Message WaitForElection => Of($"an election takes up to 40 s");
    public static Message WaitForRefresh => Of($"clustermgr refreshes disk status within 5 minutes");
    public static Message WaitForRepair => Of($"the scheduler repairs one disk at a time");

    // What makes an incident worse, after the word "never"
    public static Message NeverRestartServices =>
        Of($"restart a blobnode, proxy, scheduler or access service: none would start");
    public static Message NeverRestartMember => Of($"restart a member meanwhile");
    public static Message NeverRestartAnotherMember => Of($"restart another member meanwhile");
    public static Message NeverRestartMemberOrBlobnode => Of($"restart another member, or a blobnode");
    public static Message NeverTouchHealthyBlobnodes =>
        Of($"restart a blobnode, or set a disk broken: they are healthy");
    public static Message NeverTouchWaitingBlobnodes =>
        Of($"restart a blobnode, or set a disk broken: they are back within 15 minutes by themselves");
    public static Message NeverSetBrokenEarly =>
        Of($"set a disk broken while its host can come back: that cannot be undone");
    public static Message NeverRestartWithoutKafka => Of($"restart a proxy or a scheduler: none starts without Kafka");
    public static Message NeverPullBrokenDisk => Of($"pull a disk that is broken or repairing");
    public static Message NeverPullBeforeEmpty => Of($"pull a disk before it is empty");
    public static Message NeverPullBeforeRepaired => Of($"pull a disk before its repair has ended");

    // When an incident is over
    public static Message FixedClustersAnswer => Of($"the clusters answer");
    public static Message FixedMembersAnswer => Of($"members answer, and follow one leader");
    public static Message FixedLeaderElected => Of($"a member leads");
    public static Message FixedQuorum => Of($"a majority of the members follows one leader");
    public static Message FixedWritesAndQuorum => Of($"clients write again, and two members follow one leader");
    public static Message FixedMemberStopped =>
        Of($"it does not answer any more; then take it out of all configurations");
    public static Message FixedNoneReadOnly => Of($"no member is read-only");
    public static Message FixedWrites => Of($"clients write again");
    public static Message FixedWritesAndReads => Of($"clients write and read again");
    public static Message FixedIdcHeartbeats => Of($"its hosts send heartbeats; clients write within 6 minutes");
    public static Message FixedHeartbeats => Of($"they send heartbeats; clients write within 6 minutes");
    public static Message FixedProxyAnswers => Of($"a proxy there answers");
    public static Message FixedDeletions => Of($"deletions work");
    public static Message FixedCanary => Of($"four writes and reads in a row work");
    public static Message FixedDisksRepaired => Of($"the disks are repaired");
    public static Message FixedRepaired => Of($"they are repaired");
    public static Message FixedRepairMoves => Of($"units leave the broken disks");
    public static Message FixedUnitsMove => Of($"units leave the disk");
    public static Message FixedDropMoves => Of($"disk_drop is enabled again, and units leave the disk");
    public static Message FixedSchedulerAnswers => Of($"the scheduler answers");
    public static Message FixedLive => Of($"it is live");
    public static Message FixedFast => Of($"five answers in a row take less than 1 s");
    public static Message FixedDiskLoaded => Of($"the blobnode lists the disk again, or the disk is repaired");
    public static Message FixedMemberFollows => Of($"it answers, and follows the leader");
}
