local d = import 'dashboard.libsonnet';
local p = import 'panels.libsonnet';
local q = import 'queries/cluster.libsonnet';
local common = import 'queries/common.libsonnet';
local states = import 'states.libsonnet';

local statusPage = '/?cluster=${cluster:percentencode}';
local runbook = '/runbooks?cluster=${cluster:percentencode}#${__data.fields.alert:percentencode}';
local since = p.named('since', [p.unit('dateTimeFromNow'), p.mappings([p.values([[0, '–']])]), p.width(145)]);
local yesIsNormal = p.states([[0, 'no', p.ticket], [1, 'yes', p.normal]]);

local state = [
  p.table('What is broken', id=48, w=12, h=4) {
    help: 'What is broken, worst first, with its impact and its cause. An exporter that is cut off from a working quorum
      is left out. Click a line for what to do. Normal: nothing is broken.',
    queries: [p.query(q.whatIsBroken, 'state')],
    columns: ['state', 'what is broken'],
    labels: { 'what is broken': 'title' },
    showHeader: false,
    sortBy: null,
    noValue: 'not known: no exporter reports this cluster',
    overrides: [
      p.named('state', states.cluster),
      p.named('what is broken', [p.link('What to do now', '${url:raw}' + statusPage)]),
      p.typed('string', [p.unit('string')]),
    ],
  },
  p.graph('Units the worst volume can lose', id=57, w=6, h=9) {
    help: 'How many more units the most damaged volume can lose without losing data. At 0, the next failure loses data
      (alert DataAtRisk). Below 0, data cannot be read. A gap means that the risk is not known. Normal: the parity of
      the code mode, such as 6 for EC6P6.',
    queries: [p.query(q.worstVolume, 'units')],
    color: p.sky,
    shaded: p.steps('red', [[1, p.normal]]),
    stairs: true,
    min: null,
    softMin: 0,
    decimals: 0,
  },
  p.countGraph('Degraded volumes', id=58, w=6, h=9) {
    help: 'Volumes with a unit on a disk that has failed, or whose host is down. The number falls while a repair works.
      A gap means that the risk is not known. A peak between two points can show too low. Normal: 0. If it does not
      fall, see the row “Repair”.',
    queries: [p.query(q.degradedVolumes, 'volumes')],
    color: p.orange,
    decimals: 0,
  },
  p.table('Firing alerts', id=9, w=12, h=5) {
    help: 'Firing alerts of this cluster, pages first, with the start of their condition. A ticket is listed under its
      own name. Click a name to open its runbook. Normal: no alert is firing.',
    queries: [p.query(q.firingAlerts, 'since')],
    columns: ['note', 'severity', 'alert', 'subject', 'host', 'disk']
             + ['member', 'peer', 'task', 'idc', 'service', 'since'],
    labels: { alert: 'alertname', disk: 'disk_id' },
    sortBy: [p.ascending('severity')],
    noValue: p.noRules,
    styles: [
      p.named('disk', [p.width(55)]),
      p.named('severity', p.states([
        ['page', 'page', p.page],
        ['ticket', 'ticket', p.ticket],
        ['critical', 'critical', p.page],
        ['warning', 'warning', p.ticket],
      ]) + [p.width(75)]),
      since,
      p.named('alert', [p.width(265), p.link('What to do', '${url:raw}' + runbook)]),
    ],
  },
  p.tile('Clients write', q.canWrite, id=42, w=3, h=3) {
    help: 'Whether clients can write: what their requests or a canary show, else what follows from the members and
      proxies. In part: intermittently, or not in every IDC. Alerts: AllClientsFail, SomeClientsFail. Normal: yes.
      Otherwise the alert says why, and what to do.',
    states: states.canWrite,
    thresholds: p.redBelow(1),
  },
  p.tile('Leader', q.leaders, id=1, w=3, h=3) {
    help: 'Whether a member answers as leader of the highest term, or a quorum read proves that the others follow one.
      “none”: members answer, but none leads, and nothing can be written; a normal failover takes 10 to 30 s. “several”:
      two members lead in one term, raft is broken. Alerts: QuorumDown, DataAtRisk. Normal: yes. Otherwise check the
      members below, and click the alert for its runbook.',
    states: states.leaders,
    thresholds: p.steps(p.page, [[1, p.normal], [2, p.page]]),
    noValue: 'no exporter',
    noValueColor: p.page,
  },
  p.tile('Quorum reads', q.quorumReads, id=2, w=3, h=3) {
    help: 'Whether the last read that needs a quorum succeeded. This is the only reliable test: a leader without a
      quorum still claims to lead for 10 s. Alert: QuorumDown. Normal: ok. Otherwise nothing can be written or listed:
      bring members back until a majority answers.',
    states: [p.values([[0, 'failing', p.page], [1, 'ok', p.normal]])],
    thresholds: p.redBelow(1),
  },
  p.tile('Fault tolerance', q.faultTolerance, id=3, w=3, h=3) {
    help: 'How many more voters can fail without losing the quorum: voters that answer and are not partitioned, minus
      the majority. 0: the next failure stops the cluster. Below 0: no quorum. Alerts: MemberFault, QuorumDown. A
      cluster of one or two members has none. Not known while no member answers. Normal: 1 of three members, 2 of five.
      At 0, do not restart anything, and bring the missing member back.',
    thresholds: p.redBelow(1),
  },
  p.numbers('Broken disks', id=5, w=3, h=3) {
    help: 'Disks that are failed, hung or being repaired, out of all that hold data. Alerts: DiskBroken, DiskHung.
      Normal: 0. If it stays above 0, check that disk_repair is enabled and the scheduler runs.',
    queries: [p.query(q.brokenDisks, 'broken'), p.query(q.disksWithData, 'out of')],
    thresholds: p.redFrom(1),
    orientation: 'vertical',
    overrides: [p.named('out of', [p.color(p.normal)])],
  },
  p.tile('IDCs with lost disks', q.idcsWithLostDisks, id=4, w=3, h=3) {
    help: 'Number of IDCs with disks that are broken, being repaired, hung or expired. A volume across three IDCs
      survives the loss of one, but not of two. Alert: DataAtRisk, if data is at risk. Normal: 0. With one, do not stop
      hosts in another IDC. With two, see the runbook.',
    states: [p.values([[0, 'none', p.normal], [1, 'one IDC hit', p.ticket]])],
    thresholds: p.redFrom(2),
  },
  p.tile('Disk repair', q.diskRepair, id=6, w=3, h=3) {
    help: 'The switch disk_repair. “off, disks wait”: disks need repair, but the switch is disabled, unset or set to an
      ineffective value. Alert: RepairBlocked. Normal: on. Ask who disabled it before you enable it.',
    states: states.diskRepair,
    thresholds: p.steps(p.unknown),
  },
  p.count('Tasks not running', q.tasksNotRunning, id=7, w=3, h=3) {
    help: "How many of the six common background tasks are disabled, unset or ineffective. Four tasks stop with the
      leading scheduler, and all if no scheduler runs. Tasks that the exporter's configuration expects to be disabled do
      not count. Normal: 0. See “Background tasks”.",
    states+: [p.range(1, null, p.ticket)],
    thresholds: p.steps(p.unknown),
  },
];

