using System.Runtime.CompilerServices;

namespace Clustermgr.Formatting;

/// <summary>The English text of the analysis. Each C# member name is the translation key.</summary>
public static class Messages
{
    public static Message Of(FormattableString english, [CallerMemberName] string key = "") =>
        new(key, english.Format, english.GetArguments());

    // Layout and the list of clusters
    public static Message NotPolledYet => Of($"not polled yet");

    // Summary statistics of a cluster
    public static Message Yes => Of($"yes");
    public static Message No => Of($"no");
    public static Message AtRisk => Of($"at risk");
    public static Message OnAndOff => Of($"intermittently");
    public static Message RecoveredForNow => Of($"recovered for now");
    public static Message RequestsHaveRecovered => Of($"Requests have recovered for now");
    public static Message HaveFailedOnAndOff => Of($"they were failing on and off");
    public static Message OnlyCached => Of($"only cached volumes");

    public static Message OnlyCachedIn(string idcs) => Of($"only cached volumes in {idcs}");

    public static Message NotIn(string idcs) => Of($"not in {idcs}");

    public static Message NotWith(string codeModes) => Of($"not with {codeModes}");

    public static Message NotThrough(string access) => Of($"not through {access}");

    // The impact of an incident
    public static Message Headline(Message impact, Message cause) => Of($"{impact}: {cause}");

    public static Message DataAtRisk => Of($"Data at risk");
    public static Message NoClientCanWriteOrRead => Of($"No client can write or read");
    public static Message NoClientCanWrite => Of($"No client can write");
    public static Message NoClientCanRead => Of($"No client can read");

    public static Message NoClientIn(string idcs) => Of($"No client in {idcs} can write");

    public static Message SomeClientsCannotWriteOrRead => Of($"Some clients cannot write or read");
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

    public static Message HungMemberBlocks(string members) =>
        Of($"{members} is hung, and blocks heartbeats") with
        {
            Gist = Hangs(members),
        };

    public static Message UnreachableMemberBlocks(string members) =>
        Of($"host {members} is unreachable, and blocks heartbeats") with
        {
            Gist = MemberHostUnreachable(members),
        };

    public static Message HungOrUnreachableMemberBlocks(string members) =>
        Of($"{members} is hung or unreachable, and blocks heartbeats") with
        {
            Gist = HungOrUnreachable(members),
        };

    public static Message RemovedProcessRuns(string members) =>
        Of($"{members} was removed, and its process still runs");

    public static Message TooFewFreeHosts => Of($"too few hosts have free chunks");

    public static Message TooFewFreeHostsIn(string idcs) => Of($"too few hosts in {idcs} have free chunks");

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

    public static Message HungOrUnreachable(string name) => Of($"{name} is hung or unreachable");

    public static Message Partitioned(string member) => Of($"{member} is partitioned from the other members");

    public static Message ReportsNoSpace(string member) => Of($"{member} reports no space yet");

    public static Message RemovedAndRuns(string member) => Of($"{member} was removed, and still runs");

    public static Message IsReadOnly(string member) => Of($"{member} is read-only");

    public static Message AreReadOnly(string members) => Of($"{members} are read-only");

    public static Message IsDown(string name) => Of($"{name} is down");

    public static Message IsUnreachable(string name) => Of($"{name} is unreachable");

    public static Message AcceptsNoConnections(string name) => Of($"{name} accepts no connections");

    public static Message HasUnregisteredDisk(string name, ulong disk) =>
        Of($"{name} has the unregistered disk {disk}");

    public static Message SendsNoHeartbeat(string name) => Of($"{name} runs without heartbeats");

    public static Message IsSlow(string name) => Of($"{name} is slow");

    public static Message IsStarting(string name) => Of($"{name} is starting or crash-looping");

    public static Message DiskFailedInDrop(ulong disk, Message place) =>
        Of($"disk {disk} failed during its drop: {place}");

    public static Message IsNotResponding(string name) => Of($"{name} is not responding");

    public static Message IsStuck(string name) =>
        Of($"{name} is not responding, but still votes") with
        {
            Gist = IsNotResponding(name),
        };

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
    public static Message AssumesWorstDisks =>
        Of($"That is the worst case: a blobnode does not say which of its disks fail.");

    public static Message WorstCase => Of($"a worst-case bound, not a count");
    public static Message NoUnitLost => Of($"No volume has lost a unit.");

