// The queries of the dashboard of one cluster, in the order of its rows.
local common = import 'common.libsonnet';

local highest = common.highest;
local lowest(selector) = '(min_over_time(%s[$__interval]) or %s)' % [selector, selector];

// A total that also shows faults within the step. The maxima of its parts may be from different times, and their sum
// would overstate. So this is the current total, or the largest part at any time in the step if that is more.
local totalOrPeak(total, parts) = '%s\nor max_over_time(%s[$__interval])' % [total % parts, parts];

{
  local q = self,

  // The state of the cluster.
  canWrite: common.oneCluster(common.canWrite),
  leaders: common.oneCluster(common.leaders),
  faultTolerance: common.oneCluster(common.faultTolerance),
  brokenDisks: common.oneCluster(common.brokenDisks),
  diskRepair: common.oneCluster(common.diskRepair),
  quorumReads: 'max(clustermgr_linearizable_read_up{cluster="$cluster"})',

  // Exporters can word one cause differently, so take each cause from one exporter.
  whatIsBroken: common.exactCluster(|||
    sort_desc(
      max by (cluster, title) (
        clustermgr_incident{cluster="$cluster"} and on (cause, job, instance) topk by (cause) (1, %s)
      )
      or on (cluster) %s
    )
  ||| % [common.incidents, common.stateWithoutIncident]),

  worstVolume: |||
    min(%s)
    or min(clustermgr_intact_volume_units_left{cluster="$cluster"})
  ||| % lowest('clustermgr_worst_volume_units_left{cluster="$cluster"}'),
  degradedVolumes: |||
    max(%s)
    or 0 * max(clustermgr_intact_volume_units_left{cluster="$cluster"})
  ||| % totalOrPeak('sum without (code_mode, missing) (%s)', 'clustermgr_volumes_degraded{cluster="$cluster"}'),

  // The rules have one alert for all tickets, so a ticket takes its name from its label.
  firingAlerts: |||
    1000 * max by (severity, alertname, subject, host, disk_id, member, peer, task, idc, service) (
      label_replace(
        ALERTS_FOR_STATE{cluster="$cluster",alertname=~"Clustermgr.+"}
        and ignoring (alertstate) ALERTS{cluster="$cluster",alertname=~"Clustermgr.+",alertstate="firing"},
        "alertname", "Clustermgr$1", "ticket", "(.+)"
      )
    )
    # The recorded series clustermgr:url proves that Prometheus has the rules.
    or on () label_replace(
      0 * group(clustermgr_up{cluster="$cluster"}) and on () clustermgr:url,
      "note", "No alert is firing", "", ""
    )
  |||,

  disksWithData: |||
    sum(max by (node_type, idc) (clustermgr_disks_registered{cluster="$cluster"}))
    - sum(max by (node_type, idc, state) (clustermgr_disks{cluster="$cluster",state=~"repaired|dropped"}))
  |||,
  idcsWithLostDisks: |||
    sum(
      max by (idc) (
        clustermgr_disks_out_of_service{cluster="$cluster",node_type="blobnode"}
        or clustermgr_disks{cluster="$cluster",node_type="blobnode",state=~"broken|repairing|silent"} > 0
      ) > bool 0
    )
  |||,

  local enabled(tasks) = 'clustermgr_task_switch{cluster="$cluster",task=~"%s",state="enabled"}' % tasks,
  tasksNotRunning: |||
    count(
      (
        min by (task) (%(all)s) == 0
        # These tasks run only on the leading scheduler.
        or group by (task) (%(ofLeader)s)
          and on () min(clustermgr_condition{cluster="$cluster",condition="scheduler_leader_down"}) == 1
        # No scheduler runs: none sends heartbeats, and none answers a probe.
        or group by (task) (%(all)s)
          and on () sum(
            max by (idc) (clustermgr_service_instances{cluster="$cluster",service="scheduler",status="online"})
          ) == 0
          unless on () clustermgr_hosts{cluster="$cluster",service="scheduler",state="running"}
      )
      unless on (task) %(expected)s == 0
    )
    or 0 * count(%(all)s)
  ||| % {
    all: enabled('disk_repair|balance|disk_drop|blob_delete|shard_repair|volume_inspect'),
    ofLeader: enabled('disk_repair|balance|disk_drop|volume_inspect'),
    expected: q.expectedSwitches,
  },

  // Raft.
  local ofMembers(metric) = 'max by (member) (%s{cluster="$cluster",member=~"$member"})' % metric,
  // If a member's sidecar is down, the other sidecars report the member.
  memberUp: '%s\nor %s' % [ofMembers('clustermgr_up'), ofMembers('clustermgr_other_member_up')],
  role: 'max by (member, state) (clustermgr_raft_state{cluster="$cluster",member=~"$member"} == 1)',
  nodeId: 'max by (member, node_id) (clustermgr_member_info{cluster="$cluster",member=~"$member"})',
  leaderId: ofMembers('clustermgr_raft_leader_node_id'),
  term: ofMembers('clustermgr_raft_term'),
  readOnly: ofMembers('clustermgr_read_only'),
  entriesBehind: |||
    min by (member) (
      max by (member, peer) (clustermgr_member_info{cluster="$cluster",member=~"$member"})
      * on (peer) group_left () min by (peer) (clustermgr_raft_peer_lag_entries{cluster="$cluster"})
    )
    # If the leader does not report the lag, compare the commit indexes.
    or clamp_min(
      max(
        clustermgr_raft_commit_index{cluster="$cluster"}
        and ignoring (state) clustermgr_raft_state{cluster="$cluster",state="leader"} == 1
      )
      - on () group_right () %s,
      0
    )
  ||| % ofMembers('clustermgr_raft_commit_index'),
  safeToRestart: |||
    %(own)s
    or %(other)s
    # Without a quorum, no member is safe to restart.
    or 0 * (%(up)s) and on () %(tolerance)s < 0
  ||| % {
    own: ofMembers('clustermgr_member_safe_to_restart'),
    other: ofMembers('clustermgr_other_member_safe_to_restart'),
    up: q.memberUp,
    tolerance: q.faultTolerance,
  },
  lastAnswer: |||
    time() - max by (member) (%(last)s)
    # The sidecar is gone, and no other sidecar has reached the member: use the sidecar's last report.
    or time() - max by (member) (last_over_time(%(last)s[$__range]))
      and max by (member) (max_over_time(clustermgr_other_member_up{cluster="$cluster"}[$__range])) == 0
  ||| % { last: common.exactCluster(common.lastAnswerAt) },

  // In the query of a timeline, the first case that applies gives the number of the state.
  local inRole(states) = 'clustermgr_raft_state{cluster="$cluster",member=~"$member",state%s}' % states,
  local scrapes = 'count_over_time(clustermgr_up{cluster="$cluster"}[$__interval])',
  membersOverTime: |||
    # Only an exporter that ran throughout the step can overrule one that saw the member down.
    0 * (min by (member) %(up)s == 0) unless on (member) (
      %(up)s == 1 and (%(missedNoScrape)s) and clustermgr_up{cluster="$cluster"} offset $__interval
    )
    # A host that fails takes its sidecar along. Believe the other sidecars if the member's own has missed scrapes in
    # this step. If it has not, the other sidecar is the one that was partitioned.
    or 0 * (max by (member) %(upForOthers)s == 0) unless on (member) (%(missedNoScrape)s)
    or 3 * max by (member) (%(candidate)s == 1)
    or 4 * max by (member) (%(unknown)s == 1)
    or max by (member) (%(leader)s == 1)
    or 2 * max by (member) (%(follower)s == 1)
  ||| % {
    up: lowest('clustermgr_up{cluster="$cluster",member=~"$member"}'),
    upForOthers: lowest('clustermgr_other_member_up{cluster="$cluster",member=~"$member"}'),
    missedNoScrape: 'clustermgr_up{cluster="$cluster"} unless %(scrapes)s < on () group_left () max(%(scrapes)s) - 1'
                    % { scrapes: scrapes },
    candidate: highest(inRole('=~"candidate|pre_candidate"')),
    unknown: highest(inRole('="unknown"')),
    leader: inRole('="leader"'),
    follower: inRole('="follower"'),
  },
  commitRate: |||
    max by (member) (
      clamp_min(deriv(clustermgr_raft_commit_index{cluster="$cluster",member=~"$member"}[$__rate_interval]), 0)
    )
  |||,
  peerLag: 'min by (peer, host) (clustermgr_raft_peer_lag_entries{cluster="$cluster"})',

  // Space, disks and volumes.
  blobnodeSpace(kind): 'max(clustermgr_space_%s_bytes{cluster="$cluster",node_type="blobnode"})' % kind,
  space(kind): common.oneCluster(common.space(kind)),
  writableShare: common.oneCluster(common.writableShare),

  // The value is the start of the state in milliseconds, or 0 if the start is not known.
  abnormalDisks: |||
    # If exporters disagree about the state of a disk, the latest state wins.
    topk by (disk_id) (
      1,
      1000 * min by (disk_id, host, path, idc, rack, state) (
        clustermgr_disk_info{cluster="$cluster",idc=~"$idc"}
        * ignoring (host, path, idc, rack, state) group_left ()
        clustermgr_disk_state_since_timestamp_seconds{cluster="$cluster"}
      )
    )
    or on (disk_id, state) 0 * max by (disk_id, host, path, idc, state) (
      clustermgr_disk_health_info{cluster="$cluster",idc=~"$idc"}
    )
    # This series proves that the disks were listed.
    or on () label_replace(
      max(clustermgr_disk_info_truncated{cluster="$cluster"}) == 0,
      "note", "No disk is reported as broken, hung or in repair", "", ""
    )
  |||,

  disksIn(state): 'max by (idc, node_type) (clustermgr_disks{cluster="$cluster",idc=~"$idc",state="%s"})' % state,
  registeredDisks: 'max by (idc, node_type) (clustermgr_disks_registered{cluster="$cluster",idc=~"$idc"})',
  usableDisks: 'min by (idc, node_type) (clustermgr_disks_usable{cluster="$cluster",idc=~"$idc"})',
  // Repaired and dropped disks stay registered, but hold no data.
  expiredShare: |||
    %(expired)s
    / (
      %(registered)s
      - (
        sum by (idc, node_type) (
          max by (idc, node_type, state) (clustermgr_disks{cluster="$cluster",idc=~"$idc",state=~"repaired|dropped"})
        )
        or 0 * %(registered)s
      ) > 0
    )
  ||| % { expired: q.disksIn('silent'), registered: q.registeredDisks },
  disksAwaitingRepair: |||
    max by (idc, node_type) (clustermgr_disks_out_of_service{cluster="$cluster",idc=~"$idc"})
    - %s
  ||| % q.disksIn('repairing'),
  local listed = 'clustermgr_disks{cluster="$cluster",idc=~"$idc",state=~"broken|repairing|silent|readonly|dropping"}',
  local measured = 'clustermgr_disk_health_info{cluster="$cluster",idc=~"$idc",state=~"failed|hung"}',
  unusableDisks: 'max by (state) (%s\nor %s)' % [
    totalOrPeak('sum by (state) (max by (idc, node_type, state) (%s))', listed),
    totalOrPeak('count by (state) (max by (state, disk_id) (%s))', measured),
  ],
  volumesByStatus: 'max by (status) (clustermgr_volumes{cluster="$cluster"})',
  allocatableVolumes: 'max(clustermgr_volumes_allocatable{cluster="$cluster"})',
  registeredVolumes: 'max(clustermgr_volumes_registered{cluster="$cluster"})',

  // Tasks and services.
  local switch(state) = 'clustermgr_task_switch{cluster="$cluster",state="%s"}' % state,
  tasksOverTime: std.join('\nor ', [
    '2 * max by (task) (%s == 1)' % highest(switch('disabled')),
    '3 * max by (task) (%s == 1)' % highest(switch('ineffective')),
    '4 * max by (task) (%s == 1)' % highest(switch('unset')),
    'max by (task) (%s == 1)' % switch('enabled'),
    '5 * max by (task) (%s == 1)' % switch('unknown'),
  ]),
  // A switch is unknown only if no exporter can read it.
  switches: |||
    max by (task, state) (clustermgr_task_switch{cluster="$cluster",state!="unknown"} == 1)
    or on (task) max by (task, state) (clustermgr_task_switch{cluster="$cluster"} == 1)
  |||,
  expectedSwitches: 'max by (task) (clustermgr_task_switch_expected{cluster="$cluster"})',
  local services(status) = 'clustermgr_service_instances{cluster="$cluster",idc=~"$idc",status="%s"}' % status,
  onlineServices: 'max by (service, idc) (%s)' % services('online'),
  offlineServices: 'min by (service, idc) (%s)' % services('offline'),
  unhealthyProcesses: 'max by (service, idc, host, state) (clustermgr_host_state_info{cluster="$cluster",idc=~"$idc"})',

  // Repair.
  jobsDone: |||
    max by (disk_id, task) (
      clustermgr_disk_migration_jobs{cluster="$cluster",state="done"}
      / ignoring (state) clustermgr_disk_migration_jobs{cluster="$cluster",state="total"}
    )
  |||,
  local unfinished(jobs) =
    '%s{cluster="$cluster",state="total"}\n- ignoring (state) %s{cluster="$cluster",state="done"}' % [jobs, jobs],
  jobsLeft: 'min by (disk_id, task) (%s)' % unfinished('clustermgr_disk_migration_jobs'),
  jobsPerMinute: '60 * avg by (disk_id, task) (clustermgr_disk_migration_jobs_per_second{cluster="$cluster"})',
  timeLeft: 'avg by (disk_id, task) (clustermgr_disk_migration_remaining_seconds{cluster="$cluster"})',
  sinceLastJob:
    'time() - max by (disk_id, task) (clustermgr_disk_migration_advanced_timestamp_seconds{cluster="$cluster"})',
  waitingJobs: 'max by (task) (%s)' % unfinished('clustermgr_task_migration_jobs'),
  taskSpeed: 'max by (task) (rate(clustermgr_task_moved_bytes_total{cluster="$cluster"}[$__rate_interval]))',
  kafkaBacklog: 'max by (topic) (clustermgr_kafka_backlog_messages{cluster="$cluster"})',
  disksToRepair: |||
    max(
      sum without (idc, node_type, state) (clustermgr_disks{cluster="$cluster",state=~"broken|repairing"})
      or count without (disk_id, host, path, idc, rack, state) (
        clustermgr_disk_info{cluster="$cluster",state=~"broken|repairing"}
      )
    )
  |||,
  disksToDrop: 'sum(max by (idc, node_type) (clustermgr_disks{cluster="$cluster",state="dropping"}))',
  sinceProgress(task): |||
    time() - max(min by (disk_id) (clustermgr_disk_migration_advanced_timestamp_seconds{cluster="$cluster",task="%s"}))
  ||| % task,

  // More about raft, space and disks.
  local peerIn(state) = 'clustermgr_raft_peer_state{cluster="$cluster",state="%s"}' % state,
  peersOverTime: std.join('\nor ', [
    // Takes min: to the sidecar of a leader that died in this step, that peer was always active.
    '0 * (min by (peer, host) %s == 0)' % lowest('clustermgr_raft_peer_active{cluster="$cluster"}'),
    '2 * max by (peer, host) (%s == 1)' % highest(peerIn('snapshot')),
    '3 * max by (peer, host) (%s == 1)' % highest(peerIn('probe')),
    '4 * max by (peer, host) (%s == 1)' % highest(peerIn('unknown')),
    'max by (peer, host) (%s == 1)' % peerIn('replicate'),
    // The leader is the only active peer without a state.
    '5 * max by (peer, host) (clustermgr_raft_peer_active{cluster="$cluster"} == 1)',
  ]),
  namedLeader: |||
    max by (member) (
      clustermgr_raft_leader_node_id{cluster="$cluster",member=~"$member"}
      and clustermgr_up{cluster="$cluster",member=~"$member"} == 1
    )
  |||,
  notApplied: |||
    min by (member) (
      clustermgr_raft_commit_index{cluster="$cluster",member=~"$member"}
      - clustermgr_raft_applied_index{cluster="$cluster",member=~"$member"}
    )
  |||,
  writableTime: 'avg_over_time((%s)[$__range:$__interval])' % q.canWrite,
  spaceLasts: common.oneCluster(common.spaceLasts),

  // Free chunks on disks that cannot be written count neither as usable nor as used.
  local chunks(matchers) = {
    usable: 'max by (idc) (clustermgr_chunks_usable{%s})' % matchers,
    used: |||
      max by (idc) (clustermgr_chunks_used{%(matchers)s})
      or max by (idc) (clustermgr_chunks{%(matchers)s,node_type="blobnode"} - clustermgr_chunks_free{%(matchers)s})
    ||| % { matchers: matchers },
  },
  freeChunksByIdc: '%(usable)s\n/ (%(usable)s + (%(used)s) > 0)' % chunks('cluster="$cluster",idc=~"$idc"'),
  freeChunks: 'sum(%(usable)s)\n/ (sum(%(usable)s + (%(used)s)) > 0)' % chunks('cluster="$cluster"'),
  emptiestDisk: 'min(clustermgr_disk_chunks_used_ratio{cluster="$cluster",idc=~"$idc",of="emptiest"})',
  fullestDisk: 'max(clustermgr_disk_chunks_used_ratio{cluster="$cluster",idc=~"$idc",of="fullest"})',
  medianDisk: 'max by (idc) (clustermgr_disk_chunks_used_ratio{cluster="$cluster",idc=~"$idc",of="median"})',
  disksByHealth: 'max by (state) (clustermgr_disks_by_health{cluster="$cluster",state!="ok"})',
  hostsShortOfChunks: 'max(clustermgr_hosts_short_of_chunks{cluster="$cluster"})',
  hostFreeChunks: 'max by (host, idc) (clustermgr_host_chunks_free{cluster="$cluster",idc=~"$idc"})',
  hostShareOfMedian: |||
    %s
    / on () group_left () max(clustermgr_host_chunks_free_median{cluster="$cluster"})
  ||| % q.hostFreeChunks,

  // Requests of clients. Results other than these two are not the cluster's fault.
  local requests = {
    succeeded: 'clustermgr_client_requests_total{cluster="$cluster",result="succeeded"}',
    failed: 'clustermgr_client_requests_total{cluster="$cluster",result="failed"}',
    all: 'clustermgr_client_requests_total{cluster="$cluster",result=~"succeeded|failed"}',
  },
  availability: |||
    sum(increase(%(succeeded)s[$__range]))
    / (sum(increase(%(all)s[$__range])) > 0)
  ||| % requests,
  requestRate: 'max by (operation) (sum without (result) (rate(%(all)s[$__rate_interval])))' % requests,
  // The shortest window shows a brief outage at its full height. With rare scrapes, only the longer one has samples.
  local briefRate(counter) =
    'max by (operation) (sum without (result) (rate(%s[$__rate_interval]) or rate(%s[4m])))' % [counter, counter],
  failedShare: '%s\n/ (%s > 0)' % [briefRate(requests.failed), briefRate(requests.all)],
  requestTime(quantile, minRequests): |||
    max by (operation) (
      histogram_quantile(%g, rate(clustermgr_client_request_duration_seconds_bucket{cluster="$cluster"}[5m]))
      and increase(clustermgr_client_request_duration_seconds_count{cluster="$cluster"}[5m]) >= %d
    )
  ||| % [quantile, minRequests],
  sinceCanarySuccess: |||
    time() - max by (host, endpoint) (clustermgr_canary_last_success_timestamp_seconds{cluster="$cluster"})
  |||,
  canaryDuration: 'max by (host, endpoint) (clustermgr_canary_duration_seconds{cluster="$cluster"})',

  // Volumes at risk.
  volumesWith(matcher): |||
    sum(max by (code_mode, left) (clustermgr_volumes_tolerance{cluster="$cluster",of="data",%s}))
  ||| % matcher,
}