local raft = d.row('Raft', id=23, collapsed=false, panels=[
  p.table('Members', id=10, w=14, h=6) {
    help: 'What each member reports. behind: entries that the leader has committed, and this member lacks. safe to
      restart: a majority of healthy voters remains without it. last answer: age of its last own answer. Normal: all
      answer, one leads, all name its node id, and behind is near 0. If a member does not answer, check its process and
      host.',
    queries: [
      p.query(q.memberUp, 'answers'),
      p.query(q.role),
      p.query(q.nodeId),
      p.query(q.leaderId, 'leader'),
      p.query(q.term, 'term'),
      p.query(q.entriesBehind, 'behind'),
      p.query(q.safeToRestart, 'safe to restart'),
      p.query(q.lastAnswer, 'last answer'),
      p.query(q.readOnly, 'read-only'),
    ],
    columns: ['member', 'node', 'answers', 'state', 'leader', 'term', 'behind']
             + ['safe to restart', 'last answer', 'read-only'],
    labels: { node: 'node_id' },
    noValue: 'not known: no member is polled',
    styles: [
      p.named('answers', yesIsNormal + [p.width(75)]),
      p.named('leader', p.states([[0, 'none', p.ticket]]) + [p.width(65)]),
      p.named('safe to restart', yesIsNormal + [p.width(115)]),
      p.named('last answer', [p.unit('s'), p.decimals(0)]),
      p.named('read-only', p.states([[0, 'no', p.normal], [1, 'yes', p.ticket]])),
      p.named('member', [p.width(150)]),
      p.named('node', [p.width(55)]),
      p.named('state', [p.width(115)]),
    ],
  },
  p.timeline('Members over time', id=12, w=10, h=6) {
    help: 'The role that each member reports. Yellow: it does not answer (alert MemberDown). A leader that is
      partitioned still claims to lead for up to 16 s; the higher term is right. Normal: one leader, all others
      followers, no change for days.',
    queries: [p.query(q.membersOverTime, '{{member}}')],
    mappings: [p.values([
      [0, 'no answer', p.ticket],
      [1, 'leader', 'green'],
      [2, 'follower', 'blue'],
      [3, 'candidate', p.ticket],
      [4, 'unknown', p.unknown],
    ])],
  },
  p.graph('Term and elections', id=26, w=8, h=7) {
    help: 'The term that each member reports. Each election increases it. Rising again and again: alert TermChurn; check
      the network between the members. Normal: flat, and the same for all.',
    queries: [p.query(q.term, '{{member}}')],
    stairs: true,
    min: null,
    decimals: 0,
  },
  p.graph('Commit rate', id=56, w=8, h=7) {
    help: 'Log entries that each member commits per second. Every change of metadata is an entry. 0 for all members:
      nothing is committed, as without a quorum. Normal: the same for all.',
    queries: [p.query(q.commitRate, '{{member}}')],
    unit: 'ops',
    softMax: 10,
  },
  p.graph('Lag of each peer', id=27, w=8, h=7) {
    help: 'Committed entries that the peer does not have yet. Yellow above 1000: the peer does not catch up and cannot
      replace the leader (alert PeerLagging). Normal: near 0.',
    queries: [p.query(q.peerLag, 'node {{peer}}')],
    unit: 'short',
    shaded: p.yellowFrom(1000),
    softMax: 1200,
  },
]);