    public static Message RiskUnknown(Message reason) => Of($"The risk to data is unknown: {reason}.");

    public static Message DisksNotListed => Of($"the disks cannot be listed");
    public static Message HostStatesUnknown => Of($"the state of some blobnodes is unknown");
    public static Message ExpiredDisksUnknown => Of($"some disks with an expired heartbeat cannot be identified");
    public static Message UnitsNotCounted => Of($"the lost units have not been counted yet");
    public static Message CodeModeUnknown => Of($"a code mode is unknown to this exporter");

    public static Message DiskLost(ulong disk, Message place) => Of($"disk {disk} is missing: {place}");

    public static Message AccessNotResponding(string access) => Of($"access {access} is not responding");

    public static Message NoVolumeAllocatable => Of($"no volume can be allocated");

    public static Message NoCauseFound => Of($"no cause was found");

    public static Message NoBlobnodeAnswers => Of($"no blobnode answers");

    public static Message IdcHung(string idcs) => Of($"all blobnodes in {idcs} are hung");

    public static Message IdcUnreachable(string idcs) => Of($"all blobnodes in {idcs} are unreachable");

    public static Message IdcDisconnected(string idcs) => Of($"no heartbeat arrives from {idcs}");

    public static Message IdcExpired(string idcs) => Of($"all blobnodes in {idcs} are down");

    public static Message CertificatesFail => Of($"the certificate check fails for all members");
    public static Message FailuresReturn => Of($"requests have been failing on and off");

    public static Message CertificateFails(string name) => Of($"the certificate check fails for {name}");

    public static Message KeepsFailing(string name) => Of($"{name} keeps failing");

    public static Message AllProxiesDown => Of($"all proxies are down");

    public static Message ProxiesDown(string idc) => Of($"all proxies in {idc} are down");

    public static Message KafkaBlocksProxies => Of($"Kafka does not answer the proxies");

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

    public static Message RepairOfStalled(ulong disk) => Of($"the repair of disk {disk} is stalled");

    public static Message DropOfStalled(ulong disk) => Of($"the drop of disk {disk} is stalled");

    public static Message PathOnHost(string path, string host) => Of($"{path} on {host}");

    public static Message DiskHeldBack(ulong disk, Message place) =>
        Of($"disk {disk} fails, and is held back: {place}");

    public static Message HostHoldsBack(string host, int disks) => Of($"{host} holds back failing disks: {disks}");

    public static Message DiskBroken(ulong disk, Message place) => Of($"disk {disk} is broken: {place}");

    public static Message DiskInRepair(ulong disk, Message place) =>
        Of($"failed disk {disk} is being repaired: {place}");

    public static Message DiskRepaired(ulong disk, Message place) => Of($"failed disk {disk} was repaired: {place}");

    public static Message DiskHung(ulong disk, Message place) => Of($"disk {disk} is hung: {place}");

    public static Message DiskSlow(ulong disk, Message place) => Of($"disk {disk} is slow: {place}");

    public static Message ManyDisksSlow(string host) => Of($"many disks are slow, on {host}");

    public static Message DiskCorrupt(ulong disk, Message place) => Of($"disk {disk} corrupts data: {place}");

    public static Message DiskSuspect(ulong disk, Message place) => Of($"disk {disk} is suspect: {place}");

    public static Message DiskHas(ulong disk, Message shards, Message place) =>
        Of($"disk {disk} has {shards}: {place}");

    public static Message UnmeasuredSince(ulong disk, string time, string reason) =>
        Of($"Disk {disk} is unmeasured since {time} UTC: {reason}.");

    public static Message Sentences(Message first, Message second) => Of($"{first} {second}");

    public static Message WatchDisk(Message disk) =>
        Of($"Disk {disk} completed no operation in 2 s: watch it for 30 s.");

    public static Message AllDisksAre(string host, Message state) => Of($"all disks of {host} are {state}");

    public static Message ClientsAreSlow => Of($"Clients are slow");

    public static Message SomeDisksBroken => Of($"disks are broken");

    // Remediation
    public static Message RestartMember(Message names) => Of($"Restart clustermgr on {names}.");

    public static Message AndMore(string names, int more) => Of($"{names} and {more} more");

    public static Message StopMember(Message names) => Of($"Stop clustermgr on {names}.");

    public static Message StartOtherMembers => Of($"If other members are down, start them.");

    public static Message StartMember(Message names) => Of($"Start clustermgr on {names}.");

