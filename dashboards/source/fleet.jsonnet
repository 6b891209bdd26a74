local d = import 'dashboard.libsonnet';
local p = import 'panels.libsonnet';
local q = import 'queries/fleet.libsonnet';
local states = import 'states.libsonnet';

local keptVariables = '${datasource:queryparam}&${exporter:queryparam}';
local clusterUrl = '/d/clustermgr-cluster?var-cluster=${__data.fields.cluster:percentencode}&'
                   + keptVariables + '&${__url_time_range}';
local orNotKnown(mappings=[]) = p.mappings(mappings + [p.missing('not known', p.normal)]);
local reserve = [p.filled, p.thresholds(p.redBelow(1)), orNotKnown(), p.width(115)];

local panels = [
  p.count('Clients cannot write', q.cannotWrite, id=9, w=3, h=4) {
    help: 'Clusters to which clients cannot write, always, intermittently, or in some IDC (alerts AllClientsFail,
      SomeClientsFail). Normal: none.',
  },
  p.count('No member answers', q.noMemberAnswers, id=1, w=4, h=4) {
    help: 'Clusters of which no member answers the exporter: all are down or unreachable (alert QuorumDown). Normal:
      none. Check from another host, to tell a network problem of the exporter from an outage.',
  },
  p.count('No leader', q.noLeader, id=2, w=3, h=4) {
    help: 'Clusters that answer but have no leader: nothing can be written (alert QuorumDown). A normal failover is
      shown for up to 36 s. Normal: none. Open the cluster in the table below.',
  },
  p.count('No fault tolerance', q.noFaultTolerance, id=3, w=3, h=4) {
    help: 'Clusters that lose their quorum with the next failed member, or have lost it (alert MemberFault). Clusters of
      one or two members are always included. Normal: none. Do not restart members there.',
  },
  p.count('With broken disks', q.withBrokenDisks, id=4, w=4, h=4) {
    help: 'Clusters with a disk that is failed, hung or being repaired. Alerts: DiskBroken, DiskHung. Normal: 0.',
  },
  p.count('Repair off with broken disks', q.repairBlocked, id=5, w=4, h=4) {
    help: 'Clusters with disks to repair while the repair is disabled, unset or set to an ineffective value (alert
      RepairBlocked). Normal: none. Ask who disabled it, then enable it.',
  },
  p.count('Nearly full', q.nearlyFull, id=6, w=3, h=4) {
    help: 'Clusters with less than 5% writable space (alert WritableSpaceCritical), without those that lack hosts. The
      table shows how long the space of the others lasts. Normal: none. Add disks, or find out who writes.',
  },
  p.table('Clusters', id=7, w=24, h=14) {
    help: 'One cluster per row, the worst impact first. Click a name to open the cluster. worst volume: how many more
      units the most damaged volume can lose. Pages and tickets count firing alerts; both columns are blank if
      Prometheus has not loaded the rules. Blank: not known. Normal: no page, clients can write, a leader, and a fault
      tolerance of at least 1.',
    queries: [
      p.query(q.pageCount, 'pages'),
      p.query(q.ticketCount, 'tickets'),
      p.query(q.leaders, 'leader'),
      p.query(q.canWrite, 'clients can write'),
      p.query(q.faultTolerance, 'fault tolerance'),
      p.query(q.membersUp, 'members up'),
      p.query(q.brokenDisks, 'broken disks'),
      p.query(q.diskRepair, 'disk repair'),
      p.query(q.lowestWritableShare, 'writable'),
      p.query(q.spaceLasts, 'space lasts'),
      p.query(q.state, 'state'),
      p.query(q.worstVolume, 'worst volume'),
    ],
    columns: ['cluster', 'state', 'what is broken', 'worst volume', 'pages', 'tickets', 'leader', 'clients can write']
             + ['fault tolerance', 'members up', 'broken disks', 'disk repair', 'writable', 'space lasts'],
    labels: { 'what is broken': 'title' },
    sortBy: [p.descending('state'), p.descending('pages')],
    noValue: 'not known: no cluster is polled',
    styles: [
      p.named('state', states.cluster),
      p.named('cluster', [p.link('Open this cluster', clusterUrl, newTab=false), p.width(140)]),
      p.named('what is broken', [p.width(490)]),
      p.named('worst volume', reserve + [p.unit('suffix: to spare')]),
      p.named('pages', [p.filled, p.thresholds(p.redFrom(1)), p.width(70)]),
      p.named('tickets', [p.filled, p.thresholds(p.yellowFrom(1)), p.width(70)]),
      p.named('leader', [p.width(95), p.filled, orNotKnown(states.leaders), p.noThresholds]),
      p.named('clients can write', [p.filled, orNotKnown(states.canWrite), p.noThresholds, p.width(130)]),
      p.named('fault tolerance', reserve),
      p.named('broken disks', [p.filled, p.thresholds(p.redFrom(1)), orNotKnown()]),
      p.named('disk repair', [p.filled, orNotKnown(states.diskRepair), p.noThresholds, p.width(115)]),
      p.named('writable', [
        p.filled,
        p.unit('percentunit'),
        p.decimals(0),
        p.thresholds(p.steps(p.page, [[0.05, p.ticket], [0.3, p.normal]])),
        orNotKnown(),
        p.width(90),
      ]),
      p.named('space lasts', [
        p.filled,
        p.unit('s'),
        p.decimals(1),
        orNotKnown(states.spaceLasts),
        p.thresholds(states.spaceLastsThresholds),
      ]),
    ],
  },
  p.countGraph('Firing alerts', id=8, w=24, h=8) {
    help: 'Number of firing alerts in the selected clusters: when it began, and how many there are. A point counts all
      alerts that fired since the previous point. Normal: none. The dashboard of the cluster links each alert to its
      runbook.',
    queries: [p.query(q.alertsOverTime, '{{severity}}')],
    decimals: 0,
    legend: p.tableLegend,
    noValue: p.noRules,
    overrides: [p.matching('/page|critical/', [p.color('red')]), p.matching('/ticket|warning/', [p.color(p.ticket)])],
  },
];

d.dashboard('Fleet', 'All clusters, one per row: where to look first.') {
  links: [
    d.toCluster(keptVariables),
    d.toExporter,
    d.toStatusPage('/', "All clusters on the exporter's status page"),
    d.toRunbooks,
  ],
  variables: [d.anyOf('cluster', 'Cluster', q.clusterNames), d.exporter, d.url(q.linkUrl)],
  marks: [d.alerts('Pages', 'red', q.alertStarts(q.pageMatchers)), d.leaderChanges(), d.restarts()],
  top: panels,
}