local space = d.row('Space, disks and volumes', id=29, collapsed=false, panels=[
  p.numbers('Capacity', id=55, w=4, h=7) {
    help: 'Raw space of the blobnodes, parity included, and how much more data clients can write. The values can be five
      minutes old. Alerts: WritableSpaceRunway, WritableSpaceCritical.',
    queries: [
      p.query(q.blobnodeSpace('used'), 'raw used'),
      p.query(q.blobnodeSpace('total'), 'raw total'),
      p.query(q.blobnodeSpace('writable'), 'writable'),
    ],
    unit: 'bytes',
    orientation: 'horizontal',
  },
  p.graph('Space', id=31, w=10, h=7) {
    help: 'Total, used, free and writable space. Space that is free but not writable is on expired or read-only disks,
      or on disks without free chunks. Normal: used rises slowly, writable stays well above 0.',
    queries: [p.query(q.space(kind), '{{node_type}} ' + kind) for kind in ['total', 'used', 'free', 'writable']],
    unit: 'bytes',
    overrides: [
      p.matching('/ total$/', [p.color(p.gray)]),
      p.matching('/ used$/', [p.color(p.orange)]),
      p.matching('/ free$/', [p.color(p.sky)]),
      p.matching('/ writable$/', [p.color(p.green)]),
      p.matching('/^shardnode/', [p.dashed]),
    ],
  },
  p.graph('Writable share', id=30, w=10, h=7) {
    help: 'Share of the raw capacity that new data can use. Shaded areas: below 5% WritableSpaceCritical pages, below
      30% WritableSpaceRunway looks at the rate. Normal: above the shaded areas.',
    queries: [p.query(q.writableShare, '{{node_type}}')],
    unit: 'percentunit',
    max: 1,
    shaded: p.steps('red', [[0.05, p.ticket], [0.3, p.normal]]),
    overrides: [p.line('blobnode', p.blue), p.line('shardnode', p.orange)],
  },
  p.table('Disks that are not normal', id=11, w=12, h=6) {
    help: 'Blobnode disks that clustermgr lists as broken, repairing, repaired, dropping or dropped, and those that
      their blobnode shows as failed, hung, corrupt or slow. Expired disks are not listed: “Disks by IDC” counts them.
      Normal: none. Mark a hung disk as broken, and drop a slow or corrupt one. The row “Repair” shows the progress.',
    queries: [p.query(q.abnormalDisks, 'since')],
    columns: ['note', 'state', 'disk', 'host', 'path', 'idc', 'rack', 'since'],
    labels: { disk: 'disk_id' },
    sortBy: [p.ascending('state')],
    styles: [
      p.named('state', [p.filled, p.noThresholds, p.width(95), p.mappings([p.values(
        [[name, name, p.page] for name in ['broken', 'failed', 'hung']]
        + [[name, name, p.ticket] for name in ['repairing', 'corrupt', 'slow']]
      )])]),
      since,
      p.named('disk', [p.width(65)]),
      p.named('idc', [p.width(60)]),
      p.named('rack', [p.width(75)]),
    ],
  },
  p.table('Disks by IDC', id=34, w=12, h=6) {
    help: 'usable: available, and not expired, failed or hung. broken includes failed and hung disks. expired: share of
      the disks that send no heartbeat, for example because their host is down; red from 10% on (alert HostsDown, if
      data is at risk). Expired disks are not repaired until somebody sets them to broken. registered includes repaired
      and dropped disks. Normal: expired and broken are 0. If one host has all expired disks, check that host.',
    queries: [
      p.query(q.registeredDisks, 'registered'),
      p.query(q.usableDisks, 'usable'),
      p.query(q.expiredShare, 'expired'),
      p.query(q.disksAwaitingRepair, 'broken'),
      p.query(q.disksIn('repairing'), 'repairing'),
      p.query(q.disksIn('readonly'), 'read-only'),
      p.query(q.disksIn('dropping'), 'dropping'),
    ],
    columns: ['idc', 'kind', 'registered', 'usable', 'expired', 'broken', 'repairing', 'read-only', 'dropping'],
    labels: { kind: 'node_type' },
    styles: [
      p.named('expired', [p.filled, p.unit('percentunit'), p.decimals(0), p.thresholds(p.redFrom(0.1))]),
      p.named('broken', [p.filled, p.thresholds(p.redFrom(1))]),
      p.named('idc', [p.width(70)]),
    ],
  },
  p.countGraph('Unusable disks', id=35, w=8, h=7) {
    help: 'Disks by state; a disk can be in several. Expired disks send no heartbeat, and clustermgr still counts them
      as available: they are not repaired until somebody sets them to broken. A peak between two points can show too
      low. Normal: 0 of each.',
    queries: [p.query(q.unusableDisks, '{{state}}')],
    overrides: [
      p.line('broken', 'red'),
      p.line('repairing', p.ticket),
      p.named('silent', [p.set('displayName', 'expired'), p.color(p.pink)]),
      p.line('readonly', p.sky),
      p.line('dropping', p.blue),
    ],
  },
  p.graph('Volumes by status', id=41, w=8, h=7) {
    help: 'Volumes by status. Unlocking that never returns to 0: alert VolumesStuckUnlocking. Normal: idle and active,
      with unlocking at 0.',
    queries: [p.query(q.volumesByStatus, '{{status}}')],
    stairs: true,
    overrides: [p.line('idle', p.sky), p.line('active', p.green)]
               + [p.line('locked', p.pink), p.line('unlocking', p.ticket)],
  },
  p.graph('Volumes that can be allocated', id=40, w=8, h=7) {
    help: 'At 0, writes fail with error 917 (alert OutOfSpace). The value can be too high: clustermgr lowers it only
      when an allocation is tried. Normal: dozens. At 0, check space, free chunks and expired disks.',
    queries: [p.query(q.allocatableVolumes, 'allocatable'), p.query(q.registeredVolumes, 'registered')],
    shaded: p.steps('red', [[1, p.normal]]),
    stairs: true,
    overrides: [p.line('allocatable', p.green), p.line('registered', p.gray)],
  },
]);

