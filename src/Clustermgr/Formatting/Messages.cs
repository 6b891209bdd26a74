using System.Runtime.CompilerServices;

namespace Clustermgr.Formatting;

/// <summary>The English text of all translatable messages. Each C# member name is the translation key.</summary>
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
    public static Message OnlyThoseWithFindings => Of($"Only clusters with problems");
    public static Message Show => Of($"Show");
    public static Message Previous => Of($"Previous");
    public static Message Next => Of($"Next");
    public static Message AllOnOnePage => Of($"all on one page");
    public static Message NoClusterMatches => Of($"No cluster matches.");
    public static Message Urgent => Of($"critical");
    public static Message ToLookAt => Of($"warning");
    public static Message NotKnown => Of($"not known");
    public static Message Healthy => Of($"healthy");
    public static Message NotPolledYet => Of($"not polled yet");
    public static Message NoneKnown => Of($"none known");
    public static Message Runbook => Of($"runbook");
    public static Message DoNow => Of($"Do now");
    public static Message Never => Of($"Do not");
    public static Message FixedWhen => Of($"Fixed when");
    public static Message OneAlertOfIt => Of($"1 related alert, with its runbook");

    public static Message AlertsOfIt(string count) => Of($"{count} related alerts, with runbooks");

    public static Message WillPageIn(Message time) => Of($"· will page in {time}");

    public static Message WillPageSoon => Of($"· will page within a minute");

    public static Message WillFireIn(Message time) => Of($"· will fire in {time}");

    public static Message WillFireSoon => Of($"· will fire within a minute");
    public static Message Page => Of($"page");
    public static Message Ticket => Of($"ticket");

    // Summary statistics of a cluster
    public static Message Cluster => Of($"Cluster");
    public static Message WhatIsWrong => Of($"What is wrong");
    public static Message ClientsCanWrite => Of($"Client writes");
    public static Message ClientsCanRead => Of($"Client reads");
    public static Message MembersUp => Of($"Members up");
    public static Message FaultTolerance => Of($"Fault tolerance");
    public static Message QuorumIsLost => Of($"quorum lost");
    public static Message QuorumReads => Of($"Quorum reads");
    public static Message BrokenDisks => Of($"Broken disks");
    public static Message SwitchesOn => Of($"Tasks enabled");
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

    public static Message DoesNotAnswer(object leader) => Of($"{leader}, does not answer");

    public static Message OneVoter(int quorum) => Of($"1 voter, {quorum} needed");

    public static Message Voters(int voters, int quorum) => Of($"{voters} voters, {quorum} needed");

    public static Message ExpiredDisks(object count) => Of($"{count} offline");

    public static Message WritableShare(string? percent, string capacity) =>
        Of($"{percent} of the {capacity} that user data can fill");

    public static Message FullIn(Message share, Message time) => Of($"{share}; full in {time} at the last hour's rate");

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
    public static Message Outlook => Of($"ETA");
    public static Message LastChange => Of($"Last change");
    public static Message Switch => Of($"Switch");
    public static Message Value => Of($"Value");
    public static Message Expected => Of($"Expected");
    public static Message Read => Of($"Last read");
    public static Message Service => Of($"Service");
    public static Message Online => Of($"Online");
    public static Message Offline => Of($"Offline");
    public static Message HostsOffline => Of($"Hosts offline");
    public static Message MembersCaption =>
        Of($"What each member reports; lag in log entries, as the leader reports it");
    public static Message DisksToRepairOrDrop => Of($"Disks to repair or drop");
    public static Message Health => Of($"Health");
    public static Message LatencyAndPeers => Of($"Latency (median of peers)");
    public static Message UnhealthyDisks => Of($"Unhealthy disks that clustermgr lists as normal");

    public static Message DisksMeasured(object ok, object unmeasured) =>
        Of($"Disks measured as ok: {ok}. Idle or unmeasured: {unmeasured}.");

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

    // The impact of an incident
    public static Message Headline(Message impact, Message cause) => Of($"{impact}: {cause}");

    public static Message DataAtRisk => Of($"Data at risk");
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

    public static Message HungMemberBlocks(string members) => Of($"{members} is hung, and blocks heartbeats");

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
    public static Message AllProxiesOffline => Of($"an IDC has no working proxy");

    // The causes of incidents
    public static Message QuorumLostOne(int all) => Of($"quorum lost, 1 of {all} members is down");

    public static Message QuorumLost(int down, int all) => Of($"quorum lost, {down} of {all} members are down");

    public static Message MostClustersUnreachable => Of($"most clusters stopped responding at once");
    public static Message SecretRejected => Of($"the members reject the exporter's secret");
    public static Message NoMemberAnswers => Of($"no member answers");

    public static Message ReadsReachNoQuorum => Of($"reads reach no quorum");
    public static Message NoMemberLeads => Of($"no leader is elected");

    public static Message FindsNoMajority(string member) => Of($"{member} cannot reach a majority");

    public static Message MemberHostUnreachable(string member) => Of($"host {member} is unreachable");

    public static Message Hangs(string name) => Of($"{name} is hung");

    public static Message Partitioned(string member) => Of($"{member} is partitioned from the other members");

    public static Message RemovedAndRuns(string member) => Of($"{member} was removed, and still runs");

    public static Message IsReadOnly(string member) => Of($"{member} is read-only");

    public static Message AreReadOnly(string members) => Of($"{members} are read-only");

    public static Message IsDown(string name) => Of($"{name} is down");

    public static Message IsUnreachable(string name) => Of($"{name} is unreachable");

    public static Message AcceptsNoConnections(string name) => Of($"{name} accepts no connections");

    public static Message SendsNoHeartbeat(string name) => Of($"{name} runs without heartbeats");

    public static Message IsSlow(string name) => Of($"{name} is slow");

    public static Message IsStarting(string name) => Of($"{name} is starting or crash-looping");

    public static Message DiskFailedInDrop(ulong disk, Message place) =>
        Of($"disk {disk} failed during its drop: {place}");

    public static Message IsStuck(string name) => Of($"{name} is not responding, but still votes");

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

    public static Message IdcHung(string idcs) => Of($"all blobnodes in {idcs} are hung");

    public static Message IdcUnreachable(string idcs) => Of($"all blobnodes in {idcs} are unreachable");

    public static Message IdcDisconnected(string idcs) => Of($"no heartbeat arrives from {idcs}");

    public static Message IdcExpired(string idcs) => Of($"all blobnodes in {idcs} are down");

    public static Message ProxiesDown(string idc) => Of($"all proxies in {idc} are down");

    public static Message KafkaUnreachable => Of($"the proxies cannot reach Kafka, so nothing is deleted");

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

    public static Message SchedulerHung => Of($"the leading scheduler is hung, and nothing is repaired");
    public static Message SchedulerDown => Of($"the leading scheduler is down, and nothing is repaired");
    public static Message RepairStalled => Of($"a repair or drop is stalled");

    public static Message PathOnHost(string path, string host) => Of($"{path} on {host}");

    public static Message DiskBroken(ulong disk, Message place) => Of($"disk {disk} is broken: {place}");

    public static Message DiskInRepair(ulong disk, Message place) => Of($"disk {disk} failed, is in repair: {place}");

    public static Message DiskRepaired(ulong disk, Message place) => Of($"disk {disk} failed, is repaired: {place}");

    public static Message DiskHung(ulong disk, Message place) => Of($"disk {disk} is hung: {place}");

    public static Message DiskSlow(ulong disk, Message place) => Of($"disk {disk} is slow: {place}");

    public static Message DiskCorrupt(ulong disk, Message place) => Of($"disk {disk} corrupts data: {place}");

    public static Message AllDisksAre(string host, Message state) => Of($"all disks of {host} are {state}");

    public static Message ClientsAreSlow => Of($"Clients are slow");

    public static Message SomeDisksBroken => Of($"disks are broken");

    // Remediation
    public static Message RestartMember(Message names) => Of($"Restart clustermgr on {names}.");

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

    public static Message StartProxy(Message names) => Of($"Start a proxy: {names} (Kafka must be up).");

    public static Message StartLeadingScheduler => Of($"Start the leading scheduler (Kafka must be up).");

    public static Message StartScheduler(Message names) => Of($"Start the scheduler {names} (Kafka must be up).");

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
        Of($"Make read-only disks writable again, if they are healthy and stay in service: {disks}.");

    public static Message FollowRepair(Message disk) =>
        Of($"Follow the repair of disk {disk}, and replace it when it may be pulled.");

    public static Message GiveUpHost =>
        Of($"Only if a host is lost for good: set its disks broken, so that they are repaired.");

    public static Message RestartBlobnode(Message names) => Of($"Restart blobnode {names}.");

    public static Message RestartProxy(Message names) => Of($"Restart proxy {names} (Kafka must be up).");

    public static Message RestartScheduler(Message names) => Of($"Restart scheduler {names} (Kafka must be up).");

    public static Message RestartIfRunning(Message names) => Of($"Only if already running: restart {names}.");

    public static Message StartKafkaIfNeeded =>
        Of($"Only if it exits at startup: start the Kafka brokers, then start it again.");

    public static Message PowerHost(Message names) => Of($"Check power and network of {names}.");

    public static Message ConnectHost(Message names) => Of($"Check the firewall and network of {names}.");

    public static Message ConnectClustermgr(Message names) => Of($"Check the connection from {names} to clustermgr.");

    public static Message CheckLoad(Message names) => Of($"Check CPU, memory and disk load on {names}.");

    public static Message MountDisks(Message paths) =>
        Of($"Check the device at {paths}; only if it works, mount it and restart the blobnode.");

    public static Message CheckLog(Message names) =>
        Of($"Check the log of {names}; if it is listening, a firewall rejects connections.");

    public static Message CheckDevice(Message devices) => Of($"Check the kernel log and SMART data for {devices}.");

    public static Message CheckController(Message hosts) =>
        Of($"Check the disk controller, the kernel log and the load of {hosts}.");

    public static Message CloseDisk(Message disk) => Of($"Make disk {disk} read-only.");

    public static Message DropDisk(Message disk) => Of($"Drop disk {disk}, and replace it when it is empty.");

    public static Message GiveUpDisk(Message disks) =>
        Of($"If the device is dead, mark disk {disks} broken, so that it is repaired.");

    public static Message FindCause(Message access) =>
        Of($"Follow the runbook: blobstore_access_unhealth of {access} names failing hosts.");

    public static Message Wait(Message reason) => Of($"Wait: {reason}.");

    public static Message WaitForSafeRestart => Of($"clearing readonly takes a restart, which is not safe yet");
    public static Message WaitForVolumeRelease => Of($"units move once the proxies release their volumes");
    public static Message WaitForElection => Of($"an election takes up to 40 s");
    public static Message WaitForRefresh => Of($"clustermgr refreshes disk status within 5 minutes");
    public static Message WaitForClients => Of($"the cause is gone, and clients recover within a minute");
    public static Message WaitForRepair => Of($"the scheduler repairs one disk at a time");

    // Actions that make an incident worse, phrased to follow "Do not"
    public static Message NeverRestartServices =>
        Of($"restart a blobnode, proxy, scheduler or access service: they need the quorum to start");
    public static Message NeverRestartMember => Of($"restart a member meanwhile");
    public static Message NeverRestartAnotherMember => Of($"restart another member meanwhile");
    public static Message NeverTouchOthers => Of($"restart any other process, or mark disks as broken");
    public static Message NeverRestartMemberOrBlobnode => Of($"restart another member, or a blobnode");
    public static Message NeverTouchHealthyBlobnodes =>
        Of($"restart blobnodes or mark disks as broken: they are healthy");
    public static Message NeverTouchWaitingBlobnodes =>
        Of($"restart blobnodes or mark disks as broken: they recover within 15 minutes");
    public static Message NeverSetBrokenEarly =>
        Of($"set a disk broken while its host can come back: that cannot be undone");
    public static Message NeverRestartWithoutKafka => Of($"restart a proxy or a scheduler: none starts without Kafka");
    public static Message NeverPullBrokenDisk => Of($"pull a disk that is broken or repairing");
    public static Message NeverPullBeforeEmpty => Of($"pull a disk before it is empty");
    public static Message NeverPullBeforeRepaired => Of($"pull a disk before its repair has ended");

    // How to verify that an incident is over, phrased to follow "Fixed when"
    public static Message FixedClustersAnswer => Of($"the clusters answer");
    public static Message FixedMembersAnswer => Of($"members answer, and follow one leader");
    public static Message FixedLeaderElected => Of($"a leader is elected");
    public static Message FixedQuorum => Of($"a majority of the members follows one leader");
    public static Message FixedWritesAndQuorum => Of($"clients write again, and two members follow one leader");
    public static Message FixedMemberStopped =>
        Of($"it does not answer any more; then take it out of all configurations");
    public static Message FixedNoneReadOnly => Of($"no member is read-only");
    public static Message FixedWrites => Of($"clients write again");
    public static Message FixedWritesAndReads => Of($"clients write and read again");
    public static Message FixedIdcHeartbeats => Of($"its hosts send heartbeats; writes resume within 6 minutes");
    public static Message FixedHeartbeats => Of($"the blobnodes send heartbeats; writes resume within 6 minutes");
    public static Message FixedProxyAnswers => Of($"a proxy in that IDC responds");
    public static Message FixedDeletions => Of($"deletions work");
    public static Message FixedCanary => Of($"four writes and reads in a row work");
    public static Message FixedDisksRepaired => Of($"the disks are repaired");
    public static Message FixedDiskWorksOrBroken => Of($"the disk works again, or is marked broken");
    public static Message FixedDiskDropped => Of($"the disk is dropped, or works normally again");
    public static Message FixedRepaired => Of($"they are repaired");
    public static Message FixedRepairMoves => Of($"the repair makes progress");
    public static Message FixedUnitsMove => Of($"the migration makes progress");
    public static Message FixedDropMoves => Of($"disk_drop is enabled again, and units leave the disk");
    public static Message FixedSchedulerAnswers => Of($"the scheduler answers");
    public static Message FixedLive => Of($"the service is up");
    public static Message FixedFast => Of($"five consecutive responses take less than 1 s");
    public static Message NeverRestartWithDeadDisk =>
        Of($"restart the blobnode with a dead disk: it may not start again");
    public static Message WaitForDrop => Of($"the drop rebuilds its units from other disks while disk_drop is enabled");
    public static Message FixedDiskLoaded => Of($"the blobnode lists the disk again, or the disk is repaired");
    public static Message FixedMemberFollows => Of($"it answers, and follows the leader");

    // Events
    public static Message TimesAreUtc => Of($"Times are UTC.");

    public static Message AllFail(Message requests, Message reason) => Of($"all {requests} are failing: {reason}");

    public static Message SomeFail(Message requests, Message reason) => Of($"some {requests} are failing: {reason}");

    public static Message Resumed(Message requests) => Of($"{requests} resumed");

    public static Message ClientReads => Of($"client reads");
    public static Message ClientWrites => Of($"client writes");

    public static Message AlertCleared(string alert, string subject) => Of($"{alert} cleared before it fired{subject}");

    public static Message MemberUp(ulong? node) => Of($"member up as node {node}");

    public static Message MemberUpAgain(ulong? node, string time, string outcome) =>
        Of($"member up again as node {node} after {time} ({outcome})");

    public static Message MemberStillDown(string? time, string reason) =>
        Of($"member still down after {time}, now {reason}");

    public static Message MemberNeverUp(string reason) => Of($"member down from the start, {reason}");

    public static Message MemberWentDown(string time, string reason) => Of($"member down after {time} up, {reason}");

    public static Message UnknownField(string path) => Of($"its /stat response has an unknown field, {path}");

    public static Message MissingField(string path) =>
        Of($"its /stat response lacks {path}, or has another type there");

    public static Message NoLeader => Of($"no leader");

    public static Message LeaderLost(Message was) => Of($"no leader, was {was}");

    public static Message LeaderIs(Message leader, ulong? term) => Of($"leader is {leader} in term {term}");

    public static Message LeaderChanged(Message was, Message leader, ulong? term) =>
        Of($"leader changed from {was} to {leader} in term {term}");

    public static Message QuorumReadsFail => Of($"linearizable reads are failing");
    public static Message QuorumReadsWork => Of($"linearizable reads succeed again");

    public static Message StateWas(Message state, Message was) => Of($"{state}, was {was}");

    public static Message ForAtLeast(Message state, string time) => Of($"{state} (for at least {time})");

    public static Message DiskIs(Message state, string host, string path, string idc) =>
        Of($"is {state}: {host} {path} in {idc}");

    public static Message DiskIsNoLonger(Message state, string host, string path) =>
        Of($"is no longer {state}: {host} {path}");

    public static Message SwitchIs(Message state, string value) => Of($"switch is {state}{value}");

    public static Message NodeId(ulong node) => Of($"node {node}");

    public static Message NamedNode(string name, ulong node) => Of($"{name} (node {node})");

    public static Message AlertResolved(string alert, string subject) => Of($"{alert} resolved{subject}");

    public static Message EventsBegin(object time) => Of($"Events begin at {time}.");

    public static Message NoEvents => Of($"Nothing has changed since the exporter was started.");

    public static Message DiskId(string disk) => Of($"disk {disk}");

    // Cluster health summaries and notices
    public static Message CannotTell(Message reason) => Of($"cannot tell, {reason}");

    public static Message NothingWrongNow(Message pending) => Of($"nothing wrong now, {pending}");

    public static Message OthersUnknown(Message members) =>
        Of($"nothing wrong at the {members} polled; the others are unknown");

    public static Message And(Message first, Message second) => Of($"{first} and {second}");

    public static Message List(Message first, Message second) => Of($"{first}, {second}");

    public static Message RecoveredStillFiring(Message alerts) => Of($"recovered, {alerts} still firing");

    public static Message NotHealthy => Of($"not healthy");

    public static Message AlertsPending(Message alerts) => Of($"{alerts} pending");

    public static Message MemberDoesNotAnswer => Of($"the member does not answer");
    public static Message NotPolledInTime => Of($"not every member could be polled in time");
    public static Message RulesNotEvaluated => Of($"the alert rules were not evaluated yet");

    public static Message RuleFailed(string error) => Of($"a rule failed: {error}");

    public static Message NoQuorumUnpolled => Of($"reads reach no quorum, and not every member was polled");
    public static Message VoterUnpolled => Of($"not every voter is polled");
    public static Message ExporterPartitioned =>
        Of($"Most clusters stopped responding within the same minute. Check the exporter's own network first.");
    public static Message ReloadFailed =>
        Of($"The new configuration is not valid: the previous one stays active. The log names each error.");

    public static Message CannotEvaluate(string error) =>
        Of($"This exporter cannot evaluate the rules: {error}. Alerts are stale; restart it, and report this.");

    public static Message RulesSkipped(Message rules) =>
        Of($"{rules} of the rules file cannot be evaluated here, so alerts may be missing. The log names them.");

    public static Message SendsAlerts => Of($"This exporter sends the alerts to Alertmanager.");
    public static Message SendsNoAlerts => Of($"This exporter is scraped, and sends no alerts itself.");

    public static Message OwnEvaluation(int firing, int pending) =>
        Of($"By its own evaluation of all clusters: {firing} firing, {pending} pending");

    public static Message DidYouMean(object name) => Of($"Did you mean {name}?");

    public static Message NoSuchCluster => Of($"No such cluster");

    public static Message ClusterNotConfigured(string name) => Of($"No cluster {name} is configured");

    public static Message PolledElsewhere(object links) => Of($"Another exporter may poll it: {links}.");

    public static Message SinceTime => Of($"since ");
    public static Message ReplaceName => Of($"Replace NAME yourself, with shell quoting.");

    public static Message LeaderWhenLoaded(string leader) => Of($"Its leader was {leader} when this page was loaded.");

    public static Message ReplaceLeader => Of($"Replace LEADER yourself: no leader is known.");
    public static Message ReplaceLeaderBehindProxy => Of($"Replace LEADER yourself: its URL has https or a path.");

    public static Message CommandsAreFor(string cluster, string members) =>
        Of($"The commands below are for cluster {cluster}, with the members {members}.");

    // Details of a cluster
    public static Message TabTitle(Message verdict, string cluster) => Of($"{verdict} · {cluster}");

    public static Message AsOf(object time) => Of($"As of {time}.");

    public static Message Paged(object time) => Of($"· paged {time}");

    public static Message RecoveredAt(object time, object title) =>
        Of($"Recovered at {time}: {title}. The alert resolves within minutes.");

    public static Message LastIncident(object title, object from, object to) =>
        Of($"Last incident: {title}, {from} to {to}.");

    public static Message DistantTickets(Message tickets, double hours, string names) =>
        Of($"{tickets} pending, due in {hours} h or more: {names}");

    public static Message FiringFor(object time) => Of($"active {time}");

    public static Message PendingFor(object time) => Of($"pending {time}");

    public static Message Original(object text) => Of($"{text}");

    public static Message OriginalText => Of($"Original text");
    public static Message BeganEarlier => Of($"· since the exporter started; may fire earlier in Prometheus");

    public static Message Minutes(double number) => Of($"{number} min");

    public static Message Hours(double number) => Of($"{number} h");

    public static Message Days(int number) => Of($"{number} days");

    public static Message HoursAndMinutes(int hours, int minutes) => Of($"{hours} h {minutes} min");

    public static Message OfAlert(string alert) => Of($"of {alert}");

    public static Message Leader => Of($"Leader");

    public static Message PartOf(object part, object whole) => Of($"{part} of {whole}");

    public static Message InState(object count, Message state) => Of($"{count} {state}");

    public static Message NoDiskYet => Of($"no disk yet");
    public static Message OverAYear => Of($"more than a year");
    public static Message UnderAnHour => Of($"less than an hour");
    public static Message NeedsLeader => Of($"Not known: no member answers as leader.");
    public static Message DiskStatesUnknown => Of($"Disk states are unknown.");

    public static Message AllDisksNormal(object ago) =>
        Of($"No disk was broken, in repair or dropped when last read, {ago}.");

    public static Message FirstDisks(string count) =>
        Of($"The first {count} disks that are not normal; there are more");

    public static Message NoDiskRegistered(string type) => Of($"No disk of a {type} is registered.");

    public static Message NodesByIdc(string type, Message counts) => Of($"{type}s: {counts}, by IDC");

    public static Message ByIdc(string type) => Of($"{type}s, by IDC");

    public static Message InStateOf(object count, Message state, object total) => Of($"{count} {state} of {total}");

    public static Message ChunksFree(string free, string all) => Of($"{free} of {all} chunks free");

    public static Message NotKnownYet => Of($"Not known yet.");
    public static Message NoBlobnode => Of($"No blobnode is registered.");

    public static Message FullestHosts(int shown, string all) =>
        Of($"The {shown} fullest of {all} hosts; disk list shows all");

    public static Message DisksOf(string host) => Of($"Disks of {host}, the fullest first");

    public static Message SwitchesUnknown => Of($"Unknown, because no recent read succeeded:");
    public static Message SwitchesNotRead => Of($"The switches were not read yet.");
    public static Message ServicesNotRead => Of($"The services were not read yet.");

    public static Message NoService(object ago) => Of($"No service was registered {ago}.");

    public static Message ServicesStale(object ago) => Of($"The services are not known: they were last read {ago}.");

    public static Message VolumesNeedLeader => Of($"Volumes are not known: no member answers as leader.");

    public static Message SchedulerForwards(string? host) => Of($"{host} forwards to the leading scheduler");

    public static Message SchedulerLeads(string? host) => Of($"{host} leads");

    public static Message SchedulerLeaderDown =>
        Of($"the leading scheduler does not answer: nothing is repaired, because no other takes over");

    public static Message SchedulerDoesNotAnswer(string error) => Of($"does not answer ({error})");

    public static Message VolumesWhole(Message volumes, object ago) =>
        Of($"All {volumes} were intact when last scanned, {ago}.");

    public static Message ScanCaption => Of($"How many more units each volume can lose");

    public static Message VolumesDegraded(string count, Message all, object ago, string worst) =>
        Of($"{count} of {all} lack units, scanned {ago}. Worst first: volumes {worst}.");

    public static Message WritableExplained =>
        Of($"Writable: the user data that still fits. The rest of the free space is for parity, or unusable.");

    public static Message TotalOf(string type) => Of($"{type}s, total");

    public static Message NoRecentData => Of($"No recent data.");

    public static Message Ago(Message time) => Of($"{time} ago");

    public static Message Now => Of($"now");
    public static Message Match => Of($"Match");

    public static Message Behind(string entries) => Of($"{entries} behind");

    public static Message SnapshotPending(ulong index) => Of($"snapshot {index} pending");

    public static Message Left(object amount) => Of($"{amount} left");

    public static Message CodeMode => Of($"Code");
    public static Message UnitsMissing => Of($"Units missing");
    public static Message Volumes => Of($"Volumes");
    public static Message CanLoseData => Of($"Can lose without data loss");
    public static Message CanLoseWrites => Of($"Can lose and stay writable");

    public static Message LastStepWaits(string task, Message state) =>
        Of($"the disk is empty; the last step waits for {task}, which is {state}");

    public static Message LastStepRemains => Of($"the disk is empty; the last step remains");

    public static Message TaskIs(Message progress, string task, Message state) => Of($"{progress}: {task} is {state}");

    public static Message WaitsFor(Message what) => Of($"waits for {what}");

    public static Message WaitsForDisk(ulong disk) => Of($"waits for disk {disk}: one disk at a time");

    public static Message RemainingUnknown => Of($"remaining time not known yet");

    public static Message About(object time) => Of($"about {time}");

    public static Message UnderAMinute => Of($"less than a minute");

    // The list of clusters
    public static Message NoCluster => Of($"No cluster is configured yet");

    public static Message AllHealthy(Message clusters) => Of($"{clusters}, all healthy");

    public static Message SomeNotHealthy(string count, Message clusters) => Of($"{count} of {clusters} not healthy");

    public static Message Range(string first, string last, Message all) => Of($"{first} to {last} of {all}");

    public static Message PageOf(int page, int pages) => Of($"Page {page} of {pages}");

    public static Message MoreIncidents(int count) => Of($"and {count} more");

    public static Message Matches(string names) => Of($"matches {names}");

    // Past incidents
    public static Message NoFailureKnown => Of($"no failures observed");

    public static Message FailedFor(string time) => Of($"unavailable for up to {time}");

    public static Message PastIncidents => Of($"Past incidents");
    public static Message NoPastIncident => Of($"No past incidents.");
    public static Message OlderIncidents => Of($"Older ones are listed by");
    public static Message NoSuchIncident => Of($"No such incident: incidents are kept for 30 days");
}
