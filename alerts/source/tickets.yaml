# The tickets about a cluster. The exporter evaluates these rules every 10 s, for each cluster separately, and exports
# the result as clustermgr_ticket. Prometheus never loads this file: its rule ClustermgrTicket delivers that series.
#
# The analysis decides most conditions, and a rule sets how long one must last. last_over_time bridges a failed poll, or
# a restart of the exporter. Each ticket is sent with the severity of ClustermgrTicket.
#
# Annotations cannot see their alert's name, so the shared runbook link uses the label condition. A ticket that is not
# named after a condition passes its name with label_replace.
anchors:
- &runbook '{{ or $externalLabels.docs_url (printf "clustermgr:url and on (job, instance) clustermgr_up{cluster=%q} or on () clustermgr:url or vector(0)" $labels.cluster | query | first | label "url") }}/runbooks.md?cluster={{ $labels.cluster | urlquery }}#clustermgr{{ or $labels.alertname $labels.condition | reReplaceAll "^Clustermgr|_" "" | toLower }}'
- &dashboard '{{ with $externalLabels.grafana_url }}{{ . }}/d/clustermgr-cluster?var-cluster={{ $labels.cluster | urlquery }}{{ else }}{{ with printf "clustermgr:url and on (job, instance) clustermgr_up{cluster=%q}" $labels.cluster | query }}{{ . | first | label "url" }}/?cluster={{ $labels.cluster | urlquery }}{{ end }}{{ end }}'
- &title '{{ $labels.cluster }}: {{ with printf "clustermgr_condition_info{cluster=%q,exported_cluster=%q,condition=%q,member=%q,peer=%q,host=%q,idc=%q,task=%q,disk_id=%q}" $labels.cluster $labels.exported_cluster $labels.condition $labels.member $labels.peer $labels.host $labels.idc $labels.task $labels.disk_id | query }}{{ with . | sortByLabel "text" | first }}{{ or .Labels.title .Labels.text }}{{ end }}{{ else }}{{ reReplaceAll "_" " " $labels.condition }}{{ end }}'
- &text '{{ $info := printf "clustermgr_condition_info{cluster=%q,exported_cluster=%q,condition=%q,member=%q,peer=%q,host=%q,idc=%q,task=%q,disk_id=%q}" $labels.cluster $labels.exported_cluster $labels.condition $labels.member $labels.peer $labels.host $labels.idc $labels.task $labels.disk_id }}{{ with query $info }}{{ . | sortByLabel "text" | first | label "text" }}{{ else }}{{ with printf "last_over_time(%s[5m]) and on (job, instance) clustermgr_condition{cluster=%q,exported_cluster=%q}" $info $labels.cluster $labels.exported_cluster | query }}Recovered. The alert resolves within minutes unless the fault returns.{{ else }}{{ with printf "last_over_time(%s[2m])" $info | query }}{{ . | sortByLabel "text" | first | label "text" }}{{ else }}No exporter can confirm this at the moment.{{ end }}{{ end }}{{ end }}'
- &impact '{{ with printf "max(clustermgr_condition_impact{cluster=%q,exported_cluster=%q,condition=%q})" $labels.cluster $labels.exported_cluster $labels.condition | query }}{{ . | first | value }}{{ else }}0{{ end }}'
- &condition
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: *title
      description: *text
      impact: *impact
- &disk '{{ $call := printf "clustermgr_command_info{cluster=%q} or on () vector(0)" $labels.cluster | query | sortByLabel "program" | first }}{{ or (label "program" $call) "clustermgr-exporter" }} disk show {{ $labels.disk_id }} {{ or (label "flags" $call) ($labels.cluster | reReplaceAll "''" "''\\''''" | reReplaceAll "(?s)^(.*[^\\w@%+=:,./-].*)$" "''$1''" | printf "--cluster=%s") }}'
- &volumes '{{ $call := printf "clustermgr_command_info{cluster=%q} or on () vector(0)" $labels.cluster | query | sortByLabel "program" | first }}{{ or (label "program" $call) "clustermgr-exporter" }} status {{ or (label "flags" $call) ($labels.cluster | reReplaceAll "''" "''\\''''" | reReplaceAll "(?s)^(.*[^\\w@%+=:,./-].*)$" "''$1''" | printf "--cluster=%s") }} --volumes'
- &exporter_page '{{ with $externalLabels.grafana_url }}{{ . }}/d/clustermgr-exporter{{ else }}{{ with query "clustermgr:url == 1" }}{{ . | first | label "url" }}/{{ end }}{{ end }}'