local tasks = d.row('Tasks and services', id=36, panels=[
  p.timeline('Background tasks', id=13, w=10, h=10) {
    help: 'Switches of the background tasks. Only the exact value true enables a task. “no effect”: another value is
      stored, such as Enable, or the key vol_inspect is set, which nothing reads (alert TaskSwitchIneffective). Without
      a scheduler no task runs. Normal: on. To enable a task, set its switch to true.',
    queries: [p.query(q.tasksOverTime, '{{task}}')],
    mappings: [p.values([
      [1, 'on', 'green'],
      [2, 'off', p.ticket],
      [3, 'no effect', p.ticket],
      [4, 'unset', p.unknown],
      [5, 'not known', p.unknown],
    ])],
  },
  p.table('Switches', id=37, w=6, h=10) {
    help: "The stored state of each switch, and the state that the exporter's configuration expects, if any (alert
      TaskSwitchUnexpected). Normal: on, or as expected.",
    queries: [p.query(q.switches), p.query(q.expectedSwitches, 'expected')],
    columns: ['task', 'state', 'expected'],
    styles: [
      p.named('state', p.states([
        ['enabled', 'on', p.normal],
        ['disabled', 'off', p.ticket],
        ['ineffective', 'no effect', p.ticket],
        ['unset', 'unset', p.normal],
        ['unknown', 'not known', p.normal],
      ]) + [p.width(90)]),
      p.named('expected', [p.mappings([p.values([[0, 'off'], [1, 'on']])]), p.width(80)]),
    ],
  },
  p.table('Services', id=38, w=8, h=10) {
    help: 'Registered instances, online and offline. Without a scheduler no background task runs; without a proxy
      clients get no volume. Yellow: a scheduler or proxy is offline (alert ServiceOffline). Normal: none is offline.
      Restart those that are.',
    queries: [p.query(q.onlineServices, 'live'), p.query(q.offlineServices, 'offline')],
    columns: ['service', 'idc', 'live', 'offline'],
    sortBy: [p.descending('offline')],
    styles: [p.named('offline', [p.filled, p.thresholds(p.yellowFrom(1))])],
  },
  p.table('Processes that are not healthy', id=49, w=24, h=6) {
    help: 'Blobnodes, proxies and schedulers by their state, from heartbeat and probe. Normal: none. down: start it.
      hung: restart it. host_down, not_accepting: check host and firewall. running: no action. unverified: its heartbeat
      has expired, and probes do not reach it.',
    queries: [p.query(q.unhealthyProcesses)],
    columns: ['service', 'idc', 'host', 'state'],
    sortBy: [p.ascending('host')],
    noValue: p.noneOrUnknown,
    styles: [p.named('idc', [p.width(60)])],
  },
]);

