// The queries that several dashboards share, written for any number of clusters.
//
// Several exporters may report the same cluster. So a query takes one value of all exporters, with max or min, before
// it sums or counts.
local replaceAll(text, pairs) = std.foldl(function(result, pair) std.strReplace(result, pair[0], pair[1]), pairs, text);

{
  local q = self,

  // The dashboard of one cluster must not treat the cluster's name as a regular expression.
  exactCluster(query): std.strReplace(query, 'cluster=~"$cluster"', 'cluster="$cluster"'),

  // Also drops the label from the result: max by (cluster, idc) becomes max by (idc).
  oneCluster(query): replaceAll(q.exactCluster(query), [
    [' by (cluster) ', ''],
    ['on (cluster)', 'on ()'],
    ['(cluster, ', '('],
  ]),

  // The highest value in each step of a graph. A step can be shorter than the scrape interval, and have no sample.
  // Never use a subquery for this: at 30 days it is slow in Prometheus, and VictoriaMetrics rejects it.
  highest(selector): '(max_over_time(%s[$__interval]) or %s)' % [selector, selector],

  clusterNames: 'label_values(clustermgr_up, cluster)',
  memberNames: 'label_values(clustermgr_up{cluster=~"$cluster"}, member)',

  // The labels that tell two alerts apart. Other labels, such as that of a Prometheus replica, do not.
  alertLabels: 'cluster, alertname, severity, ticket, subject, host, disk_id, member, peer, task, idc, service, '
               + 'endpoint, kind, node_type, problem',

  // The start of each alert, in milliseconds. The labels are joined here, because Grafana would print the name of a
  // label that an alert lacks.
  alertStarts(matchers, firstLabels='"cluster", "alertname"'): |||
    label_join(
      1000 * min by (%(labels)s) (
        max_over_time(ALERTS_FOR_STATE{%(matchers)s}[$__interval])
        and ignoring (alertstate) max_over_time(ALERTS{%(matchers)s,alertstate="firing"}[$__interval])
      ),
      "text", " ", %(first)s, "ticket", "subject", "host", "member", "peer", "task", "idc"
    )
  ||| % { labels: q.alertLabels, matchers: matchers, first: firstLabels },
  pageMatchers: 'cluster=~"$cluster",alertname=~"Clustermgr.+",severity=~"page|critical"',
  ticketMatchers: 'cluster=~"$cluster",alertname=~"Clustermgr.+",severity=~"ticket|warning"',

  leaderChanges: |||
    max by (cluster) (
      clustermgr_raft_leader_changes_total{cluster=~"$cluster"}
      - clustermgr_raft_leader_changes_total{cluster=~"$cluster"} offset $__interval
    ) > 0
  |||,
  exporterStarts: |||
    1000 * max by (instance) (process_start_time_seconds and on (job, instance) clustermgr_up{cluster=~"$cluster"})
  |||,

  // Each exporter's external URL, or else the address at which Prometheus scrapes it.
  exporterUrls: |||
    clustermgr_exporter_url_info
    or on (job, instance) label_replace(clustermgr_exporter_build_info, "url", "http://$1", "instance", "(.+)")
  |||,

  // The URL of an exporter of this cluster, or else of any exporter. A URL or HOST:PORT that the user typed wins.
  linkUrl: |||
    max by (url) (
      label_replace(
        label_replace(
          label_replace(
            (%s) and on (job, instance) clustermgr_up{cluster=~"$cluster"}
            or on () last_over_time(clustermgr_exporter_url_info[$__range])
            or on () vector(1),
            "typed", "$exporter", "", ""
          ),
          "url", "http://$1", "typed", "(.+?)/?"
        ),
        "url", "$1", "typed", "(https?://.+?)/?"
      )
    )
  ||| % q.exporterUrls,

  // Leaves out the incidents of an exporter that is partitioned from a working quorum.
  incidents: |||
    clustermgr_incident{cluster=~"$cluster"}
    unless on (cluster, job, instance) (
      clustermgr_linearizable_read_up{cluster=~"$cluster"} == 0
      and on (cluster) clustermgr_linearizable_read_up{cluster=~"$cluster"} == 1
    )
  |||,

  // The first case that applies gives the title. states.libsonnet names the numbers.
  stateWithoutIncident: |||
    label_replace(
      3.5 * group by (cluster) (last_over_time(clustermgr_up{cluster=~"$cluster"}[$__range]))
      unless on (cluster) (clustermgr_up{cluster=~"$cluster"} or clustermgr_exporter_cluster_retired),
      "title", "No exporter reports this cluster any more: check the exporter and its scrape", "", ""
    )
    or on (cluster) label_replace(
      2.5 * group by (cluster) (%(pages)s),
      "title", "A page is firing: see the alerts", "", ""
    )
    or on (cluster) label_replace(
      0.75 * group by (cluster) (clustermgr_ticket{cluster=~"$cluster"} == 1 or %(tickets)s),
      "title", "No incident, but a ticket is firing", "", ""
    )
    or on (cluster) label_replace(
      0.5 * group by (cluster) (clustermgr_ticket{cluster=~"$cluster"} or %(pending)s),
      "title", "No incident, but a ticket is pending", "", ""
    )
    or on (cluster) label_replace(
      0.25 * group by (cluster) (clustermgr_page{cluster=~"$cluster",page="test_page"} == 1),
      "title", "No incident, but a test page is open", "", ""
    )
    or on (cluster) label_replace(
      0 * group by (cluster) (clustermgr_up{cluster=~"$cluster"} == 1),
      "title", "Nothing is broken", "", ""
    )
  ||| % { pages: q.firingPages, tickets: q.tickets('firing'), pending: q.tickets('pending') },
  firingPages: 'ALERTS{cluster=~"$cluster",alertname=~"Clustermgr.+",alertname!="ClustermgrTestPage",'
               + 'alertstate="firing",severity=~"page|critical"}',
  tickets(state):
    'ALERTS{cluster=~"$cluster",alertname=~"Clustermgr.+",alertstate="%s",severity=~"ticket|warning"}' % state,

  // 1 is yes, 0 is no, and a value between them is "in part".
  canWrite: |||
    # Prefer the exporters that reach a quorum.
    avg by (cluster) (
      clustermgr_cluster_can_write{cluster=~"$cluster"} and clustermgr_cluster_quorum_margin{cluster=~"$cluster"} >= 0
    )
    or avg by (cluster) (clustermgr_cluster_can_write{cluster=~"$cluster"})
    # The view of single members can prove a fault, but not health.
    or avg by (cluster) (max by (cluster, member) (clustermgr_clients_can_write{cluster=~"$cluster"})) < 1
  |||,

  lastAnswerAt:
    'clustermgr_poll_last_success_timestamp_seconds{cluster=~"$cluster",member=~"$member",endpoint="stat"}',
  anyMemberUp: |||
    max by (cluster) (clustermgr_up{cluster=~"$cluster"} or clustermgr_other_member_up{cluster=~"$cluster"})
  |||,

  // The number of leaders in the highest term, or -1 if no member answers.
  leaders: |||
    count by (cluster) (
      max by (cluster, member) (
        clustermgr_raft_term{cluster=~"$cluster"}
        and ignoring (state) clustermgr_raft_state{cluster=~"$cluster",state="leader"} == 1
        and clustermgr_up{cluster=~"$cluster"} == 1
      )
      == on (cluster) group_left () max by (cluster) (clustermgr_raft_term{cluster=~"$cluster"})
    )
    # A quorum read proves a leader, even if the leader's sidecar is down.
    or max by (cluster) (clustermgr_linearizable_read_up{cluster=~"$cluster"} == 1)
    or %s - 1
  ||| % q.anyMemberUp,

  faultTolerance: |||
    max by (cluster) (clustermgr_cluster_quorum_margin{cluster=~"$cluster"})
    # If no exporter polls all members, count the voters that the leader hears from.
    or max by (cluster) (
      sum without (peer, host) (
        clustermgr_raft_peer_active{cluster=~"$cluster"} and clustermgr_raft_peer_learner{cluster=~"$cluster"} == 0
      )
      - clustermgr_cluster_quorum{cluster=~"$cluster"}
    )
  |||,

  brokenDisks: |||
    sum by (cluster) (max by (cluster, node_type, idc) (clustermgr_disks_out_of_service{cluster=~"$cluster"}))
    # This count lacks failed and hung disks, so its 0 proves nothing.
    or max by (cluster) (
      sum without (node_type, idc, state) (clustermgr_disks{cluster=~"$cluster",state=~"broken|repairing"})
    ) > 0
  |||,

  // 1 is on, 0 is off, and -1 is off while disks wait.
  diskRepair: |||
    -group by (cluster) (
      clustermgr_condition{cluster=~"$cluster",condition="repair_off_with_broken_disks",task="disk_repair"} == 1
    )
    or min by (cluster) (clustermgr_task_switch{cluster=~"$cluster",task="disk_repair",state="enabled"})
  |||,

  space(kind): 'max by (cluster, node_type) (clustermgr_space_%s_bytes{cluster=~"$cluster"})' % kind,

  // Total space includes parity. Capacity is the part that user data can fill.
  local space = {
    writable: q.space('writable'),
    used: q.space('used'),
    free: q.space('free'),
    freeBefore: 'max by (cluster, node_type) (clustermgr_space_free_bytes{cluster=~"$cluster"} offset 1d)',
    total: q.space('total'),
    capacity: '(%s or %s)' % [q.space('capacity'), q.space('total')],
  },
  writableShare: '%(writable)s\n/ (%(capacity)s > 0)' % space,

  // Seconds until the writable space is used up, at most a year. The growth is that of WritableSpaceRunway, written out
  // because a dashboard must work without the recording rules.
  spaceLasts: |||
    min by (cluster) (
      clamp_max(
        (%(writable)s and on (cluster, node_type) %(total)s > 0)
        / clamp_min(
          max_over_time((
            %(used)s
              - max_over_time(%(used)s[2d:1h] offset 1d)
            < %(freeBefore)s
              - %(free)s
            or %(freeBefore)s
              - %(free)s
          )[3d:1h]) / 86400
          # Converts raw bytes to bytes of user data.
          * %(capacity)s / %(total)s,
          1
        ),
        31536000
      )
    )
  ||| % space,

  // The first series exists only while a volume is degraded, and the second only while none is.
  worstVolume: |||
    min by (cluster) (clustermgr_worst_volume_units_left{cluster=~"$cluster"})
    or min by (cluster) (clustermgr_intact_volume_units_left{cluster=~"$cluster"})
  |||,
}
