## The annotation texts and records that the tickets and the classic pages use.
## Prometheus rejects the key "anchors", so the generated file defines each anchor where it is first used.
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
- &page_title '{{ $labels.cluster }}: {{ $info := printf "clustermgr_page_info{cluster=%q,exported_cluster=%q,page=%q,subject=%q}" $labels.cluster $labels.exported_cluster $labels.page $labels.subject }}{{ with printf "%s or on () last_over_time(%s[3m])" $info $info | query }}{{ . | sortByLabel "title" | first | label "title" }}{{ else }}{{ with printf "topk(1, clustermgr_incident{cluster=%q,exported_cluster=%q})" $labels.cluster $labels.exported_cluster | query }}{{ . | first | label "title" }}{{ else }}{{ or $labels.page "outage" }} {{ $labels.subject }}{{ end }}{{ end }}'
- &page_advice '{{ $info := printf "clustermgr_page_info{cluster=%q,exported_cluster=%q,page=%q,subject=%q}" $labels.cluster $labels.exported_cluster $labels.page $labels.subject }}{{ with printf "%s or on () last_over_time(%s[3m])" $info $info | query }}{{ with . | sortByLabel "title" | first }}{{ .Labels.title }}. {{ .Labels.advice }}{{ end }}{{ else }}No exporter describes this at the moment. The runbook says how to find the cause.{{ end }}'
- &volumes '{{ $call := printf "clustermgr_command_info{cluster=%q} or on () vector(0)" $labels.cluster | query | sortByLabel "program" | first }}{{ or (label "program" $call) "clustermgr-exporter" }} status {{ or (label "flags" $call) ($labels.cluster | reReplaceAll "''" "''\\''''" | reReplaceAll "(?s)^(.*[^\\w@%+=:,./-].*)$" "''$1''" | printf "--cluster=%s") }} --volumes'
- &exporter_page '{{ with $externalLabels.grafana_url }}{{ . }}/d/clustermgr-exporter{{ else }}{{ with query "clustermgr:url == 1" }}{{ . | first | label "url" }}/{{ end }}{{ end }}'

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

