# The tickets that need numbers over time, or several conditions. All others are rows of ConditionKind.cs.
# The exporter evaluates these rules every 10 s, for each cluster separately, after those of rules.yaml. Prometheus
# never loads this file: its rule ClustermgrTicket delivers the result. last_over_time bridges a failed poll, or a
# restart of the exporter.
#
# The exporter adds the links. A ticket with the label condition gets that condition's title and text by default.
# The annotation condition names a condition whose text the templates read as $labels.text.
groups:
- name: clustermgr-inputs
  rules:
  - record: cluster:clustermgr_raft_term:max
    expr: max by (cluster) (last_over_time(clustermgr_raft_term[1m]))

  - record: cluster_node_type:clustermgr_space_writable_bytes:max
    expr: max by (cluster, node_type) (last_over_time(clustermgr_space_writable_bytes[5m]))

  - record: cluster_node_type:clustermgr_space_total_bytes:max
    expr: max by (cluster, node_type) (last_over_time(clustermgr_space_total_bytes[5m])) > 0

  - record: cluster_node_type:clustermgr_space_capacity_bytes:max
    expr: |
      max by (cluster, node_type) (last_over_time(clustermgr_space_capacity_bytes[5m])) > 0
      or cluster_node_type:clustermgr_space_total_bytes:max

  - record: cluster_node_type:clustermgr_space_writable:ratio
    expr: cluster_node_type:clustermgr_space_writable_bytes:max / cluster_node_type:clustermgr_space_capacity_bytes:max

  # At the largest daily growth of the last three days, so that a weekend hides nothing. The status page shows it too.
  - record: cluster_node_type:clustermgr_space_lasts:seconds
    expr: |
      86400 * cluster_node_type:clustermgr_space_writable:ratio / max by (cluster, node_type) (label_replace(
        max_over_time(cubefs_cluster_node_type:clustermgr_space_filled:ratio1d[3d]) > 0,
        "cluster", "$1", "cubefs_cluster", "(.+)"))

  # When a unit last left the disk. A restarted exporter does not know that time, so the previous value is kept.
  - record: cluster_disk_task:clustermgr_disk_migration_advanced:timestamp_seconds
    expr: |
      max by (cluster, disk_id, task) (
        last_over_time(clustermgr_disk_migration_advanced_timestamp_seconds[5m])
        and ignoring (state) last_over_time(clustermgr_disk_migration_jobs{state="done"}[5m]) > 0
      )
      or
      last_over_time(cluster_disk_task:clustermgr_disk_migration_advanced:timestamp_seconds[10m])
        and on (cluster, disk_id, task) last_over_time(clustermgr_disk_migration_advanced_timestamp_seconds[5m])
      or
      max by (cluster, disk_id, task) (last_over_time(clustermgr_disk_migration_advanced_timestamp_seconds[5m]))

  # Each condition that is known: 0 false, 1 true. While a condition is unknown (2), or no member answers, its firing
  # ticket keeps firing.
  - record: cluster:clustermgr_condition:best
    expr: |
      min by (cluster, condition, member, peer, host, idc, task, disk_id) (
        clustermgr_condition
        or last_over_time(clustermgr_condition[1m]) unless on (cluster) clustermgr_condition{condition="cluster_blind"}
      ) < 2
      or on (cluster, condition) max by (cluster, condition, member, peer, host, idc, task, disk_id) (
        ALERTS{alertstate="firing",condition!=""} and on (cluster, condition) clustermgr_condition == 2
        or ALERTS{alertstate="firing",condition!=""}
          unless on (cluster) clustermgr_condition{condition="cluster_blind"} == 0)

  - record: cluster_idc:clustermgr_chunks_usable:max
    expr: |
      max by (cluster, idc) (last_over_time(clustermgr_chunks_usable[5m]))
      or max by (cluster, idc) (last_over_time(clustermgr_chunks_free{node_type="blobnode"}[5m]))

  - record: cluster_idc:clustermgr_chunks_in_service:max
    expr: |
      cluster_idc:clustermgr_chunks_usable:max
      + (
        max by (cluster, idc) (last_over_time(clustermgr_chunks_used[5m]))
        or max by (cluster, idc) (
          last_over_time(clustermgr_chunks{node_type="blobnode"}[5m]) - last_over_time(clustermgr_chunks_free[5m]))
      )
      > 0

  - record: cluster_idc:clustermgr_chunks_usable:ratio
    expr: cluster_idc:clustermgr_chunks_usable:max / cluster_idc:clustermgr_chunks_in_service:max

  - record: cluster:clustermgr_chunks_usable:ratio
    expr: |
      sum by (cluster) (cluster_idc:clustermgr_chunks_usable:max and cluster_idc:clustermgr_chunks_in_service:max)
      / sum by (cluster) (cluster_idc:clustermgr_chunks_in_service:max)

  - record: cluster_task:clustermgr_migration_jobs_left:max
    expr: |
      max by (cluster, task) (last_over_time(clustermgr_task_migration_jobs{state="total"}[5m]))
      - max by (cluster, task) (last_over_time(clustermgr_task_migration_jobs{state="done"}[5m]))

