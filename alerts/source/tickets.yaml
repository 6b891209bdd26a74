## The tickets of both profiles, and the two alerts that test the classic pipeline: TestPage and Watchdog.
## They use the records and anchors of shared.yaml. After a change, run tests/regenerate.sh.
- name: clustermgr-tickets
  interval: 30s
  rules:
  - record: cluster:clustermgr_chunks_free:ratio
    expr: |
      sum by (cluster, exported_cluster) (max by (cluster, exported_cluster, idc) (last_over_time(clustermgr_chunks_free{node_type="blobnode"}[5m])) and cluster_idc:clustermgr_chunks_free:ratio)
      / sum by (cluster, exported_cluster) (max by (cluster, exported_cluster, idc) (last_over_time(clustermgr_chunks{node_type="blobnode"}[5m])) and cluster_idc:clustermgr_chunks_free:ratio)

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

  - alert: ClustermgrRepairStalled
    expr: |
      label_replace(time() - max by (cluster, exported_cluster) (cluster_disk_task:clustermgr_disk_migration_advanced:timestamp_seconds{task="disk_repair"}) > 3600 # threshold: seconds
      and on (cluster, exported_cluster) last_over_time(clustermgr_task_switch{task="disk_repair",state="enabled"}[1m]) == 1, "alertname", "RepairStalled", "", "")
    for: 1h
    labels: { severity: ticket }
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
    labels: { severity: ticket }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: 'dropping disks in {{ $labels.cluster }} has been stalled for {{ $value | humanizeDuration }}'
      description: '{{ with printf "clustermgr_condition_info{cluster=%q,exported_cluster=%q,condition=\"drop_stalled\"}" $labels.cluster $labels.exported_cluster | query }}{{ . | sortByLabel "text" | first | label "text" }}{{ else }}disk_drop is enabled, but no unit is moved.{{ end }}'

  - alert: ClustermgrBlobMayBeLost
    expr: cluster:clustermgr_condition:best{condition="blob_may_be_lost"} == 1
    for: 1m
    labels: { severity: ticket }
    annotations: *condition

  # Deletions on a volume with a broken disk fail until its repair ends. A healthy cluster retries a few deletions.
  - alert: ClustermgrRepairFailing
    expr: |
      label_replace(max by (cluster, exported_cluster, task) (increase(clustermgr_task_errors_total[15m])) > 0
      unless on (cluster, exported_cluster, task) label_replace(last_over_time(clustermgr_disk_info{state=~"broken|repairing"}[5m])
        or max by (cluster, exported_cluster) (last_over_time(clustermgr_blob_delete_failure_ratio[5m])) < 0.05, "task", "blob_delete", "", ""), "alertname", "RepairFailing", "", "")
    for: 30m
    labels: { severity: ticket }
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
    labels: { severity: ticket }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: 'the backlog of {{ $labels.task }} is growing in {{ $labels.cluster }}'
      description: '{{ $value }} jobs of {{ $labels.task }} are waiting, more than an hour ago.'

  # Reports a disk that breaks while another one waits for its repair.
  - alert: ClustermgrAnotherDiskBroken
    expr: |
      label_replace(max by (cluster, exported_cluster, disk_id) (last_over_time(clustermgr_disk_info{state="broken"}[1m]))
      unless on (cluster, exported_cluster, disk_id) last_over_time(clustermgr_disk_info[5m] offset 5m)
      and on (cluster, exported_cluster) last_over_time(clustermgr_disk_info[5m] offset 5m)
      and on (cluster, exported_cluster) max_over_time(cluster:clustermgr_condition:best{condition="disk_broken"}[10m] offset 10m) == 1, "alertname", "AnotherDiskBroken", "", "")
    for: 1m
    keep_firing_for: 15m
    labels: { severity: ticket }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: 'disk {{ $labels.disk_id }} of {{ $labels.cluster }} is broken too'
      description: '{{ with printf "clustermgr_condition_info{cluster=%q,exported_cluster=%q,condition=\"disk_broken\"}" $labels.cluster $labels.exported_cluster | query }}{{ . | sortByLabel "text" | first | label "text" }}{{ else }}It broke after another disk. Each has its own DiskBroken.{{ end }}'

  - alert: ClustermgrDiskNotReplaced
    expr: cluster:clustermgr_condition:best{condition="disk_not_replaced"} == 1
    for: 3d
    labels: { severity: ticket }
    annotations:
      <<: *condition
      command: &disk '{{ $call := printf "clustermgr_command_info{cluster=%q} or on () vector(0)" $labels.cluster | query | sortByLabel "program" | first }}{{ or (label "program" $call) "clustermgr-exporter" }} disk show {{ $labels.disk_id }} {{ or (label "flags" $call) ($labels.cluster | reReplaceAll "''" "''\\''''" | reReplaceAll "(?s)^(.*[^\\w@%+=:,./-].*)$" "''$1''" | printf "--cluster=%s") }}'

  - alert: ClustermgrUnitsLeftBehind
    expr: cluster:clustermgr_condition:best{condition="units_left_behind"} == 1
    for: 15m
    labels: { severity: ticket }
    annotations:
      <<: *condition
      command: *disk

  - alert: ClustermgrTaskSwitchIneffective
    expr: cluster:clustermgr_condition:best{condition="task_switch_ineffective"} == 1
    for: 10m
    labels: { severity: ticket }
    annotations:
      <<: *condition
      command: '{{ $call := printf "clustermgr_command_info{cluster=%q} or on () vector(0)" $labels.cluster | query | sortByLabel "program" | first }}{{ or (label "program" $call) "clustermgr-exporter" }} task list {{ or (label "flags" $call) ($labels.cluster | reReplaceAll "''" "''\\''''" | reReplaceAll "(?s)^(.*[^\\w@%+=:,./-].*)$" "''$1''" | printf "--cluster=%s") }}'

  - alert: ClustermgrTaskSwitchUnexpected
    expr: cluster:clustermgr_condition:best{condition="task_switch_unexpected"} == 1
    for: 15m
    labels: { severity: ticket }
    annotations:
      <<: *condition
      command: '{{ $call := printf "clustermgr_command_info{cluster=%q} or on () vector(0)" $labels.cluster | query | sortByLabel "program" | first }}{{ or (label "program" $call) "clustermgr-exporter" }} task {{ if eq $labels.task "blob_delete" }}list{{ else }}{{ with printf "clustermgr_task_switch_expected{cluster=%q,exported_cluster=%q,task=%q} == 1" $labels.cluster $labels.exported_cluster $labels.task | query }}enable{{ else }}disable{{ end }} {{ $labels.task }}{{ end }} {{ or (label "flags" $call) ($labels.cluster | reReplaceAll "''" "''\\''''" | reReplaceAll "(?s)^(.*[^\\w@%+=:,./-].*)$" "''$1''" | printf "--cluster=%s") }}'

  # Deleted data cannot be recovered, so no command enables blob_delete.
  - alert: ClustermgrTaskSwitchOff
    expr: cluster:clustermgr_condition:best{condition="task_switch_off"} == 1
    for: 24h
    labels: { severity: ticket }
    annotations:
      <<: *condition
      command: '{{ $call := printf "clustermgr_command_info{cluster=%q} or on () vector(0)" $labels.cluster | query | sortByLabel "program" | first }}{{ or (label "program" $call) "clustermgr-exporter" }} task {{ if eq $labels.task "blob_delete" }}list{{ else }}enable {{ $labels.task }}{{ end }} {{ or (label "flags" $call) ($labels.cluster | reReplaceAll "''" "''\\''''" | reReplaceAll "(?s)^(.*[^\\w@%+=:,./-].*)$" "''$1''" | printf "--cluster=%s") }}'

  - alert: ClustermgrWritableSpaceRunway
    expr: |
      label_replace(cluster_node_type:clustermgr_space_writable_bytes:max
      / (min_over_time(cluster_node_type:clustermgr_space_fill_bytes_per_second:1h[6h]) > 0)
      < 14 # threshold: days
        * 86400
      and cluster_node_type:clustermgr_space_writable:ratio < 0.3 # threshold: share
      and cluster_node_type:clustermgr_space_fill_bytes_per_second:1h offset 6h, "alertname", "WritableSpaceRunway", "", "")
    for: 1h
    labels: { severity: ticket }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: '{{ $labels.cluster }} will run out of space in {{ $value | humanizeDuration }}'
      description: '{{ range printf "cluster_node_type:clustermgr_space_writable:ratio{cluster=%q,exported_cluster=%q,node_type=%q}" $labels.cluster $labels.exported_cluster $labels.node_type | query }}{{ .Value | humanizePercentage }}{{ end }} of the {{ $labels.node_type }} space is writable, and less every hour.'

  - alert: ClustermgrRepairReserveLow
    expr: cluster:clustermgr_condition:best{condition="repair_reserve_low"} == 1
    for: 1h
    labels: { severity: ticket }
    annotations: *condition

  - alert: ClustermgrIdcBottleneck
    expr: |
      label_replace(cluster_idc:clustermgr_chunks_usable:ratio < 0.1 # threshold: share
      and on (cluster, exported_cluster, idc) cluster_idc:clustermgr_chunks_usable:ratio
        == on (cluster, exported_cluster) group_left () min by (cluster, exported_cluster) (cluster_idc:clustermgr_chunks_usable:ratio)
      and on (cluster, exported_cluster) cluster:clustermgr_chunks_usable:ratio > 0.2, "alertname", "IdcBottleneck", "", "")
    for: 1h
    labels: { severity: ticket }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: '{{ $labels.idc }} of {{ $labels.cluster }} fills before the others'
      description: '{{ $value | humanizePercentage }} of the chunks of {{ $labels.idc }} are free, and over 20% in the whole cluster. Volumes span the IDCs, so the fullest one limits them all.'

  - alert: ClustermgrVolumeOneLossLeft
    expr: cluster:clustermgr_condition:best{condition="volume_one_loss_left"} == 1
    for: 15m
    labels: { severity: ticket }
    annotations:
      <<: *condition
      command: *volumes

  - alert: ClustermgrDisksSilent
    expr: cluster:clustermgr_condition:best{condition="disks_silent"} == 1
    for: 1h
    keep_firing_for: 6m
    labels: { severity: ticket }
    annotations: *condition

  - alert: ClustermgrNoSpareHost
    expr: label_replace(min by (cluster, exported_cluster, idc) (last_over_time(clustermgr_hosts_spare[5m])) <= 0, "alertname", "NoSpareHost", "", "")
    for: 15m
    labels: { severity: ticket }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: '{{ $labels.idc }} of {{ $labels.cluster }} has no spare host'
      description: '{{ with printf "last_over_time(clustermgr_condition_info{cluster=%q,exported_cluster=%q,condition=\"hosts_needed\",idc=%q}[1m])" $labels.cluster $labels.exported_cluster $labels.idc | query }}{{ . | sortByLabel "text" | first | label "text" }}{{ else }}{{ $labels.idc }} had no more blobnodes with free chunks than a stripe needs, within the last five minutes.{{ end }}'

  - alert: ClustermgrNoSpareDisk
    expr: cluster:clustermgr_condition:best{condition="no_spare_disk"} == 1
    for: 15m
    labels: { severity: ticket }
    annotations: *condition

  - alert: ClustermgrHostShortOfChunks
    expr: cluster:clustermgr_condition:best{condition="host_short_of_chunks"} == 1
    for: 15m
    labels: { severity: ticket }
    annotations:
      <<: *condition
      command: *volumes

  - alert: ClustermgrNoIdleVolumes
    expr: cluster:clustermgr_condition:best{condition="no_idle_volumes"} == 1
    for: 5m
    labels: { severity: ticket }
    annotations: *condition

  - alert: ClustermgrNoVolumes
    expr: cluster:clustermgr_condition:best{condition="no_volumes"} == 1
    for: 30m
    labels: { severity: ticket }
    annotations: *condition

  - alert: ClustermgrMemberDown
    expr: label_replace(cluster:clustermgr_condition:best{condition=~"member_down|member_unwatched"} == 1, "alertname", "MemberDown", "", "")
    for: 5m
    labels: { severity: ticket }
    annotations: *condition

  - alert: ClustermgrMemberListedTwice
    expr: label_replace(max by (cluster, exported_cluster, member, host) (last_over_time(clustermgr_member_duplicate_info[1m])), "alertname", "MemberListedTwice", "", "")
    for: 5m
    labels: { severity: ticket }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: 'the configuration lists a member of {{ $labels.cluster }} twice'
      description: '{{ $labels.host }} and {{ $labels.member }} are the same member: delete {{ $labels.member }} from the configuration.'

  - alert: ClustermgrMemberForwarding
    expr: cluster:clustermgr_condition:best{condition="member_forwarding"} == 1 unless on (cluster, exported_cluster, member) cluster:clustermgr_condition:best{condition="member_down"} == 0
    for: 5m
    labels: { severity: ticket }
    annotations: *condition

  - alert: ClustermgrMemberAuthRefused
    expr: cluster:clustermgr_condition:best{condition="member_auth_refused"} == 1 unless on (cluster, exported_cluster, member) cluster:clustermgr_condition:best{condition="member_down"} == 0
    for: 5m
    labels: { severity: ticket }
    annotations: *condition

  - alert: ClustermgrMemberIsolated
    expr: cluster:clustermgr_condition:best{condition="member_isolated"} == 1 unless on (cluster, exported_cluster) cluster:clustermgr_condition:best{condition="no_leader"} == 1
    for: 2m
    labels: { severity: ticket }
    annotations: *condition

  - alert: ClustermgrPeerLagging
    expr: |
      label_replace(min by (cluster, exported_cluster, peer, host) (last_over_time(clustermgr_raft_peer_lag_entries[1m])) > 1000 # threshold: entries
      unless on (cluster, exported_cluster, peer) (cluster:clustermgr_condition:best{condition=~"peer_.+"} == 1 or last_over_time(clustermgr_raft_peer_learner[1m]) == 1), "alertname", "PeerLagging", "", "")
    for: 10m
    labels: { severity: ticket }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: 'node {{ $labels.peer }} of {{ $labels.cluster }} lags {{ $value }} entries behind'
      description: 'Node {{ $labels.peer }} ({{ $labels.host }}) replicates, but is {{ $value }} entries behind.'

  - alert: ClustermgrPeerNotReplicating
    expr: cluster:clustermgr_condition:best{condition="peer_not_replicating"} == 1 unless on (cluster, exported_cluster, peer) cluster:clustermgr_condition:best{condition="peer_away"} == 1
    for: 10m
    labels: { severity: ticket }
    annotations: *condition

  - alert: ClustermgrPeerSnapshot
    expr: cluster:clustermgr_condition:best{condition="peer_snapshot"} == 1
    for: 10m
    labels: { severity: ticket }
    annotations: *condition

  - alert: ClustermgrLearnerStuck
    expr: |
      label_replace(cluster:clustermgr_condition:best{condition="learner_stuck"} == 1 or on (cluster, exported_cluster, peer) min by (cluster, exported_cluster, peer, host) (last_over_time(clustermgr_raft_peer_lag_entries[1m])) > 1000 # threshold: entries
      and on (cluster, exported_cluster, peer) last_over_time(clustermgr_raft_peer_learner[1m]) == 1 unless on (cluster, exported_cluster, peer) cluster:clustermgr_condition:best{condition=~"peer_.+"} == 1, "alertname", "LearnerStuck", "", "")
    for: 10m
    labels: { severity: ticket }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: 'learner {{ $labels.peer }} of {{ $labels.cluster }} does not catch up'
      description: 'Learner {{ $labels.peer }} ({{ $labels.host }}) does not catch up. Its process may never have been started.'

  - alert: ClustermgrLeaderNotListed
    expr: label_replace(max by (cluster, exported_cluster, host) (last_over_time(clustermgr_leader_unlisted_info[1m])) == 1, "alertname", "LeaderNotListed", "", "")
    for: 5m
    labels: { severity: ticket }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: 'the leader of {{ $labels.cluster }} is missing in the configuration'
      description: 'The leader, {{ $labels.host }}, is missing in the configuration. Until you add it, disks, space, volumes and peers are unknown.'

  - alert: ClustermgrVoterMismatch
    expr: cluster:clustermgr_condition:best{condition="voter_mismatch"} == 1
    for: 30m
    labels: { severity: ticket }
    annotations: *condition

  - alert: ClustermgrTwoVoters
    expr: cluster:clustermgr_condition:best{condition="two_voters"} == 1
    for: 30m
    labels: { severity: ticket }
    annotations: *condition

  - alert: ClustermgrTermChurn
    expr: |
      label_replace(cluster:clustermgr_raft_term:max - min_over_time(cluster:clustermgr_raft_term:max[15m]) >= 4 # threshold: elections
        , "alertname", "TermChurn", "", "")
    for: 5m
    labels: { severity: ticket }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: '{{ $value }} elections in 15 minutes in {{ $labels.cluster }}'
      description: '{{ $value }} elections were held in 15 minutes. Each stops the cluster for 10 to 30 s.'

  - alert: ClustermgrTransferStuck
    expr: max by (cluster, exported_cluster, condition) (cluster:clustermgr_condition:best{condition="transfer_stuck"} == 1)
    for: 1m
    labels: { severity: ticket }
    annotations:
      <<: *condition
      summary: 'a leadership transfer of {{ $labels.cluster }} does not complete'
      description: 'A leadership transfer has taken longer than an election. Meanwhile the leader accepts no writes.'

  - alert: ClustermgrVolumesStuckUnlocking
    expr: cluster:clustermgr_condition:best{condition="volumes_stuck_unlocking"} == 1
    for: 1h
    labels: { severity: ticket }
    annotations: *condition

  - alert: ClustermgrReadOnlyMember
    expr: cluster:clustermgr_condition:best{condition="read_only_member"} == 1
    for: 10m
    labels: { severity: ticket }
    annotations: *condition

  - alert: ClustermgrMemberDiffers
    expr: cluster:clustermgr_condition:best{condition="member_differs"} == 1
    for: 1h
    labels: { severity: ticket }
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
    labels: { severity: ticket }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: 'the certificate of {{ $labels.member }}{{ $labels.host }} of {{ $labels.cluster }} {{ if lt $value 0.0 }}has expired{{ else }}expires in {{ $value | humanizeDuration }}{{ end }}'
      description: 'The TLS certificate of {{ $labels.member }}{{ $labels.host }} {{ if lt $value 0.0 }}has expired{{ else }}expires in {{ $value | humanizeDuration }}{{ end }}. Clients that verify it, and this exporter, reject an expired one. Renew it.'

  - alert: ClustermgrCanaryProvesNothing
    expr: cluster:clustermgr_condition:best{condition="canary_proves_nothing"} == 1
    for: 5m
    labels: { severity: ticket }
    annotations: *condition

  - alert: ClustermgrCanaryPathRefused
    expr: cluster:clustermgr_condition:best{condition="canary_path_refused"} == 1
    for: 5m
    labels: { severity: ticket }
    annotations: *condition

  - alert: ClustermgrCodeModeNotLoaded
    expr: last_over_time(cluster:clustermgr_condition:best{condition="code_mode_not_loaded"}[2m]) == 1
    for: 15m
    labels: { severity: ticket }
    annotations: *condition

  - alert: ClustermgrDeletionsFail
    expr: last_over_time(cluster:clustermgr_condition:best{condition="deletions_fail"}[3m]) == 1
    for: 5m
    labels: { severity: ticket }
    annotations: *condition

  - alert: ClustermgrServiceOffline
    expr: label_replace(cluster:clustermgr_condition:best{condition="service_offline"} == 1, "service", "$1", "task", "(.+)")
    for: 10m
    labels: { severity: ticket }
    annotations:
      <<: *condition
      summary: 'a {{ $labels.service }} of {{ $labels.cluster }} is offline in {{ $labels.idc }}'

