## The source of ../clustermgr.rules.yaml. After a change, run tests/regenerate.sh.
## include shared.yaml
## These pages continue the last group of shared.yaml. They are frozen: add no alert here.
  # After a lost quorum, members report no space for up to 6 minutes. That is not a new outage, unless all clients fail.
  - record: cluster:clustermgr_quorum_aftermath:bool
    expr: |
      max by (cluster, exported_cluster) (last_over_time(ALERTS{condition=~"quorum_lost|no_leader|cluster_blind",alertstate="firing"}[1m]))
      or cluster:clustermgr_quorum_aftermath:bool and on (cluster, exported_cluster) cluster:clustermgr_condition:best{condition="clients_cannot_write"} == 1
        and on (cluster, exported_cluster) last_over_time(ALERTS{condition=~"quorum_lost|no_leader|cluster_blind",alertstate="firing"}[6m])
        unless on (cluster, exported_cluster) (
        max by (cluster, exported_cluster) (max_over_time(clustermgr_clients_can_write[1m])) == 0
        unless on (cluster, exported_cluster) last_over_time(ALERTS{condition=~"quorum_lost|no_leader|cluster_blind",alertstate="firing"}[150s]))

  # Averaged, so that intermittent write failures count and a short hang does not.
  - record: cluster:clustermgr_writes_fail:bool
    expr: avg_over_time(cluster:clustermgr_condition:best{condition="clients_cannot_write"}[150s]) > 0.6

  # The share of disks with an expired heartbeat, without repaired and dropped disks. Kept while scrapes fail.
  - record: cluster_node_type_idc:clustermgr_disks_silent:ratio
    expr: |
      max by (cluster, exported_cluster, node_type, idc) (last_over_time(clustermgr_disks{state="silent"}[1m]))
      / (max by (cluster, exported_cluster, node_type, idc) (last_over_time(clustermgr_disks_registered[5m]))
        - (sum by (cluster, exported_cluster, node_type, idc) (
        max by (cluster, exported_cluster, node_type, idc, state) (last_over_time(clustermgr_disks{state=~"repaired|dropped"}[5m])))
        or 0 * max by (cluster, exported_cluster, node_type, idc) (last_over_time(clustermgr_disks_registered[5m]))) > 0) > 0
      or last_over_time(cluster_node_type_idc:clustermgr_disks_silent:ratio[15m])
        unless on (cluster, exported_cluster) clustermgr:up
        and on (cluster, exported_cluster) cluster:clustermgr_watched:timestamp_seconds

  - alert: ClustermgrClusterBlind
    expr: cluster:clustermgr_condition:best{condition="cluster_blind"} == 1
    for: 1m
    labels: { severity: page }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: *title
      description: *text
      impact: *impact

  # During recovery, followers may answer before the new leader: keep_firing_for keeps NoLeader from paging.
  - alert: ClustermgrQuorumLost
    expr: cluster:clustermgr_condition:best{condition="quorum_lost"} == 1
    for: 10s
    keep_firing_for: 30s
    labels: { severity: page }
    annotations: *condition

  # A normal failover takes up to 36 s.
  - alert: ClustermgrNoLeader
    expr: cluster:clustermgr_condition:best{condition="no_leader"} == 1 unless on (cluster, exported_cluster) max_over_time(cluster:clustermgr_condition:best{condition="quorum_lost"}[35s]) == 1
    for: 45s
    labels: { severity: page }
    annotations: *condition

  # Keeps firing while clients recover, because it inhibits ClientsCannotWrite.
  - alert: ClustermgrMemberHangs
    expr: |
      (cluster:clustermgr_condition:best{condition="member_hangs"} == 1
        or max by (cluster, exported_cluster, condition, member) (ALERTS{alertname="ClustermgrMemberHangs",alertstate="firing"})
        and on (cluster, exported_cluster) ALERTS{alertname="ClustermgrClientsCannotWrite",alertstate="firing"}
        unless on (cluster, exported_cluster) clustermgr_incident{cause!="hosts_return"} > 3)
      unless on (cluster, exported_cluster) cluster:clustermgr_condition:best{condition="quorum_lost"} == 1
    for: 20s
    keep_firing_for: 30s
    labels: { severity: page }
    annotations: *condition

  # Every page about clients was overruled by an exporter whose own canary works.
  - record: cluster:clustermgr_canary_overruled:bool
    expr: |
      max by (cluster, exported_cluster) (clustermgr_page{page=~".+_clients_fail"} == 1)
      unless on (cluster, exported_cluster) (clustermgr_page_info{scope!=""} and on (cluster, exported_cluster, page, subject) cluster_page:clustermgr_page:min == 1)

  # Fires at once if canary writes fail. Otherwise waits up to two minutes for the exporter's page, so that Outage can
  # inhibit it. Stays silent after a lost quorum, unless disks are full or volumes are missing.
  - alert: ClustermgrClientsCannotWrite
    expr: |
      (cluster:clustermgr_writes_fail:bool and cluster:clustermgr_condition:best{condition="clients_cannot_write"} offset 30s
        unless on (cluster, exported_cluster) (last_over_time(clustermgr_command_info[1m])
          unless on (cluster, exported_cluster) (clustermgr_page_info{scope!=""} or cluster:clustermgr_writes_fail:bool offset 2m or ALERTS{alertname="ClustermgrClientsCannotWrite"}))
        unless on (cluster, exported_cluster) (cluster:clustermgr_condition:best{condition="clients_cannot_write"} == 0
        and on (cluster, exported_cluster) clustermgr_canary_success == 1)
        unless on (cluster, exported_cluster) (last_over_time(cluster:clustermgr_quorum_aftermath:bool[1m])
        unless on (cluster, exported_cluster) min_over_time(cluster:clustermgr_condition:best{condition="no_allocatable_volumes"}[1m]) == 1
        unless on (cluster, exported_cluster) cluster_idc:clustermgr_chunks_free:ratio < 0.01)
        or max by (cluster, exported_cluster, condition) (ALERTS{alertname="ClustermgrClientsCannotWrite",alertstate="firing"})
        and on (cluster, exported_cluster) cluster:clustermgr_condition:best{condition="read_only_member"} and on (cluster, exported_cluster) clustermgr_canary_success)
      unless on (cluster, exported_cluster) cluster:clustermgr_condition:best{condition="cluster_blind"} == 1
      or label_replace(cluster:clustermgr_condition:best{condition="canary_cannot_write"} == 1, "condition", "clients_cannot_write", "", "") unless on (cluster, exported_cluster) cluster:clustermgr_canary_overruled:bool
    keep_firing_for: 1m
    labels: { severity: page }
    annotations: *condition

  # Resolves together with ClientsCannotWrite.
  - alert: ClustermgrClientsCannotRead
    expr: |
      (cluster:clustermgr_condition:best{condition="clients_cannot_read"} == 1
      or max_over_time(cluster:clustermgr_condition:best{condition="clients_cannot_read"}[5m]) == 1
        and on (cluster, exported_cluster) max_over_time(cluster:clustermgr_condition:best{condition="canary_cannot_write"}[70s]) == 1)
      unless on (cluster, exported_cluster) last_over_time(cluster:clustermgr_canary_overruled:bool[90s])
    labels: { severity: page }
    annotations: *condition

  # A restarted exporter cannot tell whether a proxy is blocked for clients too, so its page decides the end.
  - alert: ClustermgrProxiesDown
    expr: |
      cluster:clustermgr_condition:best{condition="proxies_down"} == 1
      or max by (cluster, exported_cluster, condition, idc) (ALERTS{alertname="ClustermgrProxiesDown",alertstate="firing"}) unless cluster:clustermgr_condition:best
        and on (cluster, exported_cluster) last_over_time(cluster_page:clustermgr_page:min{page="some_clients_fail"}[1d]) == 1
    for: 2m
    labels: { severity: page }
    annotations: *condition

  # The symptoms that page. 2: no working quorum. 1: clients fail.
  - record: cluster:clustermgr_outage:level
    expr: |
      max by (cluster, exported_cluster) (
        2 * ALERTS{alertname=~"Clustermgr(ClusterBlind|QuorumLost|NoLeader|MemberHangs)",alertstate="firing",severity=~"page|critical"}
        or ALERTS{alertname=~"Clustermgr(ClientsCannot.+|ProxiesDown)",alertstate="firing",severity=~"page|critical"})

  # One alert for each cause, as the exporter has decided. It begins with a symptom, and lasts as long as its page, or the
  # symptoms that it inhibits. Older exporters have no command series and no pages, and get one alert for all causes.
  - alert: ClustermgrOutage
    expr: |
      label_replace((
        max by (cluster, exported_cluster, page, subject, host, disk_id, scope) (ALERTS{alertname="ClustermgrOutage",alertstate="firing"}) unless on (cluster, exported_cluster, page, subject) clustermgr_page_info{scope=""}
        or on (cluster, exported_cluster, page, subject) max by (cluster, exported_cluster, page, subject, host, disk_id, scope) (clustermgr_page_info{scope!=""}) and on (cluster, exported_cluster) cluster:clustermgr_outage:level
      ) and on (cluster, exported_cluster, page, subject) last_over_time(cluster_page:clustermgr_page:min[1d]) == 1
      or on (cluster, exported_cluster) max by (cluster, exported_cluster, page, subject, host, disk_id, scope) (ALERTS{alertname="ClustermgrOutage",alertstate="firing"}) and on (cluster, exported_cluster) cluster:clustermgr_outage:level
      or on (cluster, exported_cluster) label_replace(cluster:clustermgr_outage:level, "scope", "cluster", "", "")
        unless on (cluster, exported_cluster) last_over_time(clustermgr_command_info[2m]), "alertname", "Outage", "", "")
    labels: { severity: page }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: *page_title
      description: *page_advice

  - alert: ClustermgrTwoLeadersInOneTerm
    expr: cluster:clustermgr_condition:best{condition="two_leaders_in_one_term"} == 1
    labels: { severity: page }
    annotations: *condition

  - alert: ClustermgrLeaderDisagreement
    expr: cluster:clustermgr_condition:best{condition="leader_disagreement"} == 1
    for: 1m
    labels: { severity: page }
    annotations: *condition

  - alert: ClustermgrCommitWentBack
    expr: cluster:clustermgr_condition:best{condition="commit_went_back"} == 1
    for: 1m
    labels: { severity: page }
    annotations:
      <<: *condition
      summary: '{{ $labels.member }} of {{ $labels.cluster }} has lost committed entries'
      description: 'Its commit index is lower than within the last hour: its log or its disk has lost data.'

  - alert: ClustermgrApplyStalled
    expr: last_over_time(cluster:clustermgr_condition:best{condition="apply_stalled"}[30s]) == 1
    for: 5m
    labels: { severity: page }
    annotations: *condition

  # Repeated losses of the leader, each too short for NoLeader. A rolling restart takes up to 108 of the 600 s.
  - alert: ClustermgrLeaderFlapping
    expr: |
      label_replace(1 - sum_over_time(cluster:clustermgr_leader_answers:bool[10m]) / count_over_time(cluster:clustermgr_leader_answers:bool[10m]) > 0.2 # threshold: share
      and changes(cluster:clustermgr_leader_answers:bool[10m]) >= 4 and count_over_time(cluster:clustermgr_leader_answers:bool[5m] offset 5m) and cluster:clustermgr_raft_term:max - min_over_time(cluster:clustermgr_raft_term:max[10m]) >= 2
      unless on (cluster, exported_cluster) last_over_time(cluster:clustermgr_quorum_aftermath:bool[9m]), "alertname", "LeaderFlapping", "", "")
    for: 2m
    labels: { severity: page }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: '{{ $labels.cluster }} keeps losing its leader'
      description: '{{ with printf "topk(1, clustermgr_incident{cluster=%q,exported_cluster=%q})" $labels.cluster $labels.exported_cluster | query }}{{ . | first | label "title" }}. {{ end }}For {{ $value | humanizePercentage }} of the last ten minutes no member answered as the leader, in several gaps. In each gap no volume is allocated and no disk repaired.'

  - alert: ClustermgrNoQuorumMargin
    expr: last_over_time(cluster:clustermgr_condition:best{condition="no_quorum_margin"}[1m]) == 1
    for: 10m
    keep_firing_for: 30s
    labels: { severity: page }
    annotations: *condition

  - alert: ClustermgrVolumeAtRisk
    expr: cluster:clustermgr_condition:best{condition="volume_at_risk"} == 1
    for: 5m
    keep_firing_for: 6m
    labels: { severity: page }
    annotations:
      <<: *condition
      command: *volumes