local repair = d.row('Repair', id=14, panels=[
  p.table('Disks to repair or drop', id=15, w=12, h=8) {
    help: 'Progress of each disk that is broken, repairing or dropping. Disks are repaired one at a time; the others
      wait and have no rate. At 100% the last step remains, which needs the switch. Alerts if no unit moves for two
      hours: RepairStalled, DropStalled. Normal: none, or a rate above 0 and a last job some minutes ago. Otherwise read
      the log of the scheduler.',
    queries: [
      p.query(q.jobsDone, 'done'),
      p.query(q.jobsLeft, 'jobs left'),
      p.query(q.jobsPerMinute, 'jobs per minute'),
      p.query(q.timeLeft, 'time left'),
      p.query(q.sinceLastJob, 'last job done'),
    ],
    columns: ['disk', 'task', 'done', 'jobs left', 'jobs per minute', 'time left', 'last job done'],
    labels: { disk: 'disk_id' },
    sortBy: [p.ascending('done')],
    noValue: p.noneOrUnknown,
    styles: [
      p.named('done', [p.unit('percentunit'), p.decimals(0)]),
      p.named('jobs per minute', [p.decimals(1)]),
      p.named('time left', [p.unit('s'), p.decimals(0)]),
      p.named('last job done', [p.unit('s'), p.decimals(0)]),
      p.named('disk', [p.width(70)]),
    ],
  },
  p.graph('Jobs done', id=16, w=12, h=8) {
    help: 'Share of finished jobs of each disk that is repaired or dropped. Empty if there is none. Lines that are flat
      for an hour: RepairStalled or DropStalled. A line that stays at 100%: the last step needs the switch. Normal:
      lines that rise.',
    queries: [p.query(q.jobsDone, 'disk {{disk_id}} {{task}}')],
    unit: 'percentunit',
    max: 1,
    stairs: true,
    noValue: p.noneOrUnknown,
    overrides: [p.matching('/disk_drop/', [p.dashed])],
  },
  p.graph('Speed of tasks', id=61, w=12, h=8) {
    help: 'Bytes that each task moves per second. Normal: 0, unless a disk is repaired or dropped, or balance is on.',
    queries: [p.query(q.taskSpeed, '{{task}}')],
    unit: 'binBps',
    noValue: 'not known: no scheduler answers',
  },
  p.graph('Backlog in Kafka', id=62, w=12, h=8) {
    help: 'Messages of each topic that the schedulers have not handled yet. Normal: near 0 for shard repairs. Deletions
      wait 72 hours by default, so a large backlog of them is normal.',
    queries: [p.query(q.kafkaBacklog, '{{topic}}')],
    unit: 'short',
    noValue: 'not known: no scheduler answers',
  },
  p.graph('Waiting jobs', id=20, w=8, h=8) {
    help: 'Unfinished jobs of repairs and drops, over all disks. Rising for hours: alert RepairQueueGrows. Normal:
      falling to 0.',
    queries: [p.query(q.waitingJobs, '{{task}}')],
    stairs: true,
    softMax: 10,
    noValue: 'not known: no scheduler answers',
    overrides: [p.line('disk_repair', p.orange), p.line('disk_drop', p.sky)],
  },
  p.countGraph('Disks that wait', id=21, w=8, h=8) {
    help: 'Disks that wait for their repair (broken or repairing) or for being dropped. They wait as long as the switch
      is off. Faults between two points do not show. Normal: 0, or falling.',
    queries: [p.query(q.disksToRepair, 'for repair'), p.query(q.disksToDrop, 'to be dropped')],
    overrides: [p.line('for repair', p.orange), p.line('to be dropped', p.sky)],
  },
  p.graph('Time since the last progress', id=22, w=8, h=8) {
    help: 'Time since a unit left one of the waiting disks. Yellow from one hour on. Alerts: RepairStalled, DropStalled.
      Normal: minutes. Otherwise see the runbook of RepairStalled: check that the leading scheduler answers, and where
      chunks are usable.',
    queries: [p.query(q.sinceProgress('disk_repair'), 'repair'), p.query(q.sinceProgress('disk_drop'), 'drop')],
    unit: 's',
    shaded: p.yellowFrom(3600),
    softMax: 60,
    noValue: p.noneOrUnknown,
    overrides: [p.line('repair', p.orange), p.line('drop', p.sky)],
  },
]);