- name: clustermgr-tickets
  rules:
  - alert: ClustermgrRepairStalled
    expr: |
      time() - max by (cluster) (
        cluster_disk_task:clustermgr_disk_migration_advanced:timestamp_seconds{task="disk_repair"}
      ) > 3600 # threshold: seconds
      and on (cluster) last_over_time(clustermgr_task_switch{task="disk_repair",state="enabled"}[1m]) == 1
    for: 1h
    annotations:
      condition: repair_stalled
      summary: 'disk repair in {{ $labels.cluster }} has been stalled for {{ $value | humanizeDuration }}'
      description: '{{ or $labels.text "disk_repair is enabled, but no unit is repaired." }}'

  - alert: ClustermgrDropStalled
    expr: |
      time() - max by (cluster) (
        cluster_disk_task:clustermgr_disk_migration_advanced:timestamp_seconds{task="disk_drop"}
      ) > 3600 # threshold: seconds
      and on (cluster) last_over_time(clustermgr_task_switch{task="disk_drop",state="enabled"}[1m]) == 1
    for: 1h
    annotations:
      condition: drop_stalled
      summary: 'dropping disks in {{ $labels.cluster }} has been stalled for {{ $value | humanizeDuration }}'
      description: '{{ or $labels.text "disk_drop is enabled, but no unit is moved." }}'

  # Deletions on a volume with a broken disk fail until its repair ends. A healthy cluster retries a few deletions.
  - alert: ClustermgrRepairFailing
    expr: |
      max by (cluster, task) (increase(clustermgr_task_errors_total[15m])) > 0
      unless on (cluster, task) label_replace(
        last_over_time(clustermgr_disk_info{state=~"broken|repairing"}[5m])
        or max by (cluster) (last_over_time(clustermgr_blob_delete_failure_ratio[5m])) < 0.005
        or max by (cluster) (last_over_time(clustermgr_blob_delete_failure_ratio[5m])) <= 0.5
          and max by (cluster) (increase(clustermgr_task_errors_total{task="blob_delete"}[15m])) < 50,
        "task", "blob_delete", "", "")
    for: 30m
    annotations:
      summary: '{{ $labels.task }} of {{ $labels.cluster }} fails'
      description: '{{ $labels.task }} had {{ printf "%.0f" $value }} errors in the last 15 minutes.'

  - alert: ClustermgrRepairQueueGrows
    expr: |
      cluster_task:clustermgr_migration_jobs_left:max{task=~"disk_repair|disk_drop"}
      > (cluster_task:clustermgr_migration_jobs_left:max{task=~"disk_repair|disk_drop"} offset 1h > 0)
    for: 2h
    annotations:
      summary: 'the backlog of {{ $labels.task }} is growing in {{ $labels.cluster }}'
      description: '{{ $value }} jobs of {{ $labels.task }} are waiting, more than an hour ago.'

  # While the ticket is open, the space is divided by 1.5, so that data that expires by day does not close it.
  # Too few hosts make clustermgr report no space. That opens no ticket, and closes none.
  - alert: ClustermgrWritableSpaceRunway
    expr: |
      cluster_node_type:clustermgr_space_lasts:seconds
      and (cluster_node_type:clustermgr_space_lasts:seconds / 1.5
          and on (cluster, node_type) ALERTS{alertname="ClustermgrWritableSpaceRunway",alertstate="firing"}
        or cluster_node_type:clustermgr_space_lasts:seconds) < 14 # threshold: days
        * 86400
      and (cluster_node_type:clustermgr_space_writable:ratio / 1.5
          and on (cluster, node_type) ALERTS{alertname="ClustermgrWritableSpaceRunway",alertstate="firing"}
        or cluster_node_type:clustermgr_space_writable:ratio) < 0.3 # threshold: share
      unless on (cluster) min by (cluster) (last_over_time(clustermgr_read_only[1h])) == 1
      unless (cluster_node_type:clustermgr_space_writable:ratio == 0
        and on (cluster) last_over_time(clustermgr_client_write_obstacle_info{kind="hosts"}[3m])
        unless on (cluster, node_type) ALERTS{alertname="ClustermgrWritableSpaceRunway",alertstate="firing"})
    for: 1h
    annotations:
      summary: '{{ $labels.cluster }} will run out of space in {{ $value | humanizeDuration }}'
      description: >-
        {{ with $labels.text }}{{ . | humanizePercentage }}{{ else }}Little{{ end }} of the {{ $labels.node_type }}
        space is writable, and less every day.

  - alert: ClustermgrIdcBottleneck
    expr: |
      cluster_idc:clustermgr_chunks_usable:ratio < 0.1 # threshold: share
      and on (cluster, idc) cluster_idc:clustermgr_chunks_usable:ratio
        == on (cluster) group_left () min by (cluster) (cluster_idc:clustermgr_chunks_usable:ratio)
      and on (cluster) cluster:clustermgr_chunks_usable:ratio > 0.2
    for: 1h
    annotations:
      summary: '{{ $labels.idc }} of {{ $labels.cluster }} fills before the others'
      description: >-
        {{ $value | humanizePercentage }} of the chunks of {{ $labels.idc }} are free, and over 20% in the whole
        cluster. Volumes span the IDCs, so the fullest one limits them all.

  - alert: ClustermgrNoSpareHost
    expr: min by (cluster, idc) (last_over_time(clustermgr_hosts_spare[5m])) <= 0
    for: 15m
    annotations:
      condition: hosts_needed
      summary: '{{ $labels.idc }} of {{ $labels.cluster }} has no spare host'
      description: >-
        {{ with $labels.text }}{{ . }}{{ else }}{{ $labels.idc }} had no more blobnodes with free chunks than a stripe
        needs, within the last five minutes.{{ end }}

  - alert: ClustermgrMemberListedTwice
    expr: max by (cluster, member, host) (last_over_time(clustermgr_member_duplicate_info[1m]))
    for: 5m
    annotations:
      summary: 'the configuration lists a member of {{ $labels.cluster }} twice'
      description: >-
        {{ $labels.host }} and {{ $labels.member }} are the same member: delete {{ $labels.member }} from the
        configuration.

  - alert: ClustermgrMemberIsolated
    expr: |
      cluster:clustermgr_condition:best{condition="member_isolated"} == 1
      unless on (cluster) cluster:clustermgr_condition:best{condition="no_leader"} == 1
    for: 2m

  - alert: ClustermgrPeerLagging
    expr: |
      min by (cluster, peer, host) (last_over_time(clustermgr_raft_peer_lag_entries[1m])) > 1000 # threshold: entries
      unless on (cluster, peer) (
        cluster:clustermgr_condition:best{condition=~"peer_.+"} == 1
        or last_over_time(clustermgr_raft_peer_learner[1m]) == 1)
    for: 10m
    annotations:
      summary: 'node {{ $labels.peer }} of {{ $labels.cluster }} lags {{ $value }} entries behind'
      description: 'Node {{ $labels.peer }} ({{ $labels.host }}) replicates, but is {{ $value }} entries behind.'

  - alert: ClustermgrPeerNotReplicating
    expr: |
      cluster:clustermgr_condition:best{condition="peer_not_replicating"} == 1
      unless on (cluster, peer) cluster:clustermgr_condition:best{condition="peer_away"} == 1
    for: 10m

  - alert: ClustermgrLearnerStuck
    expr: |
      cluster:clustermgr_condition:best{condition="learner_stuck"} == 1
      or on (cluster, peer)
      min by (cluster, peer, host) (last_over_time(clustermgr_raft_peer_lag_entries[1m])) > 1000 # threshold: entries
      and on (cluster, peer) last_over_time(clustermgr_raft_peer_learner[1m]) == 1
      unless on (cluster, peer) cluster:clustermgr_condition:best{condition=~"peer_.+"} == 1
    for: 10m
    annotations:
      summary: 'learner {{ $labels.peer }} of {{ $labels.cluster }} does not catch up'
      description: >-
        Learner {{ $labels.peer }} ({{ $labels.host }}) does not catch up. Its process may never have been started.

  - alert: ClustermgrTermChurn
    expr: |
      cluster:clustermgr_raft_term:max
      - min_over_time(cluster:clustermgr_raft_term:max[15m]) >= 4 # threshold: elections
    for: 15m
    annotations:
      summary: '{{ $value }} elections in 15 minutes in {{ $labels.cluster }}'
      description: '{{ $value }} elections were held in 15 minutes. Each stops the cluster for 10 to 30 s.'

  - alert: ClustermgrTransferStuck
    expr: max by (cluster, condition) (cluster:clustermgr_condition:best{condition="transfer_stuck"} == 1)
    for: 1m
    annotations:
      summary: 'a leadership transfer of {{ $labels.cluster }} does not complete'
      description: 'A leadership transfer has taken longer than an election. Meanwhile the leader accepts no writes.'

  # A certificate with a reported lifetime under 70 days is due only in its last fifth, which is under 14 days.
  - alert: ClustermgrCertificateExpires
    expr: |
      min by (cluster, member, host) (
        (last_over_time(clustermgr_member_certificate_expiry_timestamp_seconds[1m])
          unless last_over_time(clustermgr_member_certificate_expiry_timestamp_seconds[1m])
            - (last_over_time(clustermgr_member_certificate_lifetime_seconds[1m]) < 70 * 86400) / 5 > time())
        or (last_over_time(clustermgr_canary_certificate_expiry_timestamp_seconds[1m])
          unless last_over_time(clustermgr_canary_certificate_expiry_timestamp_seconds[1m])
            - (last_over_time(clustermgr_canary_certificate_lifetime_seconds[1m]) < 70 * 86400) / 5 > time())
        ) - time() < 14 # threshold: days
        * 86400
    for: 10m
    annotations:
      summary: >-
        the certificate of {{ $labels.member }}{{ $labels.host }} of {{ $labels.cluster }}
        {{ if lt $value 0.0 }}has expired{{ else }}expires in {{ $value | humanizeDuration }}{{ end }}
      description: >-
        The TLS certificate of {{ $labels.member }}{{ $labels.host }}
        {{ if lt $value 0.0 }}has expired{{ else }}expires in {{ $value | humanizeDuration }}{{ end }}.
        Clients that verify it, and this exporter, reject an expired one. Renew it.

  - alert: ClustermgrServiceOffline
    expr: |
      label_replace(
        cluster:clustermgr_condition:best{condition="service_offline"} == 1, "service", "$1", "task", "(.+)")
    for: 10m
    annotations:
      summary: 'a {{ $labels.service }} of {{ $labels.cluster }} is offline in {{ $labels.idc }}'

  # Fires if a member counts as up with an old response, or if a kind of request keeps failing.
  - alert: ClustermgrStaleData
    expr: |
      label_replace(
        time() - max by (cluster, member) (
          last_over_time(clustermgr_poll_last_success_timestamp_seconds{endpoint="stat"}[1m])
        ) > 300 # threshold: seconds
        and on (cluster, member) last_over_time(clustermgr_up[1m]) == 1,
        "endpoint", "stat", "", "")
      or
      max by (cluster, endpoint) (label_replace(
        cluster:clustermgr_condition:best{condition="stale_data"} == 1, "endpoint", "$1", "task", "(.+)"))
    for: 5m
    annotations:
      condition: stale_data
      summary: '{{ $labels.endpoint }} of {{ $labels.cluster }} cannot be read'
      description: >-
        {{ if eq $labels.endpoint "stat" }}The last own answer of {{ $labels.member }} is
        {{ $value | humanizeDuration }} old, yet it counts as up: the exporter is stuck, or its clock is
        wrong.{{ else }}{{ with $labels.text }}{{ . }} {{ end }}Alerts that need this cannot fire.{{ end }}

  - alert: ClustermgrSchemaDrift
    expr: max by (cluster, member, endpoint, kind) (last_over_time(clustermgr_schema_findings[1m])) > 0
    for: 5m
    annotations:
      summary: '{{ $labels.member }} of {{ $labels.cluster }} answers in an unknown format'
      description: >-
        The answers of {{ $labels.member }} to /{{ $labels.endpoint }}
        {{ if eq $labels.kind "missing_field" }}lack required{{ else }}have unknown{{ end }}
        fields{{ with $labels.text }}: {{ . }}{{ end }}.