    public static Message CheckPod(Message names) => Of($"Check the pod of {names}, and its node.");

    public static Message ListMembers(Message names) =>
        Of($"List every member in the exporter's configuration; it lacks {names}.");

    public static Message ListOwnAddresses =>
        Of($"List each member by its own address, with its HTTP port (9998 by default).");

    public static Message CheckTheSetup => Of($"Check the setup");

    public static Message MembersUnlisted => Of($"the configuration lists too few members");

    public static Message ListedMembersDown => Of($"too few members are listed, and none of them answers");

    public static Message IsLoadBalancer(string name) => Of($"{name} is a load balancer, not a member");

    public static Message IsWrongPort(string name) => Of($"{name} is a raft port or another service");

    public static Message PowerMember(Message names) => Of($"Check power and network of host {names}.");

    public static Message RestartOrPowerMember(Message names) =>
        Of($"Restart clustermgr on {names}. If the host is unreachable, check its power and network.");

    public static Message ConnectMember(Message name) =>
        Of($"Restore connectivity between {name} and the other members.");

    public static Message ConnectMembers(Message names) => Of($"Restore connectivity between {names}.");

    public static Message ReachMember(Message names) => Of($"Restore connectivity from the exporter to {names}.");

    public static Message OpenCluster(Message names) =>
        Of(
            $"Send POST /cluster/set?readonly=false to a member. If it answers 404, set readonly to false in the files of {names}, and restart one after the other."
        );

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
    public static Message CheckKafka => Of($"Check that the Kafka brokers answer, and restart those that are hung.");

    public static Message StartKafka => Of($"Start the Kafka brokers.");

    public static Message Enable(Message task) => Of($"Enable {task}: only the value true turns it on.");

    public static Message Disable(Message task) => Of($"Disable {task}.");

    public static Message AddDisks(Message idcs) => Of($"Add disks in {idcs}.");

    public static Message AddHost(Message idcs) => Of($"Add a blobnode in {idcs}.");

    public static Message AddDisksNow => Of($"Add disks: deleted data keeps its space for days.");

    public static Message AddDisksOrHost(Message idcs) =>
        Of($"In {idcs}, add disks to the full hosts, or add a blobnode.");

    public static Message CheckVolumes =>
        Of($"Check that each IDC has hosts with free chunks, and that volumes are not locked.");

    public static Message ChangeCodeMode(Message idcs) =>
        Of($"If {idcs} cannot return soon, see operations.md#changing-the-code-mode.");

    public static Message RestartAccess(Message names) => Of($"Restart the access service {names}.");

    public static Message OpenDisks(Message disks) =>
        Of($"Make read-only disks writable again, if they are healthy and stay in service: {disks}.");

    public static Message FollowRepair(Message disk) =>
        Of($"Follow the repair of disk {disk}, and replace it when it may be pulled.");

    public static Message ReplaceDisk(Message disk) => Of($"Check that disk {disk} may be pulled, and replace it.");

    public static Message GiveUpHost =>
        Of($"Only if a host is lost for good: set its disks broken, so that they are repaired.");

    public static Message RestartBlobnode(Message names) => Of($"Restart blobnode {names}.");

    public static Message RestartProxy(Message names) => Of($"Restart proxy {names} (Kafka must be up).");

    public static Message RestartScheduler(Message names) => Of($"Restart scheduler {names} (Kafka must be up).");

    public static Message RestartIfRunning(Message names) => Of($"Only if already running: restart {names}.");

    public static Message StartKafkaIfNeeded =>
        Of($"Only if it exits at startup: start the Kafka brokers, then start it again.");

    public static Message PowerHost(Message names) => Of($"Check power and network of {names}.");

    public static Message PowerOrRestartHost(Message names) =>
        Of($"Check power and network of {names}. If the host is up, restart the process.");

    public static Message ConnectHost(Message names) => Of($"Check the firewall and network of {names}.");

    public static Message UnloadDisk(Message places) =>
        Of($"Once the old disk is marked broken, take {places} out of disks in the blobnode's file, and restart it.");

    public static Message TransferLeadership(Message node) => Of($"Transfer leadership to node {node}.");

    public static Message ConnectClustermgr(Message names) => Of($"Check the connection from {names} to clustermgr.");

    public static Message CheckLoad(Message names) => Of($"Check CPU, memory and disk load on {names}.");