## include scheduler-down.yaml
  - alert: ClustermgrRepairOffWithBrokenDisks
    expr: cluster:clustermgr_condition:best{condition="repair_off_with_broken_disks"} == 1
    for: 15m
    keep_firing_for: 30s
    labels: { severity: page }
    annotations:
      <<: *condition
      command: '{{ $call := printf "clustermgr_command_info{cluster=%q} or on () vector(0)" $labels.cluster | query | sortByLabel "program" | first }}{{ or (label "program" $call) "clustermgr-exporter" }} task enable {{ $labels.task }} {{ or (label "flags" $call) ($labels.cluster | reReplaceAll "''" "''\\''''" | reReplaceAll "(?s)^(.*[^\\w@%+=:,./-].*)$" "''$1''" | printf "--cluster=%s") }}'

  # Silent while the repair still moves units, which proves that they have a target.
  - alert: ClustermgrRepairHasNoTarget
    expr: |
      label_replace(cluster:clustermgr_condition:best{condition="repair_has_no_target"} == 1 or on (cluster, exported_cluster, idc) cluster:clustermgr_condition:best{condition="repair_lacks_host"} == 1
      unless on (cluster, exported_cluster) time() - max by (cluster, exported_cluster) (cluster_disk_task:clustermgr_disk_migration_advanced:timestamp_seconds{task="disk_repair"}) < 600, "alertname", "RepairHasNoTarget", "", "")
    for: 15m
    keep_firing_for: 30s
    labels: { severity: page }
    annotations:
      <<: *condition
      command: &command '{{ $call := printf "clustermgr_command_info{cluster=%q} or on () vector(0)" $labels.cluster | query | sortByLabel "program" | first }}{{ or (label "program" $call) "clustermgr-exporter" }} {{ with printf "clustermgr_condition_command_info{cluster=%q,exported_cluster=%q,condition=%q,idc=%q}" $labels.cluster $labels.exported_cluster $labels.condition $labels.idc | query }}{{ . | sortByLabel "text" | first | label "text" }}{{ else }}disk list {{ if match "^[A-Za-z0-9_.-]+$" $labels.idc }}--idc={{ $labels.idc }}{{ else }}--state=broken{{ end }}{{ end }} {{ or (label "flags" $call) ($labels.cluster | reReplaceAll "''" "''\\''''" | reReplaceAll "(?s)^(.*[^\\w@%+=:,./-].*)$" "''$1''" | printf "--cluster=%s") }}'

  # One alert for each disk. If you add a `for`, it fires for a disk that is not repaired by then. Older exporters have no
  # command series and no pages. Their alert outlasts an upgrade, until the new exporter has measured the disks.
  - alert: ClustermgrDiskBroken
    expr: |
      label_replace(last_over_time(cluster_page:clustermgr_page:min{page="disk_broken"}[1d]) == 1, "condition", "disk_broken", "", "")
      or max by (cluster, exported_cluster, page, subject, host, disk_id, condition) (ALERTS{alertname="ClustermgrDiskBroken",alertstate="pending"}) and on (cluster, exported_cluster, host) last_over_time(clustermgr_disk_info{state=~"broken|repairing"}[5m])
      or on (cluster, exported_cluster) cluster:clustermgr_condition:best{condition="disk_broken",host=""} == 1 unless on (cluster, exported_cluster) (last_over_time(clustermgr_command_info[2m])
        unless on (cluster, exported_cluster) ALERTS{alertname="ClustermgrDiskBroken",page=""})
    keep_firing_for: 30s
    labels: { severity: page }
    annotations:
      <<: *condition
      summary: *page_title
      description: *page_advice
      command: &page_command '{{ $call := printf "clustermgr_command_info{cluster=%q} or on () vector(0)" $labels.cluster | query | sortByLabel "program" | first }}{{ or (label "program" $call) "clustermgr-exporter" }} {{ $info := printf "clustermgr_page_info{cluster=%q,exported_cluster=%q,page=%q,subject=%q}" $labels.cluster $labels.exported_cluster $labels.page $labels.subject }}{{ with printf "%s or on () last_over_time(%s[3m])" $info $info | query }}{{ . | sortByLabel "title" | first | label "command" }}{{ else }}status{{ end }} {{ or (label "flags" $call) ($labels.cluster | reReplaceAll "''" "''\\''''" | reReplaceAll "(?s)^(.*[^\\w@%+=:,./-].*)$" "''$1''" | printf "--cluster=%s") }}'

  - alert: ClustermgrDiskHung
    expr: |
      label_replace(last_over_time(cluster_page:clustermgr_page:min{page="disk_hung"}[1d]) == 1, "condition", "disk_hung", "", "")
      or on (cluster, exported_cluster) cluster:clustermgr_condition:best{condition="disk_hung",host=""} == 1 unless on (cluster, exported_cluster) (last_over_time(clustermgr_command_info[2m])
        unless on (cluster, exported_cluster) ALERTS{alertname="ClustermgrDiskHung",page=""})
    labels: { severity: page, scope: disk }
    annotations:
      <<: *condition
      summary: *page_title
      description: *page_advice
      command: *page_command

  # A lost blob is retried every 4 minutes at best. The error is transient while too many disks are unavailable.
  - alert: ClustermgrBlobsLost
    expr: |
      label_replace(max by (cluster, exported_cluster) (increase(clustermgr_lost_blob_errors_total[15m])) > 0
      unless on (cluster, exported_cluster) cluster:clustermgr_condition:best{condition="volume_at_risk"} == 1, "alertname", "BlobsLost", "", "")
    for: 20m
    labels: { severity: page }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: 'blobs of {{ $labels.cluster }} cannot be rebuilt'
      description: 'Shard repair keeps finding too few shards of a blob. Do not pull or wipe any disk.'

  # 1 if writes have failed since the disks expired: ClientsCannotWrite then pages for the same hosts.
  - record: cluster:clustermgr_silence_explained:bool
    expr: |
      cluster:clustermgr_writes_fail:bool unless on (cluster, exported_cluster) cluster_node_type_idc:clustermgr_disks_silent:ratio offset 7m
      or cluster:clustermgr_silence_explained:bool and cluster:clustermgr_writes_fail:bool

  # Leaves out disks that have paged already: expired ones that stop writes, and broken ones that were hung.
  - record: cluster:clustermgr_idcs_with_lost_disks:count
    expr: |
      count by (cluster, exported_cluster) (
        max by (cluster, exported_cluster, idc) (last_over_time(clustermgr_disks{node_type="blobnode",state=~"broken|silent"}[5m]) > 0
        unless last_over_time(clustermgr_disks{state="broken"}[5m]) <= ignoring (node_type) group_left () count without (disk_id, host, path, rack) (
        last_over_time(clustermgr_disk_info[5m]) and on (cluster, exported_cluster, disk_id) last_over_time(clustermgr_disk_health_info{state="hung"}[1d]))
        unless on (cluster, exported_cluster, state) label_replace(cluster:clustermgr_silence_explained:bool, "state", "silent", "", "")))
      or cluster:clustermgr_idcs_with_lost_disks:count and cluster:clustermgr_watched:timestamp_seconds unless on (cluster, exported_cluster) clustermgr:up

  # This alert and ExpiredSurge are silent while the risk to data is known to be low.
  - alert: ClustermgrBrokenInTwoIdcs
    expr: |
      label_replace(cluster:clustermgr_idcs_with_lost_disks:count >= 2 # threshold: idcs
        unless on (cluster, exported_cluster) last_over_time(clustermgr_exporter_cluster_retired[1m])
        unless on (cluster, exported_cluster) last_over_time(cluster:clustermgr_condition:best{condition="risk_high"}[15m]) == 0, "alertname", "BrokenInTwoIdcs", "", "")
    for: 10m
    keep_firing_for: 6m
    labels: { severity: page }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: 'disks are broken or expired in several IDCs of {{ $labels.cluster }} at once'
      command: '{{ $call := printf "clustermgr_command_info{cluster=%q} or on () vector(0)" $labels.cluster | query | sortByLabel "program" | first }}{{ or (label "program" $call) "clustermgr-exporter" }} {{ with printf "clustermgr_condition_command_info{cluster=%q,exported_cluster=%q,condition=~\"disk_broken|disks_silent\"}" $labels.cluster $labels.exported_cluster | query }}{{ . | sortByLabel "condition" | first | label "text" }}{{ else }}disk list --state=broken --state=silent{{ end }} {{ or (label "flags" $call) ($labels.cluster | reReplaceAll "''" "''\\''''" | reReplaceAll "(?s)^(.*[^\\w@%+=:,./-].*)$" "''$1''" | printf "--cluster=%s") }}'
      description: '{{ with printf "clustermgr_condition_info{cluster=%q,exported_cluster=%q,condition=~\"disk_broken|disks_silent\"}" $labels.cluster $labels.exported_cluster | query }}{{ . | sortByLabel "text" | first | label "text" }}{{ else }}A volume that spans three IDCs survives the loss of one, not of two.{{ end }}'

  - alert: ClustermgrExpiredSurge
    expr: |
      label_replace(cluster_node_type_idc:clustermgr_disks_silent:ratio >= 0.1 # threshold: share
      unless on (cluster, exported_cluster, node_type) label_replace(
        last_over_time(cluster:clustermgr_condition:best{condition="risk_high"}[15m]) == 0, "node_type", "blobnode", "", "")
      unless on (cluster, exported_cluster) cluster:clustermgr_silence_explained:bool, "alertname", "ExpiredSurge", "", "")
    for: 7m
    keep_firing_for: 6m
    labels: { severity: page }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: '{{ $value | humanizePercentage }} of the {{ $labels.node_type }} disks in {{ $labels.idc }} of {{ $labels.cluster }} send no heartbeat'
      command: '{{ $call := printf "clustermgr_command_info{cluster=%q} or on () vector(0)" $labels.cluster | query | sortByLabel "program" | first }}{{ or (label "program" $call) "clustermgr-exporter" }} {{ with printf "clustermgr_condition_command_info{cluster=%q,exported_cluster=%q,condition=\"disks_silent\",idc=%q}" $labels.cluster $labels.exported_cluster $labels.idc | query }}{{ . | sortByLabel "condition" | first | label "text" }}{{ else }}disk list --state=silent{{ end }} {{ or (label "flags" $call) ($labels.cluster | reReplaceAll "''" "''\\''''" | reReplaceAll "(?s)^(.*[^\\w@%+=:,./-].*)$" "''$1''" | printf "--cluster=%s") }}'
      description: '{{ with printf "clustermgr_condition_info{cluster=%q,exported_cluster=%q,condition=\"disks_silent\",idc=%q,task=%q}" $labels.cluster $labels.exported_cluster $labels.idc $labels.node_type | query }}{{ . | sortByLabel "text" | first | label "text" }}{{ else }}Disks with an expired heartbeat count as available, and are not repaired automatically.{{ end }}'

  - alert: ClustermgrNoAllocatableVolumes
    expr: |
      cluster:clustermgr_condition:best{condition="no_allocatable_volumes"} == 1
      unless on (cluster, exported_cluster) cluster:clustermgr_condition:best{condition="no_idle_volumes"} == 1
    for: 5m
    labels: { severity: page }
    annotations: *condition

  # Uses the lowest hourly fill rate of three hours, to ignore one jump. Ignores space that dead hosts take away.
  - alert: ClustermgrWritableSpaceCritical
    expr: |
      label_replace((cluster_node_type:clustermgr_space_writable:ratio
        and (cluster_node_type:clustermgr_space_writable:ratio / 1.2 and on (cluster, exported_cluster, node_type) ALERTS{alertname="ClustermgrWritableSpaceCritical",alertstate="firing"}
        or cluster_node_type:clustermgr_space_writable:ratio) < 0.05 # threshold: share
        or cluster_node_type:clustermgr_space_writable:ratio
        and cluster_node_type:clustermgr_space_writable_bytes:max
        < 2 # threshold: days
        * 86400 * (min_over_time(cluster_node_type:clustermgr_space_fill_bytes_per_second:1h[3h]) > 0)
        and cluster_node_type:clustermgr_space_fill_bytes_per_second:1h offset 3h
        or cluster_node_type:clustermgr_space_writable:ratio unless cluster_node_type:clustermgr_space_writable_bytes:max)
      unless on (cluster, exported_cluster) last_over_time(clustermgr_client_write_obstacle_info{kind="hosts"}[1m]), "alertname", "WritableSpaceCritical", "", "")
    for: 15m
    labels: { severity: page }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: '{{ $labels.cluster }} is running out of space: {{ $value | humanizePercentage }} writable'
      description: >-
        {{ $value | humanizePercentage }} of the {{ $labels.node_type }} space can be written.
        {{ range printf "cluster_node_type:clustermgr_space_writable_bytes:max{cluster=%q,exported_cluster=%q,node_type=%q} / (min_over_time(cluster_node_type:clustermgr_space_fill_bytes_per_second:1h{cluster=%q,exported_cluster=%q,node_type=%q}[3h]) > 0)" $labels.cluster $labels.exported_cluster $labels.node_type $labels.cluster $labels.exported_cluster $labels.node_type | query }}At the rate of the last hours the rest lasts {{ .Value | humanizeDuration }}.{{ end }}

  # A reload removed the cluster while it had alerts, and no other exporter has watched it since.
  - alert: ClustermgrClusterUnwatched
    expr: |
      label_replace(time() - max by (cluster, exported_cluster) (last_over_time(clustermgr_exporter_cluster_unwatched_timestamp_seconds[1m]))
      unless on (cluster, exported_cluster) clustermgr:up
      unless cluster:clustermgr_watched:timestamp_seconds - max by (cluster, exported_cluster) (last_over_time(clustermgr_exporter_cluster_unwatched_timestamp_seconds[1m])) > 120, "alertname", "ClusterUnwatched", "", "")
    labels: { severity: page }
    annotations:
      runbook_url: *runbook
      dashboard_url: *exporter_page
      summary: '{{ $labels.cluster }} is no longer watched, and had alerts'
      description: 'A reload removed it {{ $value | humanizeDuration }} ago. Its alerts have resolved, but the problem may remain.'

  # Silent if only simulated clusters were watched in the last day.
  - alert: ClustermgrExporterAbsent
    expr: |
      label_replace(absent(clustermgr:up), "cluster", "all clusters", "", "")
        unless on () (
        count(last_over_time(cluster:clustermgr_simulated:last[1d]))
        unless on () count(cluster:clustermgr_watched:timestamp_seconds)
        )
      or
      (
        cluster:clustermgr_watched:timestamp_seconds
        unless on (cluster, exported_cluster) clustermgr:up
        unless on (cluster) label_replace(last_over_time(clustermgr_up{exported_cluster!=""}[1m]), "cluster", "$1", "exported_cluster", "(.+)")
        unless on () absent(last_over_time(clustermgr_up[5m]))
        unless cluster:clustermgr_watched:timestamp_seconds - max by (cluster, exported_cluster) (last_over_time(clustermgr_exporter_cluster_unwatched_timestamp_seconds[1m])) <= 120
      )
    for: 5m
    labels: { severity: page }
    annotations:
      runbook_url: '{{ or $externalLabels.docs_url (query "clustermgr:url or vector(0)" | first | label "url") }}/runbooks.md#clustermgrexporterabsent'
      dashboard_url: *exporter_page
      summary: '{{ if eq $labels.cluster "all clusters" }}no cluster is watched any more{{ else }}{{ $labels.cluster }} is no longer watched{{ end }}'
      description: 'No other alert can fire: the exporter is down, not scraped, or configured without the cluster. Check that it runs, then that Prometheus reaches it. clustermgr-exporter status queries the members directly.'

  - alert: ClustermgrExporterOutdated
    expr: |
      count(last_over_time(clustermgr_exporter_build_info[1m])
        unless on (job, instance) last_over_time(clustermgr_exporter_rules_version[1m]) >= 7
        unless on (job, instance) (clustermgr:up unless on (job, instance) (clustermgr:up
        unless on (cluster, exported_cluster, member) (clustermgr:up
        and on (job, instance) last_over_time(clustermgr_exporter_rules_version[1m]) >= 7)))) > 0
    for: 10m
    labels: { severity: page, cluster: all clusters }
    annotations:
      runbook_url: '{{ or $externalLabels.docs_url (query "clustermgr:url" | first | label "url") }}/runbooks.md#clustermgrexporteroutdated'
      dashboard_url: *exporter_page
      summary: 'an exporter is older than the alert rules, which cannot see its clusters'
      description: 'Most alerts cannot fire for members that only an older exporter watches. Upgrade it, or install the rules that it prints.'

# For your own rules and dashboards. You may delete this group.
- name: clustermgr-compatibility
  interval: 1m
  rules:
  - record: cluster_scope:clustermgr_outage:bool
    expr: max by (cluster, exported_cluster, scope) (ALERTS{alertname="ClustermgrOutage",alertstate="firing"})

  - record: cluster:clustermgr_linearizable_read_up:max
    expr: max by (cluster, exported_cluster) (last_over_time(clustermgr_linearizable_read_up[1m]))

  - record: cluster:clustermgr_clients_turned_away:bool
    expr: max by (cluster, exported_cluster) (cluster:clustermgr_condition:best{condition="clients_cannot_write"})

  - record: cluster:clustermgr_voters:count
    expr: max by (cluster, exported_cluster) (last_over_time(clustermgr_cluster_voters[1m]))

  - record: cluster:clustermgr_voters_following:count
    expr: max by (cluster, exported_cluster) (last_over_time(clustermgr_cluster_quorum[1m]) + last_over_time(clustermgr_cluster_quorum_margin[1m]))

  - record: cluster:clustermgr_members_watched:count
    expr: count by (cluster, exported_cluster) (max by (cluster, exported_cluster, member) (clustermgr:up))

  - record: cluster_node_type:clustermgr_space_free_bytes:max
    expr: max by (cluster, exported_cluster, node_type) (last_over_time(clustermgr_space_free_bytes[5m]))

  - record: cluster_member:clustermgr_up:max
    expr: max by (cluster, exported_cluster, member) (clustermgr:up)

  - record: cluster_node_type_idc_state:clustermgr_disks:max
    expr: max by (cluster, exported_cluster, node_type, idc, state) (last_over_time(clustermgr_disks[5m]))

  - record: cluster_member:clustermgr_raft_has_leader:max
    expr: max by (cluster, exported_cluster, member) (last_over_time(clustermgr_raft_has_leader[1m]))

## include tickets.yaml