groups:
- name: clustermgr-inputs
  rules:
  - record: cluster:clustermgr_raft_term:max
    expr: max by (cluster, exported_cluster) (last_over_time(clustermgr_raft_term[1m]))

  - record: cluster_node_type:clustermgr_space_writable_bytes:max
    expr: max by (cluster, exported_cluster, node_type) (last_over_time(clustermgr_space_writable_bytes[5m]))

  - record: cluster_node_type:clustermgr_space_total_bytes:max
    expr: max by (cluster, exported_cluster, node_type) (last_over_time(clustermgr_space_total_bytes[5m])) > 0

  - record: cluster_node_type:clustermgr_space_capacity_bytes:max
    expr: |
      max by (cluster, exported_cluster, node_type) (last_over_time(clustermgr_space_capacity_bytes[5m])) > 0
      or cluster_node_type:clustermgr_space_total_bytes:max

  - record: cluster_node_type:clustermgr_space_writable:ratio
    expr: cluster_node_type:clustermgr_space_writable_bytes:max / cluster_node_type:clustermgr_space_capacity_bytes:max

  # Three records of rules.yaml, for a rules_file that lacks them. The exporter evaluates each name once.
  - record: cubefs_cluster_node_type:clustermgr_space_used_bytes:hourly
    expr: |
      max by (cubefs_cluster, exported_cluster, node_type) (label_replace(
        clustermgr_space_used_bytes and clustermgr_space_used_bytes * 0 + time() % 3600 < 900,
        "cubefs_cluster", "$1", "cluster", "(.+)"))
      unless last_over_time(cubefs_cluster_node_type:clustermgr_space_used_bytes:hourly[30m])

  - record: cubefs_cluster_node_type:clustermgr_space_free_bytes:hourly
    expr: |
      max by (cubefs_cluster, exported_cluster, node_type) (label_replace(
        clustermgr_space_free_bytes and clustermgr_space_free_bytes * 0 + time() % 3600 < 900,
        "cubefs_cluster", "$1", "cluster", "(.+)"))
      unless last_over_time(cubefs_cluster_node_type:clustermgr_space_free_bytes:hourly[30m])

  # The share of all space that was filled in the last day: the rise in used space or the fall in free space, whichever
  # is less. Used space omits broken disks and grows back during their repair, so it counts only above its recent peak.
  - record: cubefs_cluster_node_type:clustermgr_space_filled:ratio1d
    expr: |
      (cubefs_cluster_node_type:clustermgr_space_used_bytes:hourly
          - max_over_time(cubefs_cluster_node_type:clustermgr_space_used_bytes:hourly[2d] offset 23h30m)
        < last_over_time(cubefs_cluster_node_type:clustermgr_space_free_bytes:hourly[1h] offset 23h30m)
          - cubefs_cluster_node_type:clustermgr_space_free_bytes:hourly
        or last_over_time(cubefs_cluster_node_type:clustermgr_space_free_bytes:hourly[1h] offset 23h30m)
          - cubefs_cluster_node_type:clustermgr_space_free_bytes:hourly)
      / max by (cubefs_cluster, exported_cluster, node_type) (label_replace(clustermgr_space_total_bytes > 0,
        "cubefs_cluster", "$1", "cluster", "(.+)"))

  # At the largest daily growth of the last three days, so that a weekend hides nothing. The status page shows it too.
  - record: cluster_node_type:clustermgr_space_lasts:seconds
    expr: |
      86400 * cluster_node_type:clustermgr_space_writable:ratio / max by (cluster, exported_cluster, node_type) (
        label_replace(max_over_time(cubefs_cluster_node_type:clustermgr_space_filled:ratio1d[3d]) > 0, "cluster", "$1", "cubefs_cluster", "(.+)"))

  # When a unit last left the disk. A restarted exporter does not know that time, so the previous value is kept.
  - record: cluster_disk_task:clustermgr_disk_migration_advanced:timestamp_seconds
    expr: |
      max by (cluster, exported_cluster, disk_id, task) (
        last_over_time(clustermgr_disk_migration_advanced_timestamp_seconds[5m])
        and ignoring (state) last_over_time(clustermgr_disk_migration_jobs{state="done"}[5m]) > 0
      )
      or
      last_over_time(cluster_disk_task:clustermgr_disk_migration_advanced:timestamp_seconds[10m])
        and on (cluster, exported_cluster, disk_id, task) last_over_time(clustermgr_disk_migration_advanced_timestamp_seconds[5m])
      or
      max by (cluster, exported_cluster, disk_id, task) (last_over_time(clustermgr_disk_migration_advanced_timestamp_seconds[5m]))

  - record: clustermgr:up
    expr: last_over_time(clustermgr_up[1m])

  # Each condition that is known: 0 false, 1 true. While a condition is unknown (2), or no member answers, its firing
  # ticket keeps firing.
  - record: cluster:clustermgr_condition:best
    expr: |
      min by (cluster, exported_cluster, condition, member, peer, host, idc, task, disk_id) (
        clustermgr_condition
        or last_over_time(clustermgr_condition[1m]) unless on (cluster, exported_cluster, job, instance) clustermgr_condition{condition="cluster_blind"}) < 2
      or on (cluster, exported_cluster, condition) (
        max by (cluster, exported_cluster, condition, member, peer, host, idc, task, disk_id) (ALERTS{alertstate="firing",condition!=""})
        unless on (cluster, exported_cluster, condition) (
        ALERTS{alertstate="firing",condition!=""} and on (cluster, exported_cluster) clustermgr_condition{condition="cluster_blind"} == 0
        unless on (cluster, exported_cluster, condition)
        count by (cluster, exported_cluster, condition) (clustermgr_condition == 2 and on (cluster, exported_cluster, job, instance) clustermgr_condition{condition="cluster_blind"} == 0)
        >= on (cluster, exported_cluster) group_left count by (cluster, exported_cluster) (clustermgr_condition{condition="cluster_blind"} == 0)))

  - record: cluster_idc:clustermgr_chunks_usable:max
    expr: |
      max by (cluster, exported_cluster, idc) (last_over_time(clustermgr_chunks_usable[5m]))
      or max by (cluster, exported_cluster, idc) (last_over_time(clustermgr_chunks_free{node_type="blobnode"}[5m]))

  - record: cluster_idc:clustermgr_chunks_in_service:max
    expr: |
      cluster_idc:clustermgr_chunks_usable:max
      + (
        max by (cluster, exported_cluster, idc) (last_over_time(clustermgr_chunks_used[5m]))
        or max by (cluster, exported_cluster, idc) (last_over_time(clustermgr_chunks{node_type="blobnode"}[5m]) - last_over_time(clustermgr_chunks_free[5m]))
      )
      > 0

  - record: cluster_idc:clustermgr_chunks_usable:ratio
    expr: cluster_idc:clustermgr_chunks_usable:max / cluster_idc:clustermgr_chunks_in_service:max

  - record: cluster:clustermgr_chunks_usable:ratio
    expr: |
      sum by (cluster, exported_cluster) (cluster_idc:clustermgr_chunks_usable:max and cluster_idc:clustermgr_chunks_in_service:max)
      / sum by (cluster, exported_cluster) (cluster_idc:clustermgr_chunks_in_service:max)

  - record: cluster_task:clustermgr_migration_jobs_left:max
    expr: |
      max by (cluster, exported_cluster, task) (last_over_time(clustermgr_task_migration_jobs{state="total"}[5m]))
      - max by (cluster, exported_cluster, task) (last_over_time(clustermgr_task_migration_jobs{state="done"}[5m]))

