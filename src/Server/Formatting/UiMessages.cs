using Clustermgr.Formatting;
using static Clustermgr.Formatting.Messages;

namespace ClustermgrExporter.Formatting;

/// <summary>The English text of the pages and events. Each C# member name is the translation key.</summary>
internal static class UiMessages
{
    // Layout and the list of clusters
    public static Message SkipToTheContent => Of($"Skip to the content");
    public static Message Clusters => Of($"Clusters");
    public static Message Runbooks => Of($"Runbooks");
    public static Message Alerting => Of($"Alerting");
    public static Message Alerts => Of($"Alerts");
    public static Message Manual => Of($"Manual");
    public static Message NoAlert => Of($"No alert fires or is pending.");
    public static Message CopyAsMarkdown => Of($"Copy as Markdown");
    public static Message SeeCurrentState => Of($"This page does not refresh: see the current state.");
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
    public static Message NoneKnown => Of($"none known");
    public static Message Runbook => Of($"runbook");
    public static Message DoNow => Of($"Do now");
    public static Message Never => Of($"Do not");

    public static Message DoNot(Message action) => Of($"Do not {action}.");

    public static Message OpenIncidents => Of($"Open incidents");

    public static Message OtherIncidents => Of($"Open incidents that do not use this runbook");

    public static Message ChangeTheCodeMode(string idcs) => Of($"If {idcs} cannot return soon, change the code mode.");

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
    public static Message Failing => Of($"failing");

    public static Message Tried(object ago, string milliseconds) => Of($"tried {ago} in {milliseconds} ms");

    public static Message LastWorked(Message reason, object ago) => Of($"{reason}; the last one worked {ago}");

    public static Message NodeAndTerm(ulong node, ulong term) => Of($"node {node}, term {term}");

    public static Message DoesNotAnswer(object leader) => Of($"{leader}, does not answer");

    public static Message OneVoter(int quorum) => Of($"1 voter, {quorum} needed");

    public static Message Voters(int voters, int quorum) => Of($"{voters} voters, {quorum} needed");

    public static Message ReadOnlyDisks(object count) => Of($"Read-only disks: {count}");

    public static Message ExpiredDisks(object count) => Of($"{count} offline");

    public static Message WritableShare(string? percent, string capacity, string? used) =>
        Of($"{percent} of {capacity} writable, {used} used");

    public static Message FullInByDay(Message share, Message time) =>
        Of($"{share}; full in {time} at the recent daily growth");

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

    // Events
    public static Message TimesAreUtc => Of($"Times are UTC.");

    public static Message AllFail(Message requests, Message reason) => Of($"all {requests} are failing: {reason}");

    public static Message SomeFail(Message requests, Message reason) => Of($"some {requests} are failing: {reason}");

    public static Message Resumed(Message requests) => Of($"{requests} resumed");

    public static Message ClientReads => Of($"client reads");
    public static Message ClientWrites => Of($"client writes");

    public static Message AlertCleared(string alert, Message subject) =>
        Of($"{alert} cleared before it fired{subject}");

    public static Message MemberUp(ulong? node) => Of($"member up as node {node}");

    public static Message MemberUpAgain(ulong? node, Message time, Message outcome) =>
        Of($"member up again as node {node}; it was down for {time} (last error: {outcome})");

    public static Message MemberStillDown(Message? time, Message reason) =>
        Of($"member still down after {time}; the error has changed to {reason}");

    public static Message MemberNeverUp(Message reason) => Of($"member down since the first poll; {reason}");

    public static Message MemberWentDown(Message time, Message reason) =>
        Of($"member down after being up for {time}; {reason}");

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

    public static Message ForAtLeast(Message state, Message time) => Of($"{state} (for at least {time})");

    public static Message AtLeast(Message time) => Of($"at least {time}");

    public static Message DiskIs(Message state, string host, string path, string idc) =>
        Of($"is {state}: {host} {path} in {idc}");

    public static Message DiskIsNoLonger(Message state, string host, string path) =>
        Of($"is no longer {state}: {host} {path}");

    public static Message SwitchIs(Message state, string value) => Of($"switch is {state}{value}");

    public static Message NodeId(ulong node) => Of($"node {node}");

    public static Message NamedNode(string name, ulong node) => Of($"{name} (node {node})");

    public static Message AlertResolved(string alert, Message subject) => Of($"{alert} resolved{subject}");

    public static Message EventsBegin(object time) => Of($"Events begin at {time}.");

    public static Message NoEvents => Of($"Nothing has changed since the exporter was started.");

    public static Message DiskId(string disk) => Of($"disk {disk}");

