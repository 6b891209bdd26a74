local d = import 'dashboard.libsonnet';
local p = import 'panels.libsonnet';
local q = import 'queries/exporter.libsonnet';

local overview = [
  p.tile('Alert rules', q.rulesLoaded, id=1, w=4, h=4) {
    help: 'Whether Prometheus evaluates the alert rules. “not loaded”: nobody is notified of anything. Normal:
      evaluated. Otherwise load the rules in this Prometheus.',
    states: [p.values([[0, 'not loaded', p.page]]), p.range(1, null, p.normal, 'evaluated')],
    thresholds: p.steps(p.unknown),
  },
  p.count('Members without an answer', q.membersDown, id=2, w=4, h=4) {
    help: "Members that do not answer themselves: down, unreachable, forwarding, or refusing the exporter's secret
      (alert MemberDown). Normal: none. The panels below show the outcome of their requests.",
    thresholds: p.yellowFrom(1),
    noValue: 'no exporter',
  },
  p.tile('Oldest answer', q.oldestAnswer, id=3, w=4, h=4) {
    help: 'Age of the oldest answer among members that count as up. Yellow above 5 minutes: the exporter is stuck, or a
      clock is wrong (alert StaleData). Normal: one poll interval.',
    unit: 's',
    decimals: 0,
    thresholds: p.yellowFrom(300),
    noValue: 'no member is up',
  },
  p.count('Unknown or missing fields', 'sum(%s)' % q.schemaFindings, id=4, w=4, h=4) {
    help: 'Fields of /stat that no known version has, or that are missing (alert SchemaDrift). Their values are absent,
      or a new version reports more than the exporter reads. Normal: none. The table below lists the members.',
    thresholds: p.yellowFrom(1),
  },
  p.count('Invalid configuration', q.invalidConfigurations, id=5, w=4, h=4) {
    help: 'Exporters whose last reload failed; they keep the previous configuration (alert ConfigNotLoaded). Normal:
      none. --config.check prints the errors.',
    thresholds: p.yellowFrom(1),
    noValue: 'no exporter',
  },
  p.count('Truncated disk lists', q.truncatedDiskLists, id=6, w=4, h=4) {
    help: 'Clusters with more than 500 disks that are not normal: the table of disks is incomplete. Normal: none.',
    states+: [p.range(1, null, p.ticket)],
    thresholds: p.steps(p.unknown),
  },
  p.table('Requests that failed', id=7, w=12, h=9) {
    help: 'Failed requests in the displayed time range, by outcome. refused: no process listens. timeout: it hangs, or a
      newly elected leader does not answer yet. auth: wrong secret. forwarded: an unhealthy member. no_leader,
      read_index: no quorum. Normal: none.',
    queries: [p.query(q.failuresInRange, 'requests')],
    columns: ['cluster', 'member', 'endpoint', 'outcome', 'requests'],
    sortBy: [p.descending('requests')],
    noValue: p.noneOrUnknown,
    styles: [p.named('requests', [p.decimals(0), p.width(90)]), p.named('outcome', [p.width(100)])],
  },
  p.graph('Failures by outcome', id=8, w=12, h=9) {
    help: 'Failed requests in each interval, by outcome: shows when a problem began. Normal: none.',
    queries: [p.query(q.failuresOverTime, '{{outcome}}')],
    softMax: 5,
    legend: p.sideLegend,
    noValue: p.noneOrUnknown,
  },
  p.table('Exporters', id=9, w=14, h=7) {
    help: 'Exporters that Prometheus scrapes, the number of clusters that each polls, and whether its last reload
      succeeded. An exporter that is missing here is not scraped. Click one to open its status page. Normal: all
      loaded.',
    queries: [
      p.query(q.builds),
      p.query(q.clusterCount, 'clusters'),
      p.query(q.configurationLoaded, 'configuration'),
      p.query(q.loadedAt, 'loaded'),
      p.query(q.startedAt, 'started'),
    ],
    columns: ['exporter', 'url', 'version', 'revision', 'clusters', 'configuration', 'loaded', 'started'],
    labels: { exporter: 'instance' },
    noValue: 'not known: no exporter is scraped',
    styles: [
      p.named('configuration', p.states([[0, 'refused', p.ticket], [1, 'loaded', p.normal]]) + [p.width(115)]),
      p.named('loaded', [p.unit('dateTimeFromNow'), p.width(130)]),
      p.named('started', [p.unit('dateTimeFromNow'), p.width(130)]),
      p.named('clusters', [p.width(80)]),
      p.named('revision', [p.width(130)]),
      p.named('version', [p.width(80)]),
      p.named('exporter', [p.link('Status page', '${__data.fields.url:raw}/')]),
    ],
  },
  p.table('Answers in an unknown format', id=10, w=10, h=7) {
    help: 'Members whose answers have unknown fields, or lack required ones. The log of the exporter names the first
      field. Normal: none. A new version of clustermgr may need a new exporter.',
    queries: [p.query(q.schemaFindings + '> 0', 'fields')],
    columns: ['cluster', 'member', 'endpoint', 'kind', 'fields'],
    noValue: p.noneOrUnknown,
    styles: [p.named('fields', [p.width(80)])],
  },
];