    public static Message MountDisks(Message paths) =>
        Of($"Check the device at {paths}; only if it works, mount it and restart the blobnode.");

    public static Message ReadCrashLog(Message names) =>
        Of($"Read the log of {names}: the process keeps failing. If it stays down, start it.");

    public static Message CheckCertificate(Message names, string failure) =>
        Of($"Check the certificates for {names} ({failure}).");

    public static Message CheckLog(Message names) =>
        Of($"Check the log of {names}; if it is listening, a firewall rejects connections.");

    public static Message CheckDevice(Message devices) => Of($"Check the kernel log and SMART data for {devices}.");

    public static Message CheckController(Message hosts) =>
        Of($"Check the disk controller, the kernel log and the load of {hosts}.");

    public static Message CloseDisk(Message disk) => Of($"Make disk {disk} read-only.");

    public static Message DropDisk(Message disk) => Of($"Drop disk {disk}, and replace it when it is empty.");

    public static Message GiveUpDisk(Message disks) =>
        Of($"If the device is dead, mark disk {disks} broken, so that it is repaired.");

    public static Message FindCause(Message done, Message notDone, Message access) =>
        Of($"Checked: {done}. Not checked: {notDone}. Read the log of {access}.");

    public static Message TheMembers => Of($"members");
    public static Message TheBlobnodes => Of($"blobnodes");
    public static Message TheProxies => Of($"proxies");
    public static Message TheDiskIo => Of($"disk I/O");
    public static Message TheAccessNetwork => Of($"the network of the access services");

    public static Message StartBlobnodesOrCheckFirewall(Message names) =>
        Of($"Start the blobnodes {names}. If they run, check the firewall between them and the exporter.");

    public static Message Wait(Message reason) => Of($"Wait: {reason}.");

    public static Message WaitForFirstCount => Of($"a member counts the disks within 5 minutes of its start");
    public static Message WaitForSafeRestart => Of($"clearing readonly can take a restart, which is not safe yet");
    public static Message WaitForVolumeRelease => Of($"units move once the proxies release their volumes");
    public static Message WaitForQuorum => Of($"the quorum must be back first");
    public static Message WaitForElection => Of($"an election takes up to 40 s");
    public static Message WaitForRefresh => Of($"clustermgr refreshes disk status within 5 minutes");
    public static Message WaitForClients => Of($"the fault is no longer seen, and clients need up to a minute");
    public static Message WaitForOtherRepairs =>
        Of($"the blobnode marks a failing disk broken when other repairs have finished");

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
    public static Message NeverDropManySlowDisks => Of($"drop these disks: so many do not fail at once");
    public static Message NeverSetHeldBackBroken =>
        Of($"pull the disk, mark it broken or restart its blobnode: CubeFS holds it back on purpose");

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
    public static Message FixedMemberCounted => Of($"the member reports writable space");
    public static Message FixedMemberStopped =>
        Of($"it does not answer any more; then take it out of all configurations");
    public static Message FixedNoneReadOnly => Of($"no member is read-only");
    public static Message FixedVolumes => Of($"volumes can be allocated");
    public static Message FixedWrites => Of($"clients write again");
    public static Message FixedWritesAndReads => Of($"clients write and read again");
    public static Message FixedIdcHeartbeats => Of($"its hosts send heartbeats");
    public static Message FixedHeartbeats => Of($"the blobnodes send heartbeats");

    public static Message ThenWritesResume(Message sign) => Of($"{sign}; writes resume within 6 minutes");

    public static Message FixedProxyAnswers => Of($"a proxy in that IDC responds");
    public static Message FixedDeletions => Of($"deletions work");
    public static Message FixedShards => Of($"the blobnode fails no more shard requests than its peers");

    public static Message HostFailsShards(string host) => Of($"blobnode {host} fails shard requests");

    public static Message DiskFailsRequests(ulong disk, Message place) => Of($"disk {disk} fails writes: {place}");

    public static Message FindDisk(Message hosts) =>
        Of($"On {hosts}, search the kernel log and the blobnode's log for errors: they name the disk.");

    public static Message AccessFailsAlone(string access) => Of($"access service {access} fails, while others work");

    public static Message ConnectAccess(Message names) =>
        Of($"Restore connectivity from access service {names} to the blobnodes, or take it out of the load balancer.");

    public static Message WritesFail(int percent) => Of($"{percent}% of writes fail");