    // Cluster health summaries and notices
    public static Message Undetermined(Message reason) => Of($"cannot tell, {reason}");

    public static Message NothingWrongNow(Message pending) => Of($"no incident, but {pending}");

    public static Message OthersUnknown(Message members) =>
        Of($"nothing wrong at the {members} polled; the others are unknown");

    public static Message And(Message first, Message second) => Of($"{first} and {second}");

    public static Message RecoveredStillFiring(Message alerts) => Of($"recovered, {alerts} still firing");

    public static Message RequestsHaveFailed => Of($"requests succeed now, but have failed in the last minutes");

    public static Message LastRequestsFailed => Of($"no fault is found now, but the last requests have failed");

    public static Message FaultSuspected => Of($"no incident yet, but a fault is suspected");

    public static Message TestPageIsOpen => Of($"no incident, but a test page is open");

    public static Message AlertsFiring(Message alerts) => Of($"{alerts} firing");

    public static Message AlertsPending(Message alerts) => Of($"{alerts} pending");

    public static Message MemberDoesNotAnswer => Of($"the member does not answer");
    public static Message NotPolledInTime => Of($"not every member could be polled in time");

    public static Message PageIsHeld(string page) => Of($"the page {page} is held: no recovery has been seen");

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

    public static Message CommandsAreFor(string cluster, string members) =>
        Of($"The commands below are for cluster {cluster}, with the members {members}.");

    // Details of a cluster
    public static Message TabTitle(Message verdict, string cluster) => Of($"{verdict} · {cluster}");

    public static Message AsOf(object time) => Of($"As of {time}.");

    public static Message FailedRequests => Of($"Failed requests");

    public static Message OfWrites(string share) => Of($"{share} of writes");

    public static Message OfReads(string share) => Of($"{share} of reads");

    public static Message WritesFailedFor(Message time) => Of($"Writes failed for {time}.");

    public static Message WritesFailSince(object time) => Of($"writes have failed since {time}");

    public static Message RequestTime => Of($"Request time");

    public static Message WriteTime => Of($"Time of writes");

    public static Message ReadTime => Of($"Time of reads");

    public static Message Median => Of($"median");

    public static Message Percentile99 => Of($"99th percentile");

    public static Message Percentiles(Message median, Message percentile99) =>
        Of($"median {median}, p99 {percentile99}");

    public static Message TimesOfLast(Message period, Message writes, Message reads) =>
        Of($"last {period}, writes: {writes}; reads: {reads}");

    public static Message AllFailNow => Of($"unknown, all fail now");

    public static Message TooFewRequests => Of($"unknown, too few requests");

    public static Message ButSlow(Message answer) => Of($"{answer}, but slow");

    public static Message RepairSpeed(string bytes) => Of($"repairs move {bytes} a second");

    public static Message Backlog(string topics) => Of($"messages that wait in Kafka: {topics}");

    public static Message NoRequests => Of($"no requests");

    public static Message RequestRates(string writes, string reads) =>
        Of($"{writes} writes and {reads} reads a second");

    public static Message PageOpened(Message title) => Of($"page opened: {title}");

    public static Message PageResolved(Message title) => Of($"page resolved: {title}");

    public static Message SortBy => Of($"Sort by");

    public static Message Paged(object name, object time) => Of($"· page {name} open since {time}");

    public static Message RecoveredAt(object time, object title) =>
        Of($"Recovered at {time}: {title}. The alert resolves within minutes.");

    public static Message LastIncident(object title, object from, object to) =>
        Of($"Last incident: {title}, {from} to {to}.");

    public static Message DistantTickets(Message tickets, double hours, string names) =>
        Of($"{tickets} pending, due in {hours} h or more: {names}");

    public static Message FiringFor(object time) => Of($"active {time}");

    public static Message PendingFor(object time) => Of($"pending {time}");

    public static Message OriginalText => Of($"Original text");
    public static Message BeganEarlier => Of($"· since the exporter started; may fire earlier in Prometheus");

    public static Message Minutes(double number) => Of($"{number} min");

    public static Message Hours(double number) => Of($"{number} h");

    public static Message HoursAndMinutes(int hours, int minutes) => Of($"{hours} h {minutes} min");

    public static Message OfAlert(string alert) => Of($"of {alert}");

    public static Message Leader => Of($"Leader");

    public static Message PartOf(object part, object whole) => Of($"{part} of {whole}");

    public static Message InState(object count, Message state) => Of($"{count} {state}");