- name: clustermgr-tickets
  rules:
  - alert: ClustermgrSchedulerLeaderDown
    expr: cluster:clustermgr_condition:best{condition="scheduler_leader_down"} == 1
    for: 2m
    keep_firing_for: 90s
    labels: { severity: warning }
    annotations: *condition

  - alert: ClustermgrRepairStalled
    expr: |
      label_replace(time() - max by (cluster, exported_cluster) (cluster_disk_task:clustermgr_disk_migration_advanced:timestamp_seconds{task="disk_repair"}) > 3600 # threshold: seconds
      and on (cluster, exported_cluster) last_over_time(clustermgr_task_switch{task="disk_repair",state="enabled"}[1m]) == 1, "alertname", "RepairStalled", "", "")
    for: 1h
    labels: { severity: warning }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: 'disk repair in {{ $labels.cluster }} has been stalled for {{ $value | humanizeDuration }}'
      description: '{{ with printf "clustermgr_condition_info{cluster=%q,exported_cluster=%q,condition=\"repair_stalled\"}" $labels.cluster $labels.exported_cluster | query }}{{ . | sortByLabel "text" | first | label "text" }}{{ else }}disk_repair is enabled, but no unit is repaired.{{ end }}'

  - alert: ClustermgrDropStalled
    expr: |
      label_replace(time() - max by (cluster, exported_cluster) (cluster_disk_task:clustermgr_disk_migration_advanced:timestamp_seconds{task="disk_drop"}) > 3600 # threshold: seconds
      and on (cluster, exported_cluster) last_over_time(clustermgr_task_switch{task="disk_drop",state="enabled"}[1m]) == 1, "alertname", "DropStalled", "", "")
    for: 1h
    labels: { severity: warning }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: 'dropping disks in {{ $labels.cluster }} has been stalled for {{ $value | humanizeDuration }}'
      description: '{{ with printf "clustermgr_condition_info{cluster=%q,exported_cluster=%q,condition=\"drop_stalled\"}" $labels.cluster $labels.exported_cluster | query }}{{ . | sortByLabel "text" | first | label "text" }}{{ else }}disk_drop is enabled, but no unit is moved.{{ end }}'

  - alert: ClustermgrBlobMayBeLost
    expr: cluster:clustermgr_condition:best{condition="blob_may_be_lost"} == 1
    for: 1m
    labels: { severity: warning }
    annotations: *condition

  # Deletions on a volume with a broken disk fail until its repair ends. A healthy cluster retries a few deletions.
  - alert: ClustermgrRepairFailing
    expr: |
      label_replace(max by (cluster, exported_cluster, task) (increase(clustermgr_task_errors_total[15m])) > 0
      unless on (cluster, exported_cluster, task) label_replace(last_over_time(clustermgr_disk_info{state=~"broken|repairing"}[5m])
        or max by (cluster, exported_cluster) (last_over_time(clustermgr_blob_delete_failure_ratio[5m])) < 0.005
        or max by (cluster, exported_cluster) (last_over_time(clustermgr_blob_delete_failure_ratio[5m])) <= 0.5
          and max by (cluster, exported_cluster) (increase(clustermgr_task_errors_total{task="blob_delete"}[15m])) < 50, "task", "blob_delete", "", ""), "alertname", "RepairFailing", "", "")
    for: 30m
    labels: { severity: warning }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: '{{ $labels.task }} of {{ $labels.cluster }} fails'
      description: '{{ $labels.task }} had {{ printf "%.0f" $value }} errors in the last 15 minutes.'

  - alert: ClustermgrRepairQueueGrows
    expr: |
      label_replace(cluster_task:clustermgr_migration_jobs_left:max{task=~"disk_repair|disk_drop"}
      > (cluster_task:clustermgr_migration_jobs_left:max{task=~"disk_repair|disk_drop"} offset 1h > 0), "alertname", "RepairQueueGrows", "", "")
    for: 2h
    labels: { severity: warning }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: 'the backlog of {{ $labels.task }} is growing in {{ $labels.cluster }}'
      description: '{{ $value }} jobs of {{ $labels.task }} are waiting, more than an hour ago.'

  - alert: ClustermgrDiskNotReplaced
    expr: cluster:clustermgr_condition:best{condition="disk_not_replaced"} == 1
    for: 3d
    labels: { severity: warning }
    annotations:
      <<: *condition
      command: *disk

  - alert: ClustermgrUnitsLeftBehind
    expr: cluster:clustermgr_condition:best{condition="units_left_behind"} == 1
    for: 15m
    labels: { severity: warning }
    annotations:
      <<: *condition
      command: *disk

  - alert: ClustermgrTaskSwitchIneffective
    expr: cluster:clustermgr_condition:best{condition="task_switch_ineffective"} == 1
    for: 10m
    labels: { severity: warning }
    annotations:
      <<: *condition
      command: '{{ $call := printf "clustermgr_command_info{cluster=%q} or on () vector(0)" $labels.cluster | query | sortByLabel "program" | first }}{{ or (label "program" $call) "clustermgr-exporter" }} task list {{ or (label "flags" $call) ($labels.cluster | reReplaceAll "''" "''\\''''" | reReplaceAll "(?s)^(.*[^\\w@%+=:,./-].*)$" "''$1''" | printf "--cluster=%s") }}'

  - alert: ClustermgrTaskSwitchUnexpected
    expr: cluster:clustermgr_condition:best{condition="task_switch_unexpected"} == 1
    for: 15m
    labels: { severity: warning }
    annotations:
      <<: *condition
      command: '{{ $call := printf "clustermgr_command_info{cluster=%q} or on () vector(0)" $labels.cluster | query | sortByLabel "program" | first }}{{ or (label "program" $call) "clustermgr-exporter" }} task {{ if eq $labels.task "blob_delete" }}list{{ else }}{{ with printf "clustermgr_task_switch_expected{cluster=%q,exported_cluster=%q,task=%q} == 1" $labels.cluster $labels.exported_cluster $labels.task | query }}enable{{ else }}disable{{ end }} {{ $labels.task }}{{ end }} {{ or (label "flags" $call) ($labels.cluster | reReplaceAll "''" "''\\''''" | reReplaceAll "(?s)^(.*[^\\w@%+=:,./-].*)$" "''$1''" | printf "--cluster=%s") }}'

  # Deleted data cannot be recovered, so no command enables blob_delete.
  - alert: ClustermgrTaskSwitchOff
    expr: cluster:clustermgr_condition:best{condition="task_switch_off"} == 1
    for: 24h
    labels: { severity: warning }
    annotations:
      <<: *condition
      command: '{{ $call := printf "clustermgr_command_info{cluster=%q} or on () vector(0)" $labels.cluster | query | sortByLabel "program" | first }}{{ or (label "program" $call) "clustermgr-exporter" }} task {{ if eq $labels.task "blob_delete" }}list{{ else }}enable {{ $labels.task }}{{ end }} {{ or (label "flags" $call) ($labels.cluster | reReplaceAll "''" "''\\''''" | reReplaceAll "(?s)^(.*[^\\w@%+=:,./-].*)$" "''$1''" | printf "--cluster=%s") }}'

  # While the ticket is open, the space is divided by 1.5, so that data that expires by day does not close it.
  - alert: ClustermgrWritableSpaceRunway
    expr: |
      label_replace(cluster_node_type:clustermgr_space_lasts:seconds
      and (cluster_node_type:clustermgr_space_lasts:seconds / 1.5
          and on (cluster, exported_cluster, node_type) ALERTS{alertname="ClustermgrWritableSpaceRunway",alertstate="firing"}
        or cluster_node_type:clustermgr_space_lasts:seconds) < 14 # threshold: days
        * 86400
      and (cluster_node_type:clustermgr_space_writable:ratio / 1.5
          and on (cluster, exported_cluster, node_type) ALERTS{alertname="ClustermgrWritableSpaceRunway",alertstate="firing"}
        or cluster_node_type:clustermgr_space_writable:ratio) < 0.3 # threshold: share
      unless on (cluster, exported_cluster) min by (cluster, exported_cluster) (last_over_time(clustermgr_read_only[1h])) == 1
      , "alertname", "WritableSpaceRunway", "", "")
    for: 1h
    labels: { severity: warning }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: '{{ $labels.cluster }} will run out of space in {{ $value | humanizeDuration }}'
      description: '{{ range printf "cluster_node_type:clustermgr_space_writable:ratio{cluster=%q,exported_cluster=%q,node_type=%q}" $labels.cluster $labels.exported_cluster $labels.node_type | query }}{{ .Value | humanizePercentage }}{{ end }} of the {{ $labels.node_type }} space is writable, and less every day.'

  - alert: ClustermgrRepairReserveLow
    expr: cluster:clustermgr_condition:best{condition="repair_reserve_low"} == 1
    for: 1h
    labels: { severity: warning }
    annotations: *condition

  - alert: ClustermgrIdcBottleneck
    expr: |
      label_replace(cluster_idc:clustermgr_chunks_usable:ratio < 0.1 # threshold: share
      and on (cluster, exported_cluster, idc) cluster_idc:clustermgr_chunks_usable:ratio
        == on (cluster, exported_cluster) group_left () min by (cluster, exported_cluster) (cluster_idc:clustermgr_chunks_usable:ratio)
      and on (cluster, exported_cluster) cluster:clustermgr_chunks_usable:ratio > 0.2, "alertname", "IdcBottleneck", "", "")
    for: 1h
    labels: { severity: warning }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: '{{ $labels.idc }} of {{ $labels.cluster }} fills before the others'
      description: '{{ $value | humanizePercentage }} of the chunks of {{ $labels.idc }} are free, and over 20% in the whole cluster. Volumes span the IDCs, so the fullest one limits them all.'

  - alert: ClustermgrVolumeOneLossLeft
    expr: cluster:clustermgr_condition:best{condition="volume_one_loss_left"} == 1
    for: 15m
    labels: { severity: warning }
    annotations:
      <<: *condition
      command: *volumes

  - alert: ClustermgrDisksSilent
    expr: cluster:clustermgr_condition:best{condition="disks_silent"} == 1
    for: 1h
    keep_firing_for: 6m
    labels: { severity: warning }
    annotations: *condition

  - alert: ClustermgrNoSpareHost
    expr: label_replace(min by (cluster, exported_cluster, idc) (last_over_time(clustermgr_hosts_spare[5m])) <= 0, "alertname", "NoSpareHost", "", "")
    for: 15m
    labels: { severity: warning }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: '{{ $labels.idc }} of {{ $labels.cluster }} has no spare host'
      description: '{{ with printf "last_over_time(clustermgr_condition_info{cluster=%q,exported_cluster=%q,condition=\"hosts_needed\",idc=%q}[1m])" $labels.cluster $labels.exported_cluster $labels.idc | query }}{{ . | sortByLabel "text" | first | label "text" }}{{ else }}{{ $labels.idc }} had no more blobnodes with free chunks than a stripe needs, within the last five minutes.{{ end }}'

  - alert: ClustermgrNoSpareDisk
    expr: cluster:clustermgr_condition:best{condition="no_spare_disk"} == 1
    for: 15m
    labels: { severity: warning }
    annotations: *condition

  - alert: ClustermgrHostShortOfChunks
    expr: cluster:clustermgr_condition:best{condition="host_short_of_chunks"} == 1
    for: 15m
    labels: { severity: warning }
    annotations:
      <<: *condition
      command: *volumes

  - alert: ClustermgrNoIdleVolumes
    expr: cluster:clustermgr_condition:best{condition="no_idle_volumes"} == 1
    for: 5m
    labels: { severity: warning }
    annotations: *condition

  - alert: ClustermgrNoVolumes
    expr: cluster:clustermgr_condition:best{condition="no_volumes"} == 1
    for: 30m
    labels: { severity: warning }
    annotations: *condition

  - alert: ClustermgrMemberDown
    expr: cluster:clustermgr_condition:best{condition="member_down"} == 1
    for: 5m
    labels: { severity: warning }
    annotations: *condition

  - alert: ClustermgrMemberListedTwice
    expr: label_replace(max by (cluster, exported_cluster, member, host) (last_over_time(clustermgr_member_duplicate_info[1m])), "alertname", "MemberListedTwice", "", "")
    for: 5m
    labels: { severity: warning }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: 'the configuration lists a member of {{ $labels.cluster }} twice'
      description: '{{ $labels.host }} and {{ $labels.member }} are the same member: delete {{ $labels.member }} from the configuration.'

  - alert: ClustermgrMemberForwarding
    expr: cluster:clustermgr_condition:best{condition="member_forwarding"} == 1 unless on (cluster, exported_cluster, member) cluster:clustermgr_condition:best{condition="member_down"} == 0
    for: 5m
    labels: { severity: warning }
    annotations: *condition

  - alert: ClustermgrMemberAuthRefused
    expr: cluster:clustermgr_condition:best{condition="member_auth_refused"} == 1 unless on (cluster, exported_cluster, member) cluster:clustermgr_condition:best{condition="member_down"} == 0
    for: 5m
    labels: { severity: warning }
    annotations: *condition

  - alert: ClustermgrMemberIsolated
    expr: cluster:clustermgr_condition:best{condition="member_isolated"} == 1 unless on (cluster, exported_cluster) cluster:clustermgr_condition:best{condition="no_leader"} == 1
    for: 2m
    labels: { severity: warning }
    annotations: *condition

  - alert: ClustermgrPeerLagging
    expr: |
      label_replace(min by (cluster, exported_cluster, peer, host) (last_over_time(clustermgr_raft_peer_lag_entries[1m])) > 1000 # threshold: entries
      unless on (cluster, exported_cluster, peer) (cluster:clustermgr_condition:best{condition=~"peer_.+"} == 1 or last_over_time(clustermgr_raft_peer_learner[1m]) == 1), "alertname", "PeerLagging", "", "")
    for: 10m
    labels: { severity: warning }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: 'node {{ $labels.peer }} of {{ $labels.cluster }} lags {{ $value }} entries behind'
      description: 'Node {{ $labels.peer }} ({{ $labels.host }}) replicates, but is {{ $value }} entries behind.'

  - alert: ClustermgrPeerNotReplicating
    expr: cluster:clustermgr_condition:best{condition="peer_not_replicating"} == 1 unless on (cluster, exported_cluster, peer) cluster:clustermgr_condition:best{condition="peer_away"} == 1
    for: 10m
    labels: { severity: warning }
    annotations: *condition

  - alert: ClustermgrPeerSnapshot
    expr: cluster:clustermgr_condition:best{condition="peer_snapshot"} == 1
    for: 10m
    labels: { severity: warning }
    annotations: *condition

  - alert: ClustermgrLearnerStuck
    expr: |
      label_replace(cluster:clustermgr_condition:best{condition="learner_stuck"} == 1 or on (cluster, exported_cluster, peer) min by (cluster, exported_cluster, peer, host) (last_over_time(clustermgr_raft_peer_lag_entries[1m])) > 1000 # threshold: entries
      and on (cluster, exported_cluster, peer) last_over_time(clustermgr_raft_peer_learner[1m]) == 1 unless on (cluster, exported_cluster, peer) cluster:clustermgr_condition:best{condition=~"peer_.+"} == 1, "alertname", "LearnerStuck", "", "")
    for: 10m
    labels: { severity: warning }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: 'learner {{ $labels.peer }} of {{ $labels.cluster }} does not catch up'
      description: 'Learner {{ $labels.peer }} ({{ $labels.host }}) does not catch up. Its process may never have been started.'

  - alert: ClustermgrVoterMismatch
    expr: cluster:clustermgr_condition:best{condition="voter_mismatch"} == 1
    for: 30m
    labels: { severity: warning }
    annotations: *condition

  - alert: ClustermgrTwoVoters
    expr: cluster:clustermgr_condition:best{condition="two_voters"} == 1
    for: 30m
    labels: { severity: warning }
    annotations: *condition

  - alert: ClustermgrTermChurn
    expr: |
      label_replace(cluster:clustermgr_raft_term:max - min_over_time(cluster:clustermgr_raft_term:max[15m]) >= 4 # threshold: elections
        , "alertname", "TermChurn", "", "")
    for: 15m
    labels: { severity: warning }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: '{{ $value }} elections in 15 minutes in {{ $labels.cluster }}'
      description: '{{ $value }} elections were held in 15 minutes. Each stops the cluster for 10 to 30 s.'

  - alert: ClustermgrTransferStuck
    expr: max by (cluster, exported_cluster, condition) (cluster:clustermgr_condition:best{condition="transfer_stuck"} == 1)
    for: 1m
    labels: { severity: warning }
    annotations:
      <<: *condition
      summary: 'a leadership transfer of {{ $labels.cluster }} does not complete'
      description: 'A leadership transfer has taken longer than an election. Meanwhile the leader accepts no writes.'

  - alert: ClustermgrVolumesStuckUnlocking
    expr: cluster:clustermgr_condition:best{condition="volumes_stuck_unlocking"} == 1
    for: 1h
    labels: { severity: warning }
    annotations: *condition

  - alert: ClustermgrReadOnlyMember
    expr: cluster:clustermgr_condition:best{condition="read_only_member"} == 1
    for: 10m
    labels: { severity: warning }
    annotations: *condition

  - alert: ClustermgrMemberDiffers
    expr: cluster:clustermgr_condition:best{condition="member_differs"} == 1
    for: 1h
    labels: { severity: warning }
    annotations: *condition

  # A certificate with a reported lifetime under 70 days is due only in its last fifth, which is under 14 days.
  - alert: ClustermgrCertificateExpires
    expr: |
      label_replace(min by (cluster, exported_cluster, member, host) (
        (last_over_time(clustermgr_member_certificate_expiry_timestamp_seconds[1m])
          unless last_over_time(clustermgr_member_certificate_expiry_timestamp_seconds[1m])
            - (last_over_time(clustermgr_member_certificate_lifetime_seconds[1m]) < 70 * 86400) / 5 > time())
        or (last_over_time(clustermgr_canary_certificate_expiry_timestamp_seconds[1m])
          unless last_over_time(clustermgr_canary_certificate_expiry_timestamp_seconds[1m])
            - (last_over_time(clustermgr_canary_certificate_lifetime_seconds[1m]) < 70 * 86400) / 5 > time())
        ) - time() < 14 # threshold: days
        * 86400, "alertname", "CertificateExpires", "", "")
    for: 10m
    labels: { severity: warning }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: 'the certificate of {{ $labels.member }}{{ $labels.host }} of {{ $labels.cluster }} {{ if lt $value 0.0 }}has expired{{ else }}expires in {{ $value | humanizeDuration }}{{ end }}'
      description: 'The TLS certificate of {{ $labels.member }}{{ $labels.host }} {{ if lt $value 0.0 }}has expired{{ else }}expires in {{ $value | humanizeDuration }}{{ end }}. Clients that verify it, and this exporter, reject an expired one. Renew it.'

  - alert: ClustermgrCanaryProvesNothing
    expr: cluster:clustermgr_condition:best{condition="canary_proves_nothing"} == 1
    for: 5m
    labels: { severity: warning }
    annotations: *condition

  - alert: ClustermgrCanaryPathRefused
    expr: cluster:clustermgr_condition:best{condition="canary_path_refused"} == 1
    for: 5m
    labels: { severity: warning }
    annotations: *condition

  - alert: ClustermgrCodeModeNotLoaded
    expr: last_over_time(cluster:clustermgr_condition:best{condition="code_mode_not_loaded"}[2m]) == 1
    for: 15m
    labels: { severity: warning }
    annotations: *condition

  - alert: ClustermgrDeletionsFail
    expr: last_over_time(cluster:clustermgr_condition:best{condition="deletions_fail"}[3m]) == 1
    for: 5m
    labels: { severity: warning }
    annotations: *condition

  - alert: ClustermgrServiceOffline
    expr: label_replace(cluster:clustermgr_condition:best{condition="service_offline"} == 1, "service", "$1", "task", "(.+)")
    for: 10m
    labels: { severity: warning }
    annotations:
      <<: *condition
      summary: 'a {{ $labels.service }} of {{ $labels.cluster }} is offline in {{ $labels.idc }}'

  - alert: ClustermgrBlobnodeDown
    expr: cluster:clustermgr_condition:best{condition="blobnode_down"} == 1
    for: 10m
    keep_firing_for: 2m
    labels: { severity: warning }
    annotations: *condition

  - alert: ClustermgrDiskCorrupt
    expr: cluster:clustermgr_condition:best{condition="disk_corrupt"} == 1
    keep_firing_for: 5m
    labels: { severity: warning }
    annotations:
      <<: *condition
      command: *disk

  - alert: ClustermgrDiskSlow
    expr: cluster:clustermgr_condition:best{condition="disk_slow"} == 1
    for: 5m
    keep_firing_for: 5m
    labels: { severity: warning }
    annotations: *condition

  - alert: ClustermgrShardRequestsFail
    expr: last_over_time(cluster:clustermgr_condition:best{condition="shard_requests_fail"}[2m]) == 1
    for: 5m
    labels: { severity: warning }
    annotations: *condition

  - alert: ClustermgrWritesIncomplete
    expr: cluster:clustermgr_condition:best{condition="writes_incomplete"} == 1
    for: 10m
    labels: { severity: warning }
    annotations: *condition

  - alert: ClustermgrAccessNotMeasured
    expr: last_over_time(cluster:clustermgr_condition:best{condition="access_not_measured"}[1m]) == 1
    for: 18m
    labels: { severity: warning }
    annotations: *condition

  # The exporter has already watched the outages for 22 minutes.
  - alert: ClustermgrProcessKeepsFailing
    expr: cluster:clustermgr_condition:best{condition="process_keeps_failing"} == 1
    labels: { severity: warning }
    annotations: *condition

  - alert: ClustermgrSlowProcess
    expr: last_over_time(cluster:clustermgr_condition:best{condition="slow_process"}[1m]) == 1
    for: 5m
    labels: { severity: warning }
    annotations: *condition

  - alert: ClustermgrConnectionsBlocked
    expr: last_over_time(cluster:clustermgr_condition:best{condition="connections_blocked"}[2m]) == 1
    for: 5m
    labels: { severity: warning }
    annotations: *condition

  - alert: ClustermgrSidecarDown
    expr: cluster:clustermgr_condition:best{condition="sidecar_down"} == 1
    for: 5m
    labels: { severity: warning }
    annotations: *condition

  - alert: ClustermgrSchedulerAuthRefused
    expr: cluster:clustermgr_condition:best{condition="scheduler_auth_refused"} == 1
    for: 5m
    labels: { severity: warning }
    annotations: *condition

  # Fires if a member counts as up with an old response, or if a kind of request keeps failing.
  - alert: ClustermgrStaleData
    expr: |
      label_replace(label_replace(
        time() - max by (cluster, exported_cluster, member) (last_over_time(clustermgr_poll_last_success_timestamp_seconds{endpoint="stat"}[1m])) > 300 # threshold: seconds
        and on (cluster, exported_cluster, member) clustermgr:up == 1,
        "endpoint", "stat", "", "")
      or
      max by (cluster, exported_cluster, endpoint) (label_replace(
        cluster:clustermgr_condition:best{condition="stale_data"} == 1,
        "endpoint", "$1", "task", "(.+)")), "alertname", "StaleData", "", "")
    for: 5m
    labels: { severity: warning }
    annotations:
      runbook_url: *runbook
      dashboard_url: *exporter_page
      summary: '{{ $labels.endpoint }} of {{ $labels.cluster }} cannot be read'
      description: >-
        {{ if eq $labels.endpoint "stat" }}The last own answer of {{ $labels.member }} is {{ $value | humanizeDuration }} old, yet it counts as up: the exporter is stuck, or its clock is wrong.{{ else }}{{ with printf "last_over_time(clustermgr_condition_info{condition=\"stale_data\",task=%q}[1m])" $labels.endpoint | query }}{{ . | first | label "text" }} {{ end }}Alerts that need this cannot fire.{{ end }}

  - alert: ClustermgrSchemaDrift
    expr: label_replace(max by (cluster, exported_cluster, member, endpoint, kind) (last_over_time(clustermgr_schema_findings[1m])) > 0, "alertname", "SchemaDrift", "", "")
    for: 5m
    labels: { severity: warning }
    annotations:
      runbook_url: *runbook
      dashboard_url: *exporter_page
      summary: '{{ $labels.member }} of {{ $labels.cluster }} answers in an unknown format'
      description: 'The answers of {{ $labels.member }} to /{{ $labels.endpoint }} {{ if eq $labels.kind "missing_field" }}lack required{{ else }}have unknown{{ end }} fields{{ with printf "last_over_time(clustermgr_schema_findings_info{member=%q,kind=%q}[1m])" $labels.member $labels.kind | query }}: {{ . | first | label "text" }}{{ end }}.'
