# Alerts on CubeFS blobstore clustermgr, for Prometheus 2.42 or later. See docs/alerting.md and docs/runbooks.md.
#
# The exporter decides what is wrong, and exports it as conditions. A rule sets how long a condition must last, and its
# severity. last_over_time bridges a failed scrape, or an exporter that has just restarted.
#
# Expressions group by cluster, never by instance, so any number of exporters may watch a cluster. They also group by
# exported_cluster, which is empty unless a scrape lacks honor_labels.
#
# Annotations cannot see their alert's name, so the shared runbook link uses the label condition. An alert that is not
# named after a condition passes its name with label_replace. No group has more than 50 rules, for Mimir.
groups:
- name: clustermgr-inputs
  interval: 10s
  rules:
  # The base URL of links in alerts: the exporter's external URL, or else the address of the scrape.
  - record: clustermgr:url
    expr: |
      max by (job, instance, url) (clustermgr_exporter_url_info)
      or on (job, instance)
      max by (job, instance, url) (label_replace(
        label_replace(clustermgr_exporter_build_info, "url", "http://$1", "instance", "(.+)"),
        "url", "$1", "exporter_url", "(.+)"))
      or on () label_replace(vector(0), "url", "docs", "", "")

  - record: cluster:clustermgr_simulated:last
    expr: |
      max by (cluster, exported_cluster) (last_over_time(clustermgr_cluster_info{simulated="true"}[1m]))

  - record: cluster:clustermgr_raft_term:max
    expr: max by (cluster, exported_cluster) (last_over_time(clustermgr_raft_term[1m]))

  - record: cluster_idc:clustermgr_chunks_free:ratio
    expr: |
      max by (cluster, exported_cluster, idc) (last_over_time(clustermgr_chunks_free{node_type="blobnode"}[5m]))
      / (max by (cluster, exported_cluster, idc) (last_over_time(clustermgr_chunks{node_type="blobnode"}[5m])) > 0)

  - record: cluster_node_type:clustermgr_space_writable_bytes:max
    expr: max by (cluster, exported_cluster, node_type) (last_over_time(clustermgr_space_writable_bytes[5m]))

  - record: cluster_node_type:clustermgr_space_total_bytes:max
    expr: max by (cluster, exported_cluster, node_type) (last_over_time(clustermgr_space_total_bytes[5m])) > 0

  - record: cluster_node_type:clustermgr_space_capacity_bytes:max
    expr: |
      max by (cluster, exported_cluster, node_type) (last_over_time(clustermgr_space_capacity_bytes[5m])) > 0
      or cluster_node_type:clustermgr_space_total_bytes:max

  # While no leader responds, a firing WritableSpaceCritical keeps the last ratio.
  - record: cluster_node_type:clustermgr_space_writable:ratio
    expr: |
      cluster_node_type:clustermgr_space_writable_bytes:max / cluster_node_type:clustermgr_space_capacity_bytes:max
      or last_over_time(cluster_node_type:clustermgr_space_writable:ratio[15m])
        and on (cluster, exported_cluster, node_type) ALERTS{alertname="ClustermgrWritableSpaceCritical",alertstate="firing"}
        unless on (cluster, exported_cluster) cluster:clustermgr_leader_answers:bool == 1

  # The fill rate comes from the used space: writable space moves in steps of 1 TiB, and free space falls when disks
  # fail.
  - record: cluster_node_type:clustermgr_space_fill_bytes_per_second:1h
    expr: |
      (max by (cluster, exported_cluster, node_type) (last_over_time(clustermgr_space_used_bytes[5m]))
        - max by (cluster, exported_cluster, node_type) (last_over_time(clustermgr_space_used_bytes[5m] offset 1h))) / 3600
      * cluster_node_type:clustermgr_space_capacity_bytes:max / cluster_node_type:clustermgr_space_total_bytes:max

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

