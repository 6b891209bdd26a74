// The queries of the fleet's dashboard.
local common = import 'common.libsonnet';

// Without any series, count() has no result. The fallback gives 0, but only if the clusters are reported.
local countClusters(condition, reported='clustermgr_up{cluster=~"$cluster"}') =
  'count(\n%s\n)\nor 0 * count(%s)' % [condition, reported];

// The recorded series clustermgr:url proves that Prometheus has the rules. Without them, 0 would be a guess.
local countAlerts(alerts) = |||
  count by (cluster) (max by (%s) (%s))
  or 0 * max by (cluster) (clustermgr_up{cluster=~"$cluster"}) and on () clustermgr:url
||| % [common.alertLabels, alerts];

common {
  local q = self,

  cannotWrite: 'sum((%s) < bool 1)' % q.canWrite,
  noMemberAnswers: countClusters(q.anyMemberUp + '== 0'),
  noLeader: countClusters('(%s) == 0' % q.leaders),
  noFaultTolerance: 'sum((%s) <= bool 0)' % q.faultTolerance,
  withBrokenDisks: 'sum((%s) > bool 0)' % q.brokenDisks,
  repairBlocked: 'sum((%s) < bool 0)' % q.diskRepair,

  lowestWritableShare: 'min by (cluster) (%s)' % q.writableShare,
  // Writable space also drops to 0 when too many hosts are down, which is another fault.
  nearlyFull: countClusters(|||
    %s < 0.05
    unless on (cluster) clustermgr_client_write_obstacle_info{cluster=~"$cluster",kind="hosts"}
  ||| % q.lowestWritableShare, reported='clustermgr_space_total_bytes{cluster=~"$cluster"} > 0'),

  state: |||
    topk by (cluster) (1, max by (cluster, title) (%s))
    or on (cluster) %s
  ||| % [q.incidents, q.stateWithoutIncident],
  pageCount: countAlerts(q.firingPages),
  ticketCount: countAlerts(q.tickets('firing')),
  membersUp: |||
    sum by (cluster) (
      max by (cluster, member) (clustermgr_up{cluster=~"$cluster"})
      or max by (cluster, member) (clustermgr_other_member_up{cluster=~"$cluster"})
    )
  |||,

  local firing = 'ALERTS{cluster=~"$cluster",alertname=~"Clustermgr.+",alertstate="firing",'
                 + 'severity=~"page|critical|ticket|warning"}',
  alertsOverTime: |||
    count by (severity) (max by (%s) %s)
    or on () label_replace(
      0 * group(clustermgr_up{cluster=~"$cluster"}) and on () clustermgr:url,
      "severity", "any severity", "", ""
    )
  ||| % [q.alertLabels, q.highest(firing)],
}