local polls = d.row('Polls', id=11, panels=[
  p.graph('Slowest answers', id=12, w=12, h=10) {
    help: "Duration of the last request of each kind, for the slowest member. A newly elected leader takes 2 to 6 s; a
      read without a quorum hangs for 10 s. Requests that reach the exporter's timeout count as failed. Normal:
      milliseconds.",
    queries: [p.query(q.slowestAnswers, '{{endpoint}}')],
    unit: 's',
    softMax: 0.1,
    legend: p.sideLegend,
    overrides: [
      p.line('stat', p.blue),
      p.line('config', p.orange),
      p.line('disks', p.sky),
      p.line('services', p.pink),
      p.line('volumes', p.green),
      p.line('scheduler', p.gray),
    ],
  },
  p.graph('Age of the last answer', id=13, w=12, h=10) {
    help: 'The four clusters whose member has not answered for the longest time. Yellow above 5 minutes: the data of the
      member are old (alert StaleData). Normal: one poll interval.',
    queries: [p.query(q.answerAge, '{{cluster}}')],
    unit: 's',
    shaded: p.yellowFrom(300),
    softMax: 30,
    legend: p.sideLegend,
  },
]);

local processes = d.row('Processes of the exporters', id=14, panels=[
  p.graph('CPU', id=15, w=8, h=9) {
    help: 'Share of one core. A thousand clusters polled every 15 s need a fifth of a core. At its limit, polls are
      late. Normal: a few percent.',
    queries: [p.query(q.cpu, '{{instance}}')],
    unit: 'percentunit',
    softMax: 0.1,
    legend: p.tableLegend,
  },
  p.graph('Memory', id=16, w=8, h=9) {
    help: 'Resident and managed memory. A thousand clusters need less than 300 MiB. Memory that keeps rising is a leak:
      restart the exporter and report it. Normal: flat over days.',
    queries: [p.query(q.residentMemory, '{{instance}} resident'), p.query(q.managedMemory, '{{instance}} managed')],
    unit: 'bytes',
    softMax: 100 * 1024 * 1024,
    legend: p.tableLegend,
    overrides: [p.matching('/ managed$/', [p.dashed])],
  },
  p.graph('File descriptors in use', id=17, w=8, h=9) {
    help: 'Share of the limit. Each polled member needs a few. At the limit all polls fail: raise ulimit -n. Normal: a
      few percent.',
    queries: [p.query(q.fileDescriptors, '{{instance}}')],
    unit: 'percentunit',
    softMax: 0.1,
    legend: p.tableLegend,
  },
]);

d.dashboard(
  'Exporter',
  'Whether the other dashboards can be trusted: polls, age of the data, unknown answers, and the exporters themselves.'
) {
  links: [d.toFleet, d.toCluster('${datasource:queryparam}')],
  variables: [d.anyOf('cluster', 'Cluster', q.clusterNames), d.anyOf('member', 'Member', q.memberNames)],
  marks: [d.alerts('Alerts', p.ticket, q.alertStarts(q.ownAlertMatchers)), d.leaderChanges(), d.restarts()],
  top: overview,
  rows: [polls, processes],
}