local details = d.row('More about raft, space and disks', id=33, panels=[
  p.timeline('Peers as the leader sees them', id=24, w=8, h=7) {
    help: '“no contact”: the leader has not heard from the peer for 15 s (alert PeerNotReplicating). “probe” for long:
      the peer accepts nothing. “snapshot”: it was far behind and gets a full copy (alert PeerSnapshot). Learners are
      included. Normal: one leads, all others replicate.',
    queries: [p.query(q.peersOverTime, '{{peer}} {{host}}')],
    mappings: [p.values([
      [0, 'no contact', p.ticket],
      [1, 'replicates', 'green'],
      [2, 'snapshot', p.ticket],
      [3, 'probe', p.ticket],
      [4, 'unknown', p.unknown],
      [5, 'leads', 'green'],
    ])],
  },
  p.timeline('Leader that each member names', id=25, w=8, h=7) {
    help: 'Node id of the leader that each member names. Members name a dead leader for another 10 to 20 s. Different
      ids in one term: alert MemberFault. “none” while another member leads: alert MemberIsolated. Normal: the same id
      for all.',
    queries: [p.query(q.namedLeader, '{{member}}')],
    color: 'blue',
    mappings: [p.values([[0, 'none', p.ticket]])],
  },
  p.graph('Committed, not applied', id=28, w=8, h=7) {
    help: 'Committed entries that a member has not applied yet. Not falling: its answers are outdated (alert
      MemberFault). Normal: near 0.',
    queries: [p.query(q.notApplied, '{{member}}')],
    unit: 'short',
    softMax: 10,
  },
  p.tile('Writable time', q.writableTime, id=43, w=3, h=8) {
    help: 'Share of the shown time in which clients could write, for reports. If they could in part, that time counts in
      part. Time in which no member answered does not count. Normal: 100%.',
    unit: 'percentunit',
    decimals: 2,
    maxDataPoints: 11000,  // makes $__interval short enough to count brief outages
  },
  p.tile('Space left at this rate', q.spaceLasts, id=8, w=4, h=8) {
    help: 'How long the writable space lasts at the largest daily growth of the last three days, for blobnodes or
      shardnodes, whichever is less. Not known until there are data of a day. Alerts: WritableSpaceCritical (2 days, by
      the last day alone), WritableSpaceRunway (14 days). Normal: weeks or more. Otherwise add disks, or find out who
      writes.',
    unit: 's',
    decimals: 1,
    states: states.spaceLasts,
    thresholds: states.spaceLastsThresholds,
  },
  p.graph('Free chunks by IDC', id=32, w=8, h=8) {
    help: 'Share of the chunks that are free on writable disks of live hosts. Volumes span the IDCs, so the fullest IDC
      limits them all. Yellow below 10%: alert IdcBottleneck. Normal: similar in all IDCs, and above the shaded area.
      Otherwise add disks to the lowest.',
    queries: [p.query(q.freeChunksByIdc, '{{idc}}'), p.query(q.freeChunks, 'all IDCs')],
    unit: 'percentunit',
    max: 1,
    shaded: p.steps(p.ticket, [[0.1, p.normal]]),
    overrides: [p.named('all IDCs', [p.color(p.gray), p.dashed])],
  },
  p.graph('Chunks used, by disk', id=44, w=9, h=8) {
    help: 'Share of used chunks of the fullest and the emptiest disk of the chosen IDCs, and the median of each IDC.
      Normal: a narrow band. A wide one is an imbalance, which the balance task evens out only once a disk has fewer
      than 20 free chunks: disk list --sort=used names the disks.',
    queries: [
      p.query(q.emptiestDisk, 'emptiest disk'),
      p.query(q.fullestDisk, 'fullest disk'),
      p.query(q.medianDisk, 'median in {{idc}}'),
    ],
    unit: 'percentunit',
    max: 1,
    overrides: [
      p.line('emptiest disk', p.sky),
      p.named('fullest disk', [p.color(p.blue)] + p.bandDownTo('emptiest disk')),
    ],
  },
  p.countGraph('Disks by measured health', id=51, w=9, h=8) {
    help: 'Blobnode disks that are not measured as ok, in all IDCs. Unmeasured disks are idle, or their blobnode
      publishes no counters, or cannot be reached. Normal: only unmeasured ones.',
    queries: [p.query(q.disksByHealth, '{{state}}')],
  },
  p.graph('Hosts short of chunks', id=18, w=7, h=8) {
    help: 'Blobnodes whose share of free chunks is under a tenth of the median share, from a list of all disks every
      five minutes. They get no new volumes and no repaired units (alert HostShortOfChunks). Not known before the first
      complete list. Normal: 0. Move load away from them, or add disks.',
    queries: [p.query(q.hostsShortOfChunks, 'hosts')],
    softMax: 5,
    decimals: 0,
    overrides: [p.line('hosts', p.orange)],
  },
  p.table('Hosts with few free chunks', id=19, w=8, h=8) {
    help: 'The blobnodes that are short of chunks, at most 64, with their free chunks as a share of the median. Normal:
      none. A single host usually has disks that filled up early or were set read-only (alert HostShortOfChunks).',
    queries: [p.query(q.hostFreeChunks, 'free chunks'), p.query(q.hostShareOfMedian, 'of the median')],
    columns: ['host', 'idc', 'free chunks', 'of the median'],
    sortBy: [p.ascending('free chunks')],
    noValue: p.noneOrUnknown,
    styles: [
      p.named('of the median', [p.unit('percentunit'), p.decimals(1), p.width(110)]),
      p.named('idc', [p.width(60)]),
    ],
  },
]);