    public static Message NoDiskYet => Of($"no disk yet");
    public static Message OverAYear => Of($"over a year");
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
        Of($"{shown} of {all} hosts, unhealthy ones first, then the fullest; the search finds the others");

    public static Message DisksOf(string host) => Of($"Disks of {host}");

    public static Message WorstDiskIs(Message state) => Of($"disk {state}");

    public static Message RunbookOf(string alert) => Of($"Runbook of {alert}");

    public static Message EventsOmitted(int count) => Of($"Events omitted from the middle: {count}.");

    // The search for a host or a disk
    public static Message FindHostOrDisk => Of($"Find a host or a disk");
    public static Message AddressPathOrId => Of($"address, path or disk id");
    public static Message MayItBeStopped => Of($"May the machine be stopped?");
    public static Message MayBePulled => Of($"May be pulled");
    public static Message NoHostOrDiskMatches => Of($"No host or disk matches.");
    public static Message DisksAreNotListed => Of($"The normal disks have not been listed lately, and are missing.");

    public static Message MoreHostsMatch(string count) => Of($"More hosts match: {count}. Add the address.");

    public static Message SwitchesUnknown => Of($"Unknown, because no recent read succeeded:");
    public static Message SwitchesNotRead => Of($"The switches were not read yet.");
    public static Message ServicesNotRead => Of($"The services were not read yet.");

    public static Message NoService(object ago) => Of($"No service was registered {ago}.");

    public static Message ServicesStale(object ago) => Of($"The services are not known: they were last read {ago}.");

    public static Message VolumesNeedLeader => Of($"Volumes are not known: no member answers as leader.");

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

    public static Message CodeMode => Of($"Code");
    public static Message UnitsMissing => Of($"Units missing");
    public static Message Volumes => Of($"Volumes");
    public static Message CanLoseData => Of($"Can lose without data loss");
    public static Message CanLoseWrites => Of($"Can lose and stay writable");

    // The list of clusters
    public static Message NoCluster => Of($"No cluster is configured yet");

    public static Message AllHealthy(Message clusters) => Of($"{clusters}, all healthy");

    public static Message SomeNotHealthy(string count, Message clusters) => Of($"{count} of {clusters} need a look");

    public static Message Range(string first, string last, Message all) => Of($"{first} to {last} of {all}");

    public static Message PageOf(int page, int pages) => Of($"Page {page} of {pages}");

    public static Message MoreIncidents(int count) => Of($"and {count} more");

    public static Message Matches(string names) => Of($"matches {names}");

    // Past incidents
    public static Message NoFailureKnown => Of($"no failures observed");

    public static Message FailedFor(Message time) => Of($"unavailable for up to {time}");

    public static Message PastIncidents => Of($"Past incidents");
    public static Message NoPastIncident => Of($"No past incidents.");
    public static Message OlderIncidents => Of($"Older ones are listed by");
    public static Message NoSuchIncident => Of($"No such incident");

    public static Message HasRestarted(string role) => Of($"{role} has restarted");

    public static Message AcceptsAgain(string role) => Of($"{role} refused connections, and accepts them again");

    public static Message RestartedAt(string role, string time) =>
        Of($"{role} has restarted; it went down at {time} UTC");

    public static Message RestartedAfter(string role, string time) =>
        Of($"{role} has restarted; it went down after {time} UTC");

    public static Message AcceptsAgainSince(string role, string time) =>
        Of($"{role} refused connections, and accepts them again; it went down at {time} UTC");

    public static Message NewDisk => Of($"new");

    public static Message WithMoreDisks(Message first, int count, string ids) =>
        Of($"{first}, with {count} more ({ids})");

    public static Message ReadAgain(string time) => Of($"can be read again, for the first time since {time} UTC");

    public static Message WatchedAgain(string time) => Of($"back in the configuration, which it left at {time} UTC");

    public static Message ExporterStarted(string version) => Of($"the exporter {version} has started");

    public static Message ExporterRestarted(string version, string time) =>
        Of($"the exporter {version} has started; the last observation before was at {time} UTC");

    public static Message ExporterPaused(Message time) =>
        Of($"nothing was observed for {time}: the exporter was frozen, or its clock jumped");

    public static Message Reloaded => Of($"reloaded by the exporter");

    public static Message AtSomeTimeAfter(Message change, string time) =>
        Of($"{change}, at some time after {time} UTC");

    public static Message MembersAre(string nodes) => Of($"the members are the nodes {nodes}");

    public static Message Named(Message name, Message value) => Of($"{name}: {value}");

    public static Message Followed(object start, Message text) => Of($"{start} {text}");

    public static Message Report => Of($"Report");