- name: clustermgr-monitoring
  interval: 30s
  rules:
  # Raised by the command test-page. Its hold is short, so that it also ends if the exporter stops.
  - alert: ClustermgrTestPage
    expr: label_replace(last_over_time(cluster_page:clustermgr_page:min{page="test_page"}[2m]) == 1, "alertname", "TestPage", "", "")
    labels: { severity: page }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: *page_title
      description: *page_advice

  # The member has paged already, so this ticket inhibits NoQuorumMargin until the hourly reminder is due.
  - alert: ClustermgrMemberStillDown
    expr: |
      label_replace(min_over_time(cluster:clustermgr_condition:best{condition="no_quorum_margin"}[9m]) == 1 and cluster:clustermgr_condition:best offset 9m
        and on (cluster, exported_cluster) last_over_time(cluster:clustermgr_outage:level[1h])
        and on (cluster, exported_cluster) (last_over_time(clustermgr_page_info{page="member_fault",scope!=""}[1h])
        and on (cluster, exported_cluster, page, subject) last_over_time(cluster_page:clustermgr_page:min[1d]) == 1), "alertname", "MemberStillDown", "", "")
    keep_firing_for: 90s
    labels: { severity: ticket }
    annotations: *condition

  - alert: ClustermgrBlobnodeDown
    expr: cluster:clustermgr_condition:best{condition="blobnode_down"} == 1
    for: 10m
    keep_firing_for: 2m
    labels: { severity: ticket }
    annotations: *condition

  - alert: ClustermgrDiskCorrupt
    expr: cluster:clustermgr_condition:best{condition="disk_corrupt"} == 1
    keep_firing_for: 5m
    labels: { severity: ticket }
    annotations:
      <<: *condition
      command: *disk

  - alert: ClustermgrDiskSlow
    expr: cluster:clustermgr_condition:best{condition="disk_slow"} == 1
    for: 5m
    keep_firing_for: 5m
    labels: { severity: ticket }
    annotations: *condition

  - alert: ClustermgrShardRequestsFail
    expr: last_over_time(cluster:clustermgr_condition:best{condition="shard_requests_fail"}[2m]) == 1
    for: 5m
    labels: { severity: ticket }
    annotations: *condition

  - alert: ClustermgrAccessNotMeasured
    expr: last_over_time(cluster:clustermgr_condition:best{condition="access_not_measured"}[1m]) == 1
    for: 20m
    labels: { severity: ticket }
    annotations: *condition

  # The exporter has already watched the outages for 22 minutes.
  - alert: ClustermgrProcessKeepsFailing
    expr: cluster:clustermgr_condition:best{condition="process_keeps_failing"} == 1
    labels: { severity: ticket }
    annotations: *condition

  - alert: ClustermgrSlowProcess
    expr: last_over_time(cluster:clustermgr_condition:best{condition="slow_process"}[1m]) == 1
    for: 5m
    labels: { severity: ticket }
    annotations: *condition

  - alert: ClustermgrConnectionsBlocked
    expr: last_over_time(cluster:clustermgr_condition:best{condition="connections_blocked"}[2m]) == 1
    for: 5m
    labels: { severity: ticket }
    annotations: *condition

  # In Prometheus, MemberDown reports a sidecar during the first hour in which it is not scraped.
  - alert: ClustermgrSidecarDown
    expr: cluster:clustermgr_condition:best{condition="sidecar_down"} == 1 unless ignoring (condition) cluster:clustermgr_condition:best{condition="member_unwatched"}
    for: 5m
    labels: { severity: ticket }
    annotations: *condition

  - alert: ClustermgrSchedulerAuthRefused
    expr: cluster:clustermgr_condition:best{condition="scheduler_auth_refused"} == 1
    for: 5m
    labels: { severity: ticket }
    annotations: *condition

  # Fires if a member counts as up with an old response, or if an endpoint cannot be read despite a quorum.
  - alert: ClustermgrStaleData
    expr: |
      label_replace(label_replace(
        time() - max by (cluster, exported_cluster, member) (last_over_time(clustermgr_poll_last_success_timestamp_seconds{endpoint="stat"}[1m])) > 300 # threshold: seconds
        and on (cluster, exported_cluster, member) clustermgr:up == 1,
        "endpoint", "stat", "", "")
      or
      max by (cluster, exported_cluster, endpoint) (last_over_time(clustermgr_poll_outcome{endpoint!="stat",outcome!="ok"}[1m]))
        unless on (cluster, exported_cluster, endpoint)
        time() - max by (cluster, exported_cluster, endpoint) (last_over_time(clustermgr_poll_last_success_timestamp_seconds{endpoint!="stat"}[1m])) < 600
        and on (cluster, exported_cluster) cluster:clustermgr_leader_answers:bool == 1
        unless on (cluster, exported_cluster) cluster:clustermgr_condition:best{condition="quorum_lost"} == 1
      or
      max by (cluster, exported_cluster, endpoint) (label_replace(
        last_over_time(cluster:clustermgr_condition:best{condition="stale_data"}[1m])
        and last_over_time(cluster:clustermgr_condition:best{condition="stale_data"}[5m] offset 10m),
        "endpoint", "$1", "task", "(.+)")), "alertname", "StaleData", "", "")
    for: 5m
    labels: { severity: ticket }
    annotations:
      runbook_url: *runbook
      dashboard_url: *exporter_page
      summary: '{{ $labels.endpoint }} of {{ $labels.cluster }} cannot be read'
      description: >-
        {{ if eq $labels.endpoint "stat" }}The last own answer of {{ $labels.member }} is {{ $value | humanizeDuration }} old, yet it counts as up: the exporter is stuck, or its clock is wrong.{{ else }}Reads of {{ $labels.endpoint }} fail. Its series are absent.{{ end }}

  - alert: ClustermgrSchemaDrift
    expr: label_replace(max by (cluster, exported_cluster, member, endpoint, kind) (last_over_time(clustermgr_schema_findings[1m])) > 0, "alertname", "SchemaDrift", "", "")
    for: 5m
    labels: { severity: ticket }
    annotations:
      runbook_url: *runbook
      dashboard_url: *exporter_page
      summary: '{{ $labels.member }} of {{ $labels.cluster }} answers in an unknown format'
      description: '{{ $value }} {{ $labels.kind }} in the answers of {{ $labels.member }} to {{ $labels.endpoint }}; the log of the exporter names the first.'

  - alert: ClustermgrConfigNotLoaded
    expr: min(last_over_time(clustermgr_exporter_config_last_reload_successful[1m])) == 0
    for: 5m
    labels: { severity: ticket, cluster: all clusters }
    annotations:
      runbook_url: '{{ or $externalLabels.docs_url (query "clustermgr:url" | first | label "url") }}/runbooks.md#clustermgrconfignotloaded'
      dashboard_url: *exporter_page
      summary: 'an exporter refused its new configuration'
      description: 'An exporter refused its new configuration, so the previous one is still in effect. The log and --config.check show every error with its line.'

  - alert: ClustermgrExporterImpaired
    expr: max by (problem) (last_over_time(clustermgr_exporter_problem_info[1m]))
    for: 5m
    labels: { severity: ticket, cluster: all clusters }
    annotations:
      runbook_url: '{{ or $externalLabels.docs_url (query "clustermgr:url" | first | label "url") }}/runbooks.md#clustermgrexporterimpaired'
      dashboard_url: *exporter_page
      summary: 'an exporter has a problem of its own: {{ $labels.problem }}'
      description: '{{ range printf "topk(3, last_over_time(clustermgr_exporter_problem_info{problem=%q}[1m]))" $labels.problem | query | sortByLabel "reason" }}{{ with .Labels.instance }}{{ . }}: {{ end }}{{ .Labels.reason }}. {{ end }}The clusters are not affected.'

  # A certificate with a reported lifetime under 70 days is due only in its last fifth, which is under 14 days.
  - alert: ClustermgrExporterCertificateExpires
    expr: |
      min by (instance, file) (last_over_time(clustermgr_exporter_client_certificate_expiry_timestamp_seconds[1m])
        or last_over_time(clustermgr_exporter_certificate_expiry_timestamp_seconds[1m])) - time() < 14 # threshold: days
        * 86400
      unless on (instance, file) min by (instance, file) (
        last_over_time(clustermgr_exporter_client_certificate_expiry_timestamp_seconds[1m])
          - (last_over_time(clustermgr_exporter_client_certificate_lifetime_seconds[1m]) < 70 * 86400) / 5
        or last_over_time(clustermgr_exporter_certificate_expiry_timestamp_seconds[1m])
          - (last_over_time(clustermgr_exporter_certificate_lifetime_seconds[1m]) < 70 * 86400) / 5) > time()
    for: 10m
    labels: { severity: ticket, cluster: all clusters }
    annotations:
      runbook_url: '{{ or $externalLabels.docs_url (query "clustermgr:url" | first | label "url") }}/runbooks.md#clustermgrexportercertificateexpires'
      dashboard_url: *exporter_page
      summary: 'the certificate of the exporter {{ $labels.instance }} {{ if lt $value 0.0 }}has expired{{ else }}expires in {{ $value | humanizeDuration }}{{ end }}'
      description: 'The certificate of an exporter {{ if lt $value 0.0 }}has expired{{ else }}expires in {{ $value | humanizeDuration }}{{ end }}. {{ with $labels.file }}Servers reject an expired one, so polls or alerts fail. Renew {{ . }}{{ else }}Prometheus cannot scrape with an expired one. Renew the cert_file of its web configuration{{ end }}; no restart is needed.'

  # The 11 is the version of this file.
  - alert: ClustermgrRulesOutdated
    expr: max(last_over_time(clustermgr_exporter_rules_version[1m])) > 11
    for: 15m
    labels: { severity: ticket, cluster: all clusters }
    annotations:
      runbook_url: '{{ or $externalLabels.docs_url (query "clustermgr:url" | first | label "url") }}/runbooks.md#clustermgrrulesoutdated'
      dashboard_url: *exporter_page
      summary: 'the alert rules are older than the exporter'
      description: 'The exporter ships version {{ $value }}, so alerts can be missing or false. Print them again with clustermgr-exporter rules --config.file=CONFIG, as the runbook shows.'

  - alert: ClustermgrShardMismatch
    expr: |
      max by (job) (last_over_time(clustermgr_exporter_clusters_configured[1m])) != sum by (job) (max by (job, shard) (
        max by (job, instance, shard) (last_over_time(clustermgr_exporter_shard_info[1m]))
        * on (job, instance) group_left () max by (job, instance) (last_over_time(clustermgr_exporter_clusters[1m]))))
    for: 10m
    labels: { severity: ticket, cluster: all clusters }
    annotations:
      runbook_url: '{{ or $externalLabels.docs_url (query "clustermgr:url" | first | label "url") }}/runbooks.md#clustermgrshardmismatch'
      dashboard_url: *exporter_page
      summary: 'the shards of {{ $labels.job }} do not poll each cluster once'
      description: '{{ $value }} clusters are configured, and the shards poll another number. Either a shard is missing, and nobody watches its clusters, or the shards disagree on --total-shards.'

  - alert: ClustermgrLabelClash
    expr: |
      count by (cluster) (
        last_over_time(clustermgr_up{exported_cluster!=""}[1m])
        or last_over_time(clustermgr_poll_outcome{exported_endpoint!=""}[1m])
        or last_over_time(clustermgr_raft_peer_match_index{exported_host!=""}[1m])
        or last_over_time(clustermgr_raft_peer_match_index{exported_peer!=""}[1m])
      )
      or count by (cluster) (count by (cluster, page, subject, host, disk_id, peer, idc, task) (last_over_time(clustermgr_up[1m]))) > 1
    for: 5m
    labels: { severity: ticket }
    annotations:
      runbook_url: '{{ or $externalLabels.docs_url (query "clustermgr:url" | first | label "url") }}/runbooks.md#clustermgrlabelclash'
      dashboard_url: *exporter_page
      summary: 'labels of the scrape configuration clash with those of {{ $labels.cluster }}'
      description: '{{ with printf "max by (page, subject, host, disk_id, peer, idc, task) (clustermgr_up{cluster=%q} unless clustermgr_up{page=\"\",subject=\"\",host=\"\",disk_id=\"\",peer=\"\",idc=\"\",task=\"\"}) unless on () (clustermgr_raft_peer_match_index{exported_host!=\"\"} or clustermgr_raft_peer_match_index{exported_peer!=\"\"})" $labels.cluster | query }}Your scrapers add the label{{ with first . }}{{ range $name, $value := .Labels }} {{ $name }}{{ end }}{{ end }}, so exporters cannot overrule each other, and pages can be false. Give that label another name.{{ else }}Target labels replace those of the exporter, so alert texts, routes and dashboards are wrong. Set honor_labels: true (honorLabels in a ServiceMonitor).{{ end }}'

  # The exporters of one cluster agree on its raft peers, and none reports a growing log that is shorter than another
  # one was minutes ago. A cluster without a leader reports neither, so the last clause keeps the alert firing.
  - alert: ClustermgrNameClash
    expr: |
      count by (cluster, exported_cluster) (count by (cluster, exported_cluster, peer, host) (last_over_time(clustermgr_raft_peer_match_index{exported_host="",exported_peer=""}[3m])))
        > max by (cluster, exported_cluster) (count without (peer, host) (last_over_time(clustermgr_raft_peer_match_index[3m])))
      or min by (cluster, exported_cluster) (max without (peer, host) (last_over_time(clustermgr_raft_peer_match_index{exported_host="",exported_peer=""}[3m]))
          > max without (peer, host) (min_over_time(clustermgr_raft_peer_match_index[3m])))
        < max by (cluster, exported_cluster) (clustermgr_raft_peer_match_index offset 4m)
      or max by (cluster, exported_cluster) (ALERTS{alertname="ClustermgrNameClash",alertstate="firing"})
        and on (cluster, exported_cluster) clustermgr_page_info{page=~"quorum_down|monitoring_blind"}
    for: 5m
    labels: { severity: ticket }
    annotations:
      runbook_url: '{{ or $externalLabels.docs_url (query "clustermgr:url" | first | label "url") }}/runbooks.md#clustermgrnameclash'
      dashboard_url: *exporter_page
      summary: 'two different clusters have the name {{ $labels.cluster }}'
      description: 'Two clusters have the name {{ $labels.cluster }}, so the healthy one hides the outages of the other. Give each cluster its own name in the configuration of its exporters.'

  # Fires above a 30 s scrape interval. Two of 20 scrapes may fail: 600 s / 18 = 33.3 s.
  - alert: ClustermgrScrapeTooSlow
    expr: 600 / min(count_over_time(clustermgr_exporter_build_info[10m]) and last_over_time(clustermgr_exporter_build_info[5m]) and last_over_time(clustermgr_exporter_build_info[5m] offset 10m)) > 34
    for: 15m
    labels: { severity: ticket, cluster: all clusters }
    annotations:
      runbook_url: '{{ or $externalLabels.docs_url (query "clustermgr:url" | first | label "url") }}/runbooks.md#clustermgrscrapetooslow'
      dashboard_url: *exporter_page
      summary: 'an exporter is scraped only every {{ printf "%.0f" $value }} s'
      description: 'The rules need a scrape of {{ range query "bottomk(1, count_over_time(clustermgr_exporter_build_info[10m]))" }}{{ .Labels.instance }}{{ end }} every 30 s, better every 15 s. Otherwise one failed scrape can resolve or fire an alert.'

  - alert: ClustermgrWatchdog
    expr: vector(1)
    labels: { severity: none, cluster: all clusters }
    annotations:
      runbook_url: '{{ or $externalLabels.docs_url (query "clustermgr:url or vector(0)" | first | label "url") }}/runbooks.md#clustermgrwatchdog'
      dashboard_url: *exporter_page
      summary: 'the alerting pipeline is working'
      description: 'Always firing. If it stops arriving, Prometheus, Alertmanager or the network is down.'