local requests = d.row('Requests of clients (needs access or a canary in the configuration)', id=45, panels=[
  p.tile('Availability', q.availability, id=52, w=4, h=8) {
    help: "Share of the clients' writes and reads in the shown time that succeeded. Requests to an access service that
      is down are not counted. Needs access or a canary in the exporter's configuration. Normal: 100%.",
    unit: 'percentunit',
    decimals: 3,
    noValue: 'not measured',
  },
  p.graph('Client requests', id=53, w=10, h=8) {
    help: "Writes and reads of real clients, counted by the access services. Needs access or a canary in the exporter's
      configuration. Normal: your usual load.",
    queries: [p.query(q.requestRate, '{{operation}}')],
    unit: 'reqps',
    softMax: 1,
    noValue: 'not measured',
  },
  p.graph('Failed requests', id=54, w=10, h=8) {
    help: "Share of the requests that failed by the cluster's fault. Without requests there is no value. Normal: 0%.",
    queries: [p.query(q.failedShare, '{{operation}}') { minStep: null }],
    unit: 'percentunit',
    softMax: 0.1,
    noValue: 'not measured',
  },
  p.graph('Time of client requests', id=59, w=24, h=8) {
    help: 'Median and 99th percentile over five minutes. From CubeFS v3.6.0, only the time on blobnodes counts. 5 s
      means 5 s or more. Blank: too few requests, or none is timed. Alert: ClientsSlow. Normal: milliseconds for small
      objects.',
    queries: [
      p.query(q.requestTime(0.5, 10), '{{operation}} median'),
      p.query(q.requestTime(0.99, 100), '{{operation}} p99'),
    ],
    unit: 's',
    noValue: 'not measured',
    overrides: [p.matching('/p99/', [p.dashed])],
  },
  p.graph('Time since a request worked', id=46, w=12, h=8) {
    help: 'Each canary writes (put), reads (get) and deletes a small blob every 30 s. Alerts: AllClientsFail,
      SomeClientsFail. Blank: no canary is configured. Normal: under a minute.',
    queries: [p.query(q.sinceCanarySuccess, '{{endpoint}} {{host}}')],
    unit: 's',
    stairs: true,
    noValue: 'not measured',
  },
  p.graph('Duration of requests', id=47, w=12, h=8) {
    help: 'How long the last request of each canary took, failed ones included; 10 s is its limit. Blank: no canary is
      configured. Normal: milliseconds.',
    queries: [p.query(q.canaryDuration, '{{endpoint}} {{host}}')],
    unit: 's',
    stairs: true,
    noValue: 'not measured',
  },
]);