    public static Message ReportTitle(string from, string to) => Of($"Report from {from} to {to} UTC");

    public static Message ReportLine(object cluster, Message verdict, Message counts, Message forecast) =>
        Of($"{cluster}: {verdict}; {counts}; {forecast}");

    public static Message OnlyThisShard(int shard, int count) =>
        Of($"This is shard {shard} of {count}: the clusters of the other shards are not included.");

    public static Message InThePartSeen(Message incidents) => Of($"{incidents} in the part that was seen");

    public static Message ReportNow => Of($"Now");

    public static Message ReportPeriod => Of($"The period");

    public static Message InvalidPeriod(string text) => Of($"{text} is not a duration; write one such as 7d or 12h.");

    public static Message ReportChanges => Of($"Changes");

    public static Message ReportCapacity => Of($"Capacity");

    public static Message OpenPages => Of($"Page");

    public static Message OpenTickets => Of($"Ticket");

    public static Message TasksOff => Of($"Tasks that are off");

    public static Message RepairsAndDrops => Of($"Repair or drop");

    public static Message DisksToPull => Of($"May be pulled, and not replaced");

    public static Message UndecidedDisks => Of($"Ask disk show whether these disks may be pulled");

    public static Message DiskAt(string id, string host, string path) => Of($"disk {id}, {path} on {host}");

    public static Message DiskUnderWay(Message disk, Message state, object done, object total, Message outlook) =>
        Of($"{disk}, {state}: {done} of {total} units; {outlook}");

    public static Message SeenWhole => Of($"The exporter has seen the whole period.");

    public static Message NotSeen(Message time, string ranges) =>
        Of($"Partial: the exporter has not seen {time} of the period, or no longer holds it: {ranges}");

    public static Message NotConfiguredFor(Message time, string ranges) =>
        Of($"Partial: the cluster was not in the configuration for {time}: {ranges}");

    public static Message MembersUnreadFor(Message time, string ranges) =>
        Of($"Partial: no member could be read for {time}: {ranges}");

    public static Message DisksUnreadFor(Message time, string ranges) =>
        Of($"Partial: the disk lists could not be read for {time}: {ranges}");

    public static Message SomeWereDeleted =>
        Of($"Partial: some incidents or changes may have been deleted for lack of room.");

    public static Message IncidentsOfPeriod => Of($"Incidents");

    public static Message FailedDisksOfPeriod => Of($"Failed disks");

    public static Message DisksOfHost(int count, string host, string ids) => Of($"{count} on {host} ({ids})");

    public static Message IncidentsOfCause(int count, Message worst, Message failures) =>
        Of($"{count} like “{worst}”; {failures}");

    public static Message NoFailureSeen => Of($"no client was seen to fail");

    public static Message ClientsFailedFor(double minutes) => Of($"clients failed for {minutes} min");

    public static Message ClientsFailedAbout(double minutes) =>
        Of($"clients failed for about {minutes} min, which is inferred, not measured");

    public static Message AndEstimated(double minutes) => Of($"and for about {minutes} min more, which is inferred");

    public static Message NoneSeen => Of($"none seen");

    public static Message NoneAtAll => Of($"none");

    public static Message UnlistedChanges(int count, string flags) =>
        Of($"Changes without a line of their own: {count}. See clustermgr-exporter history --changes {flags}");

    public static Message RestartsOf(int count, string role, string first, string addresses) =>
        Of($"the last of {count} {role} restarts since {first}: {addresses}");

    public static Message IsPending(Message alert) => Of($"pending, {alert}");

    public static Message InAll(Message incidents, Message failures) => Of($"{incidents} in all; {failures}");

    public static Message WorstFirst => Of($"The worst first");

    public static Message ImpactOnWrites(Message impact, Message time) => Of($"{impact}; writes failed for {time}");

    public static Message SpaceInUse(string used, string total, string writable) =>
        Of($"{used} of {total} raw space are used, and clients can write {writable} more.");

    public static Message Forecast(string growth, Message basis, double days, string date) =>
        Of($"Forecast: at {growth} a day, the rate of {basis}, it is full in {days} days, on {date}.");

    public static Message ByLastHour => Of($"the last hour");

    public static Message ByBusiestDay => Of($"the busiest recent day");

    public static Message ForecastLabel => Of($"Forecast");

    public static Message ItIsFull => Of($"it is full");

    public static Message LastsOverAYear(Message basis) =>
        Of($"Forecast: at the rate of {basis}, the space lasts over a year.");

    public static Message NoForecastWhileBlocked =>
        Of($"No forecast: no space is writable, but the disks may not be full. Too few hosts cause that too.");