    public static Message WritesAndReadsFail(int writes, int reads) =>
        Of($"{writes}% of writes, {reads}% of reads fail");

    public static Message ReadsFail(int percent) => Of($"{percent}% of reads fail");

    public static Message AllThrough(Message impact, string access) => Of($"{impact}, all through {access}");

    public static Message RequestsNotMeasured =>
        Of($"client errors are not measured: list the access services under access in the configuration");

    public static Message AccessIsBalanced(string access) =>
        Of($"{access} is a load balancer, whose counters jump between processes: list each access service");

    public static Message AccessIsForeign(string access) =>
        Of($"{access} is not an access service: check the address and the port");

    public static Message AccessHidesApi(string access) =>
        Of($"{access} does not tell writes from reads: remove disable_api from its auditlog.metric_config");

    public static Message AccessHidesSuccesses(string access) =>
        Of($"{access} does not count successful requests: remove metrics_filter from its auditlog");

    public static Message AccessIsShared(string access) =>
        Of($"{access} serves several clusters, so its requests can page, but are not in the rates");

    public static Message AccessMayBeShared(string access) =>
        Of($"{access} does not list its clusters, so its requests can page, but are not in the rates");

    public static Message AccessOfOtherCluster(string access) => Of($"{access} does not serve this cluster");

    public static Message AccessNotMeasuredYet(string access) => Of($"{access} has not been measured yet");

    public static Message FixedDisksRepaired => Of($"the disks are repaired");
    public static Message FixedDiskWorksOrBroken => Of($"the disk works again, or is marked broken");
    public static Message FixedDiskDropped => Of($"the disk is dropped, or works normally again");
    public static Message FixedDisksFast => Of($"the disks are fast again");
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

    // Cluster health summaries and notices
    public static Message List(Message first, Message second) => Of($"{first}, {second}");

    // Details of a cluster
    public static Message Days(int number) => Of($"{number} days");

    public static Message SchedulerForwards(string? host) => Of($"{host} forwards to the leading scheduler");

    public static Message SchedulerLeads(string? host) => Of($"{host} leads");

    public static Message SchedulerLeaderDown =>
        Of($"the leading scheduler does not answer: nothing is repaired, because no other takes over");

    public static Message SchedulerDoesNotAnswer(Message error) => Of($"does not answer ({error})");

    public static Message Left(object amount) => Of($"{amount} left");

    public static Message LastStepWaits(string task, Message state) =>
        Of($"the disk is empty; the last step waits for {task}, which is {state}");

    public static Message LastStepRemains => Of($"the disk is empty; the last step remains");

    public static Message TaskIs(Message progress, string task, Message state) => Of($"{progress}: {task} is {state}");

    public static Message WaitsHarmlesslyFor(Message what) => Of($"waits for {what}, which is harmless");

    public static Message WaitsForDisk(ulong disk) => Of($"waits for disk {disk}: one disk at a time");

    public static Message WaitsForScheduler => Of($"cannot advance: the leading scheduler is down");

    public static Message NoTargetIn(string idc) => Of($"cannot advance: no disk in {idc} can take its units");

    public static Message OverFiveSeconds => Of($"over 5 s");

    public static Message DurationBetween(string from, string to) => Of($"{from} to {to}");

    public static Message RemainingUnknown => Of($"remaining time not known yet");

    public static Message About(object time) => Of($"about {time}");

    public static Message UnderAMinute => Of($"less than a minute");

    public static Message RemovePath(string path) =>
        Of($"before the blobnode starts again, take {path} out of disks in its file");

    public static Message OrNewDisk(Message step) => Of($"{step}, or put a new disk there");

    public static Message OrNewDiskLater(Message step) => Of($"{step}, or put a new disk there once it is repaired");

    public static Message UnitsUncounted => Of($"its units cannot be counted now");

    public static Message EmptyForGood(Message next) => Of($"no unit of any volume is on it, and none will be; {next}");

    public static Message EmptyNow(Message next) => Of($"no unit of any volume is on it; {next}");

    public static Message UnitsAreLeft => Of($"volumes still have units on it, and no task is moving them");

    public static Message EmptyButInService =>
        Of($"no unit of any volume is on it, and new ones may be placed there: drop it first");

    public static Message RepairUnfinished => Of($"its repair has not finished");

    public static Message UnitsStillMove => Of($"its units are still being moved");

    public static Message DiskInUse => Of($"it is in use");
}