local volumes = d.row('Volumes at risk (needs volume_scan_interval in the configuration)', id=39, panels=[
  p.graph('Volumes by units left to lose', id=17, w=24, h=8) {
    help: "How many more units volumes can lose without losing data, from the last scan of all volumes. None left: alert
      DataAtRisk; do not touch any disk or host until the repair has made progress. One left: VolumeOneLossLeft. Lost
      already: read the runbook before you restart anything. This panel needs volume_scan_interval in the exporter's
      configuration; the alerts do not. Faults between two points do not show. Normal: all can lose two or more.",
    queries: [
      p.query(q.volumesWith('left="-1"'), 'possibly lost'),
      p.query(q.volumesWith('left="0"'), 'none left'),
      p.query(q.volumesWith('left="1"'), 'one left'),
      p.query(q.volumesWith('left!~"-1|0|1"'), 'two or more left'),
    ],
    softMax: 5,
    decimals: 0,
    noValue: 'not measured: set volume_scan_interval',
    overrides: [
      p.line('possibly lost', p.pink),
      p.line('none left', 'red'),
      p.line('one left', p.ticket),
      p.line('two or more left', p.blue),
    ],
  },
]);

local alertStarts(matchers) = common.exactCluster(common.alertStarts(matchers, firstLabels='"alertname"'));

d.dashboard('Cluster', 'One cluster: first its state, then raft, space, disks, background tasks and volumes.') {
  links: [
    d.toFleet,
    d.toExporter,
    d.toStatusPage(statusPage, "This cluster on the exporter's status page"),
    d.toRunbooks,
  ],
  variables: [
    d.oneOf('cluster', 'Cluster', common.clusterNames),
    d.anyOf('idc', 'IDC', 'label_values(clustermgr_disks_registered{cluster="$cluster"}, idc)'),
    d.anyOf('member', 'Member', common.exactCluster(common.memberNames)),
    d.exporter,
    d.url(common.exactCluster(common.linkUrl)),
  ],
  marks: [
    d.alerts('Pages', 'red', alertStarts(common.pageMatchers)),
    d.alerts('Tickets', p.ticket, alertStarts(common.ticketMatchers)),
    d.leaderChanges(common.exactCluster(common.leaderChanges)) {
      textFormat: 'a member changed the leader that it names',
      tagKeys: '',
    },
    d.restarts(common.exactCluster(common.exporterStarts)),
  ],
  top: state,
  rows: [raft, space, tasks, repair, details, requests, volumes],
}