    public static Message NoForecastBefore(string time) => Of($"No forecast before {time} UTC.");

    public static Message NoGrowthSeen => Of($"No forecast: the exporter has seen no growth.");

    public static Message FullOn(string date) => Of($"full on {date}");

    public static Message NotFullWithinAYear => Of($"not full within a year");

    public static Message NoForecast => Of($"no forecast");

    public static Message FullestIdc => Of($"IDC with the smallest share of free chunks");

    public static Message IdcHasFree(string idc, double percent) => Of($"{idc}, {percent}%");

    public static Message Failure(Message outcome, Message detail) => Of($"{outcome}{detail}");

    public static Message AboutSubject(Message subject) =>
        Of($"About {subject}. Only commands that read have it filled in.");

    public static Message InEnglish => new(nameof(InEnglish), "", []);

    public static Message Operations => Of($"Operations");

    public static Message AlertingReference => Of($"Alerting reference");

    public static Message SidecarManual => Of($"Sidecars");

    public static Message Upgrading => Of($"Upgrading");

    public static Message Limits => Of($"Limits");

    public static Message MetricsReference => Of($"Metrics reference");

    public static Message DiskWasReplaced => Of($"a new disk has taken its place: do not pull that one");

    public static Message StillListedAsNormal => Of($"clustermgr still lists it as normal");

    public static Message MarkItBrokenFirst => Of($"Mark it as broken first.");

    public static Message DropItFirst => Of($"Drop it first.");

    public static Message PartialMatch => Of($"Nothing matches exactly. These only contain your text.");

    public static Message NoSuchDisk => Of($"No such disk.");

    public static Message NoDiskHasId(string id) => Of($"No disk has the id {id}.");

    public static Message Timeline => Of($"Timeline");

    public static Message MomentsAgo(Message headline) => Of($"Moments ago: {headline}");

    public static Message Healed(Message summary) => Of($"{summary}");

    public static Message AlertTotals(Message pages, Message tickets, int pending, Message clusters) =>
        Of($"{pages} and {tickets} firing, {pending} pending, in {clusters}");

    public static Message WhyNoIncident =>
        Of(
            $"It may be older than 30 days, belong to another exporter, or have been lost in a restart without storage."
        );

    public static Message InBrackets(Message list, string more) => Of($" ({list}{more})");

    public static Message WithSubjects(Message fault, Message subjects) => Of($"{fault} ({subjects})");

    public static Message ContinuesAs(Message title) => Of($"Continues as \"{title}\"");

    public static Message Cause => Of($"Cause");

    public static Message WorstImpact => Of($"Worst impact");

    public static Message Start => Of($"Start");

    public static Message End => Of($"End");

    public static Message Duration => Of($"Duration");

    public static Message IncidentName => Of($"Incident");

    public static Message TimeInUtc => Of($"Time (UTC)");

    public static Message Event => Of($"Event");

    public static Message OrEarlier(string time) => Of($"{time} or earlier");

    public static Message OrLater(string time) => Of($"{time} or later");

    public static Message StillOpen(string time) => Of($"still open; last seen {time}");

    public static Message ClientWritesFailed => Of($"Client writes failed");

    public static Message ClientReadsFailed => Of($"Client reads failed");

    public static Message CountedFailures(Message writes, Message reads) =>
        Of($"{writes} and {reads}, counted by running access services");

    public static Message FailuresUnmeasured => Of($"not measured");

    public static Message FromTo(string from, string to, Message duration, Message note) =>
        Of($"{from} to {to} ({duration}{note})");

    public static Message IsEstimated => Of($", estimated");

    public static Message Estimated(Message requests) => Of($"{requests} (estimated)");

    public static Message NotObserved => Of($"not observed");

    public static Message Clauses(Message first, Message second) => Of($"{first}; {second}");

    public static Message AlertFired(string name) => Of($"Alert {name} fired");

    public static Message OfClientWrites => Of($"client writes");

    public static Message OfClientReads => Of($"client reads");

    public static Message FailuresBegin(Message requests) => Of($"Start of failing {requests}");

    public static Message FailuresEnd(Message requests) => Of($"Last failing {requests}");

    public static Message ClusterLeft => Of($"Unknown from here on: the cluster left the configuration");

    public static Message UnknownUntil(string time) =>
        Of($"Unknown until {time}: the exporter was stopped or frozen, or its clock jumped");

    public static Message EndOfIncident => Of($"End of this incident");

    public static Message EventsNewestFirst => Of($"Events, newest first");
}