- name: clustermgr-pages
  interval: 10s
  rules:
  - record: clustermgr:up
    expr: last_over_time(clustermgr_up[1m])

  # Each sidecar reports only its own member. These rules combine sidecars into conditions: 0 false, 1 true.
  - record: cluster:clustermgr_condition:sum
    labels: { condition: cluster_blind }
    expr: 1 - max by (cluster, exported_cluster) (clustermgr:up) and count by (cluster, exported_cluster) (max by (cluster, exported_cluster, member) (last_over_time(clustermgr_up[1h]))) > 1

  - record: cluster:clustermgr_condition:sum
    labels: { condition: quorum_lost }
    expr: |
      count by (cluster, exported_cluster) (max by (cluster, exported_cluster, member) (last_over_time(clustermgr_up[1h]))) - sum by (cluster, exported_cluster) (max by (cluster, exported_cluster, member) (clustermgr:up))
      > bool max by (cluster, exported_cluster) (max_over_time(clustermgr_cluster_voters[1h]) - max_over_time(clustermgr_cluster_quorum[1h]))
      and on (cluster, exported_cluster) clustermgr:up == 1

  - record: cluster:clustermgr_condition:sum
    labels: { condition: peer_away }
    expr: 1 + 0 * max by (cluster, exported_cluster, peer) (last_over_time(clustermgr_member_info[1h]) unless on (cluster, exported_cluster, member) clustermgr:up)

  - record: cluster:clustermgr_condition:sum
    labels: { condition: two_leaders_in_one_term }
    expr: max by (cluster, exported_cluster) (count by (cluster, exported_cluster, raft_term) (count by (cluster, exported_cluster, raft_term, leader_node) (last_over_time(clustermgr_named_leader_info{raft_role="leader"}[1m])))) > bool 1

  - record: cluster:clustermgr_condition:sum
    labels: { condition: leader_disagreement }
    expr: max by (cluster, exported_cluster) (count by (cluster, exported_cluster, raft_term) (count by (cluster, exported_cluster, raft_term, leader_node) (last_over_time(clustermgr_named_leader_info[1m])))) > bool 1

  - record: cluster:clustermgr_condition:sum
    labels: { condition: clients_cannot_write }
    expr: |
      max by (cluster, exported_cluster) (
        last_over_time(clustermgr_condition{condition="client_turned_away"}[1m]) < 2
        or count by (cluster, exported_cluster) (max by (cluster, exported_cluster, member) (last_over_time(clustermgr_condition{condition="client_refused"}[1m]))) > 1
        == bool count by (cluster, exported_cluster) (max by (cluster, exported_cluster, member) (clustermgr:up == 1)))

  - record: cluster:clustermgr_condition:sum
    labels: { condition: voter_mismatch }
    expr: |
      count by (cluster, exported_cluster) (last_over_time(clustermgr_member_info[1m]) unless on (cluster, exported_cluster, peer) last_over_time(clustermgr_raft_peer_match_index[1m]) and on (cluster, exported_cluster) last_over_time(clustermgr_raft_peer_match_index[1m])) > bool 0
      or
      (count by (cluster, exported_cluster) (max by (cluster, exported_cluster, member) (last_over_time(clustermgr_up[15m]))) != bool max by (cluster, exported_cluster) (last_over_time(clustermgr_cluster_voters[1m])))
        * (count by (cluster, exported_cluster) (max by (cluster, exported_cluster, member) (last_over_time(clustermgr_up[15m]))) != bool max by (cluster, exported_cluster) (last_over_time(clustermgr_cluster_members[1m])))

  - record: cluster:clustermgr_condition:sum
    labels: { condition: member_unwatched }
    expr: |
      1 + 0 * max by (cluster, exported_cluster, member) (last_over_time(clustermgr_up[1h]))
        unless on (cluster, exported_cluster, member) clustermgr:up
        unless on (cluster, exported_cluster) last_over_time(clustermgr_cluster_leaders[5m])
        and on (cluster, exported_cluster) clustermgr:up
        unless on (cluster, exported_cluster, member) (
        last_over_time(clustermgr_member_info[1d])
        and on (cluster, exported_cluster) last_over_time(clustermgr_raft_peer_learner[1m])
        unless on (cluster, exported_cluster, peer) last_over_time(clustermgr_raft_peer_learner[1m]))

  - record: cluster:clustermgr_condition:sum
    labels: { condition: commit_went_back }
    expr: max by (cluster, exported_cluster, member) (max_over_time(clustermgr_raft_commit_index[1h]) - last_over_time(clustermgr_raft_commit_index[1m])) > bool 0

  # Each condition over all exporters: 0 false, 1 true. Unknown (2) is ignored. If all are unknown, a firing alert keeps
  # firing, for a day at most.
  - record: cluster:clustermgr_condition:best
    expr: |
      min by (cluster, exported_cluster, condition, member, peer, host, idc, task, disk_id) (
        clustermgr_condition
        or last_over_time(clustermgr_condition[1m]) unless on (cluster, exported_cluster, job, instance) clustermgr_condition{condition="cluster_blind"}) < 2
      or cluster:clustermgr_condition:sum
      or on (cluster, exported_cluster, condition) (
        max by (cluster, exported_cluster, condition, member, peer, host, idc, task, disk_id) (ALERTS{alertstate="firing",condition!=""})
        and on (cluster, exported_cluster) (last_over_time(clustermgr_up[8m]) or cluster:clustermgr_watched:timestamp_seconds)
        unless on (cluster, exported_cluster) ALERTS{alertname="ClustermgrClusterUnwatched",alertstate="firing"}
        unless on (cluster, exported_cluster) last_over_time(clustermgr_exporter_cluster_retired[1m])
        unless on (cluster, exported_cluster, condition) (
        ALERTS{alertstate="firing",condition!=""} and on (cluster, exported_cluster) clustermgr_condition{condition="cluster_blind"} == 0
        unless on (cluster, exported_cluster, condition)
        count by (cluster, exported_cluster, condition) (clustermgr_condition == 2 and on (cluster, exported_cluster, job, instance) clustermgr_condition{condition="cluster_blind"} == 0)
        >= on (cluster, exported_cluster) group_left count by (cluster, exported_cluster) (clustermgr_condition{condition="cluster_blind"} == 0)))

  - record: cluster:clustermgr_leader_answers:bool
    expr: max by (cluster, exported_cluster) (last_over_time(clustermgr_raft_state{state="leader"}[1m]) and on (cluster, exported_cluster, member) clustermgr:up == 1)

  # When the cluster was last scraped, for a day.
  - record: cluster:clustermgr_watched:timestamp_seconds
    expr: |
      time() + 0 * count by (cluster, exported_cluster) (last_over_time(clustermgr_up{exported_cluster=""}[1m]))
        unless on (cluster, exported_cluster) last_over_time(clustermgr_cluster_info{simulated="true"}[1m])
      or
      last_over_time(cluster:clustermgr_watched:timestamp_seconds[1h]) > time() - 86400
        unless on (cluster, exported_cluster) last_over_time(clustermgr_exporter_cluster_retired[1m])

  # The pages of the last day.
  - record: cluster_page:clustermgr_page:seen
    expr: max by (cluster, exported_cluster, page, subject, host, disk_id) (last_over_time(clustermgr_page_info[1d]))

  # The vote of all exporters: 0 overrules 1. A page that nobody votes on ends when an exporter finds its area healthy,
  # or when the cluster is removed or its exporter downgraded. Otherwise there is no sample, and the last one stands.
  - record: cluster_page:clustermgr_page:min
    expr: |
      min by (cluster, exported_cluster, page, subject, host, disk_id) (clustermgr_page) and cluster_page:clustermgr_page:seen
      or 0 * cluster_page:clustermgr_page:seen and on (cluster, exported_cluster, page) clustermgr_page{subject=""} == 0
      or 0 * cluster_page:clustermgr_page:seen and on (cluster, exported_cluster) (
        clustermgr_exporter_cluster_retired or clustermgr_exporter_cluster_unwatched_timestamp_seconds or last_over_time(clustermgr_cluster_info{simulated="true"}[15m]))
        unless on (cluster, exported_cluster) last_over_time(clustermgr_up[2m])
      or 0 * cluster_page:clustermgr_page:seen and on (cluster, exported_cluster) clustermgr_condition{condition="cluster_blind"} == 0
        unless on (cluster, exported_cluster) last_over_time(clustermgr_command_info[2m])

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
      runbook_url: &runbook '{{ or $externalLabels.docs_url (printf "clustermgr:url and on (job, instance) clustermgr_up{cluster=%q} or on () clustermgr:url or vector(0)" $labels.cluster | query | first | label "url") }}/runbooks.md?cluster={{ $labels.cluster | urlquery }}#clustermgr{{ or $labels.alertname $labels.condition | reReplaceAll "^Clustermgr|_" "" | toLower }}'
      dashboard_url: &dashboard '{{ with $externalLabels.grafana_url }}{{ . }}/d/clustermgr-cluster?var-cluster={{ $labels.cluster | urlquery }}{{ else }}{{ with printf "clustermgr:url and on (job, instance) clustermgr_up{cluster=%q}" $labels.cluster | query }}{{ . | first | label "url" }}/?cluster={{ $labels.cluster | urlquery }}{{ end }}{{ end }}'
      summary: &title '{{ $labels.cluster }}: {{ with printf "clustermgr_condition_info{cluster=%q,exported_cluster=%q,condition=%q,member=%q,peer=%q,host=%q,idc=%q,task=%q,disk_id=%q}" $labels.cluster $labels.exported_cluster $labels.condition $labels.member $labels.peer $labels.host $labels.idc $labels.task $labels.disk_id | query }}{{ with . | sortByLabel "text" | first }}{{ or .Labels.title .Labels.text }}{{ end }}{{ else }}{{ reReplaceAll "_" " " $labels.condition }}{{ end }}'
      description: &text '{{ $info := printf "clustermgr_condition_info{cluster=%q,exported_cluster=%q,condition=%q,member=%q,peer=%q,host=%q,idc=%q,task=%q,disk_id=%q}" $labels.cluster $labels.exported_cluster $labels.condition $labels.member $labels.peer $labels.host $labels.idc $labels.task $labels.disk_id }}{{ with query $info }}{{ . | sortByLabel "text" | first | label "text" }}{{ else }}{{ with printf "last_over_time(%s[5m]) and on (job, instance) clustermgr_condition{cluster=%q,exported_cluster=%q}" $info $labels.cluster $labels.exported_cluster | query }}Recovered. The alert resolves within minutes unless the fault returns.{{ else }}{{ with printf "last_over_time(%s[2m])" $info | query }}{{ . | sortByLabel "text" | first | label "text" }}{{ else }}No exporter can confirm this at the moment.{{ end }}{{ end }}{{ end }}'
      impact: &impact '{{ with printf "max(clustermgr_condition_impact{cluster=%q,exported_cluster=%q,condition=%q})" $labels.cluster $labels.exported_cluster $labels.condition | query }}{{ . | first | value }}{{ else }}0{{ end }}'

  # During recovery, followers may answer before the new leader: keep_firing_for keeps NoLeader from paging.
  - alert: ClustermgrQuorumLost
    expr: cluster:clustermgr_condition:best{condition="quorum_lost"} == 1
    for: 10s
    keep_firing_for: 30s
    labels: { severity: page }
    annotations: &condition
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: *title
      description: *text
      impact: *impact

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
      summary: &page_title '{{ $labels.cluster }}: {{ $info := printf "clustermgr_page_info{cluster=%q,exported_cluster=%q,page=%q,subject=%q}" $labels.cluster $labels.exported_cluster $labels.page $labels.subject }}{{ with printf "%s or on () last_over_time(%s[3m])" $info $info | query }}{{ . | sortByLabel "title" | first | label "title" }}{{ else }}{{ with printf "topk(1, clustermgr_incident{cluster=%q,exported_cluster=%q})" $labels.cluster $labels.exported_cluster | query }}{{ . | first | label "title" }}{{ else }}{{ or $labels.page "outage" }} {{ $labels.subject }}{{ end }}{{ end }}'
      description: &page_advice '{{ $info := printf "clustermgr_page_info{cluster=%q,exported_cluster=%q,page=%q,subject=%q}" $labels.cluster $labels.exported_cluster $labels.page $labels.subject }}{{ with printf "%s or on () last_over_time(%s[3m])" $info $info | query }}{{ with . | sortByLabel "title" | first }}{{ .Labels.title }}. {{ .Labels.advice }}{{ end }}{{ else }}No exporter describes this at the moment. The runbook says how to find the cause.{{ end }}'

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
      command: &volumes '{{ $call := printf "clustermgr_command_info{cluster=%q} or on () vector(0)" $labels.cluster | query | sortByLabel "program" | first }}{{ or (label "program" $call) "clustermgr-exporter" }} status {{ or (label "flags" $call) ($labels.cluster | reReplaceAll "''" "''\\''''" | reReplaceAll "(?s)^(.*[^\\w@%+=:,./-].*)$" "''$1''" | printf "--cluster=%s") }} --volumes'

  - alert: ClustermgrSchedulerLeaderDown
    expr: cluster:clustermgr_condition:best{condition="scheduler_leader_down"} == 1
    for: 2m
    keep_firing_for: 90s
    labels: { severity: page }
    annotations: *condition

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
      dashboard_url: &exporter_page '{{ with $externalLabels.grafana_url }}{{ . }}/d/clustermgr-exporter{{ else }}{{ with query "clustermgr:url == 1" }}{{ . | first | label "url" }}/{{ end }}{{ end }}'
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
