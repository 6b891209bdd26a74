# The compact alert rules for CubeFS blobstore clustermgr, for Prometheus 2.42 or later. See docs/alerting.md.
#
# The exporter decides who is woken, and when: change delays under `paging` in its configuration. These rules only deliver
# that decision. They work with any Alertmanager configuration, and with scrape intervals from 10 to 60 s.
groups:
- name: clustermgr-pages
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

  # The pages of the last day.
  - record: cluster_page:clustermgr_page:seen
    expr: max by (cluster, exported_cluster, page, subject, host, disk_id) (last_over_time(clustermgr_page_info[1d]))

  # The vote of all exporters: 0 overrules 1. A page that nobody votes on ends when an exporter finds its area healthy,
  # or when the cluster is removed. Otherwise there is no sample, and the last one stands.
  - record: cluster_page:clustermgr_page:min
    expr: |
      min by (cluster, exported_cluster, page, subject, host, disk_id) (clustermgr_page) and cluster_page:clustermgr_page:seen
      or 0 * cluster_page:clustermgr_page:seen and on (cluster, exported_cluster, page) clustermgr_page{subject=""} == 0
      or 0 * cluster_page:clustermgr_page:seen and on (cluster, exported_cluster) (
        clustermgr_exporter_cluster_retired or clustermgr_exporter_cluster_unwatched_timestamp_seconds or last_over_time(clustermgr_cluster_info{simulated="true"}[15m]))
        unless on (cluster, exported_cluster) last_over_time(clustermgr_up[2m])

  - alert: ClustermgrQuorumDown
    expr: last_over_time(cluster_page:clustermgr_page:min{page="quorum_down"}[1d]) == 1
    labels: { severity: critical }
    annotations: &page
      runbook_url: &runbook '{{ or $externalLabels.docs_url (printf "clustermgr:url and on (job, instance) clustermgr_up{cluster=%q} or on () clustermgr:url or vector(0)" $labels.cluster | query | first | label "url") }}/runbooks.md?cluster={{ $labels.cluster | urlquery }}#clustermgr{{ or $labels.ticket $labels.alertname $labels.page | reReplaceAll "^Clustermgr|_" "" | toLower }}'
      dashboard_url: &dashboard '{{ with $externalLabels.grafana_url }}{{ . }}/d/clustermgr-cluster?var-cluster={{ $labels.cluster | urlquery }}{{ else }}{{ with printf "clustermgr:url and on (job, instance) clustermgr_up{cluster=%q}" $labels.cluster | query }}{{ . | first | label "url" }}/?cluster={{ $labels.cluster | urlquery }}{{ end }}{{ end }}'
      summary: &title '{{ $labels.cluster }}: {{ $info := printf "clustermgr_page_info{cluster=%q,exported_cluster=%q,page=%q,subject=%q}" $labels.cluster $labels.exported_cluster $labels.page $labels.subject }}{{ with printf "%s or on () last_over_time(%s[3m])" $info $info | query }}{{ . | sortByLabel "title" | first | label "title" }}{{ else }}{{ $labels.page }} {{ $labels.subject }}{{ end }}'
      description: &advice '{{ $info := printf "clustermgr_page_info{cluster=%q,exported_cluster=%q,page=%q,subject=%q}" $labels.cluster $labels.exported_cluster $labels.page $labels.subject }}{{ with printf "%s or on () last_over_time(%s[3m])" $info $info | query }}{{ with . | sortByLabel "title" | first }}{{ .Labels.title }}. {{ .Labels.advice }}{{ end }}{{ else }}No exporter can confirm this at the moment, and none has seen it end.{{ end }}'
      command: &command '{{ $call := printf "clustermgr_command_info{cluster=%q} or on () vector(0)" $labels.cluster | query | sortByLabel "program" | first }}{{ or (label "program" $call) "clustermgr-exporter" }} {{ $info := printf "clustermgr_page_info{cluster=%q,exported_cluster=%q,page=%q,subject=%q}" $labels.cluster $labels.exported_cluster $labels.page $labels.subject }}{{ with printf "%s or on () last_over_time(%s[3m])" $info $info | query }}{{ . | sortByLabel "title" | first | label "command" }}{{ else }}status{{ end }} {{ or (label "flags" $call) (printf "--cluster=%s" $labels.cluster) }}'

  - alert: ClustermgrMemberFault
    expr: last_over_time(cluster_page:clustermgr_page:min{page="member_fault"}[1d]) == 1
    labels: { severity: critical }
    annotations: *page

  - alert: ClustermgrHostsDown
    expr: last_over_time(cluster_page:clustermgr_page:min{page="hosts_down"}[1d]) == 1
    labels: { severity: critical }
    annotations: *page

  - alert: ClustermgrSomeClientsFail
    expr: last_over_time(cluster_page:clustermgr_page:min{page="some_clients_fail"}[1d]) == 1
    labels: { severity: critical }
    annotations: *page

  - alert: ClustermgrAllClientsFail
    expr: last_over_time(cluster_page:clustermgr_page:min{page="all_clients_fail"}[1d]) == 1
    labels: { severity: critical }
    annotations: *page

  - alert: ClustermgrDiskHung
    expr: last_over_time(cluster_page:clustermgr_page:min{page="disk_hung"}[1d]) == 1
    labels: { severity: critical }
    annotations: *page

  - alert: ClustermgrDiskBroken
    expr: last_over_time(cluster_page:clustermgr_page:min{page="disk_broken"}[1d]) == 1
    labels: { severity: critical }
    annotations: *page

  - alert: ClustermgrDataAtRisk
    expr: last_over_time(cluster_page:clustermgr_page:min{page="data_at_risk"}[1d]) == 1
    labels: { severity: critical }
    annotations: *page

  - alert: ClustermgrRepairBlocked
    expr: last_over_time(cluster_page:clustermgr_page:min{page="repair_blocked"}[1d]) == 1
    labels: { severity: critical }
    annotations: *page

  - alert: ClustermgrOutOfSpace
    expr: last_over_time(cluster_page:clustermgr_page:min{page="out_of_space"}[1d]) == 1
    labels: { severity: critical }
    annotations: *page

  - alert: ClustermgrMonitoringBlind
    expr: last_over_time(cluster_page:clustermgr_page:min{page="monitoring_blind"}[1d]) == 1
    labels: { severity: critical }
    annotations: *page

# What needs hours of samples, or an observer outside the exporter.
- name: clustermgr-trends
  interval: 1m
  rules:
  - record: cluster_node_type:clustermgr_space_writable:ratio
    expr: max by (cluster, exported_cluster, node_type) (clustermgr_space_writable_bytes / (clustermgr_space_capacity_bytes > 0 or clustermgr_space_total_bytes > 0))

  # The share of all space that was filled in the last hour.
  - record: cluster_node_type:clustermgr_space_filled:ratio1h
    expr: (max by (cluster, exported_cluster, node_type) (clustermgr_space_used_bytes) - max by (cluster, exported_cluster, node_type) (clustermgr_space_used_bytes offset 1h)) / max by (cluster, exported_cluster, node_type) (clustermgr_space_total_bytes > 0)

  # Dead hosts and faulty members make clustermgr report no space, and have their own pages.
  - alert: ClustermgrWritableSpaceCritical
    expr: |
      label_replace((last_over_time(cluster_node_type:clustermgr_space_writable:ratio[1h]) < 0.05
        or last_over_time(cluster_node_type:clustermgr_space_writable:ratio[1h]) < 2 * 86400 / 3600 * min_over_time(cluster_node_type:clustermgr_space_filled:ratio1h[3h])
          and last_over_time(cluster_node_type:clustermgr_space_filled:ratio1h[1h] offset 3h))
      unless (last_over_time(cluster_node_type:clustermgr_space_writable:ratio[1h]) == 0 and on (cluster, exported_cluster) (
        last_over_time(clustermgr_client_write_obstacle_info{kind="hosts"}[3m]) or last_over_time(cluster_page:clustermgr_page:min{page=~"quorum_down|member_fault|hosts_down|out_of_space"}[1d]) == 1)), "alertname", "WritableSpaceCritical", "", "")
    for: 15m
    labels: { severity: critical }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: '{{ $labels.cluster }} is running out of space: {{ $value | humanizePercentage }} writable'
      description: 'Little {{ $labels.node_type }} space is left, or it lasts only days at the rate of the last hours. Add disks, or delete data.'

  - alert: ClustermgrCommitWentBack
    expr: |
      label_replace(max by (cluster, exported_cluster, member) (max_over_time(clustermgr_raft_commit_index[1h]) - last_over_time(clustermgr_raft_commit_index[3m])) > 0, "alertname", "CommitWentBack", "", "")
    for: 1m
    labels: { severity: critical }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: '{{ $labels.member }} of {{ $labels.cluster }} has lost committed entries'
      description: 'Its commit index is lower than within the last hour: its log or its disk has lost data. It must not become leader.'

  # The scheduler retries a lost blob every 4 minutes. The error is transient while too many disks are unavailable.
  - alert: ClustermgrBlobsLost
    expr: |
      label_replace(max by (cluster, exported_cluster) (increase(clustermgr_lost_blob_errors_total[15m])) > 0
      unless on (cluster, exported_cluster) clustermgr_condition{condition="volume_at_risk"} == 1, "alertname", "BlobsLost", "", "")
    for: 20m
    labels: { severity: critical }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: 'blobs of {{ $labels.cluster }} cannot be rebuilt'
      description: 'Shard repair keeps finding too few shards of a blob. Do not pull or wipe any disk.'

  # 1 for a real cluster that is scraped, 0 for a retired one. It has the cluster's own name, even without honor_labels.
  - record: cluster:clustermgr_watched:bool
    expr: |
      max by (cluster) (label_replace(1 + 0 * clustermgr_up unless on (cluster, exported_cluster) clustermgr_cluster_info{simulated="true"}
        or 0 * clustermgr_exporter_cluster_retired, "cluster", "$1", "exported_cluster", "(.+)"))

  - alert: ClustermgrExporterAbsent
    expr: |
      label_replace(last_over_time(cluster:clustermgr_watched:bool[1d]) == 1 unless cluster:clustermgr_watched:bool
      or on () label_replace(absent(last_over_time(clustermgr_exporter_build_info[1d]) or clustermgr_up), "cluster", "all clusters", "", ""), "alertname", "ExporterAbsent", "", "")
    for: 5m
    labels: { severity: critical }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: '{{ $labels.cluster }}: no exporter is watching'
      description: 'No other alert can fire: the exporter is down, not scraped, or configured without the cluster. Check that it runs, then that Prometheus reaches it.'

  - alert: ClustermgrExporterOutdated
    expr: |
      label_replace(max by (cluster, exported_cluster) (clustermgr_up) unless on (cluster, exported_cluster) clustermgr_command_info, "alertname", "ExporterOutdated", "", "")
    for: 5m
    labels: { severity: critical }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: 'the exporter of {{ $labels.cluster }} is older than these rules'
      description: 'No page can fire. Upgrade the exporter, or install the rules that it prints.'

- name: clustermgr-tickets
  interval: 1m
  rules:
  # Every ticket about a cluster. A restarted exporter waits for the ticket's delay again, which must not resolve it.
  - alert: ClustermgrTicket
    expr: |
      max by (cluster, exported_cluster, ticket, subject, host, disk_id) (last_over_time(clustermgr_ticket[3m]))
      and on (cluster, exported_cluster, ticket, subject) (clustermgr_ticket == 1 or ALERTS{alertname="ClustermgrTicket"})
    labels: { severity: warning }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: '{{ $info := printf "clustermgr_ticket{cluster=%q,exported_cluster=%q,title!=\"\",ticket=%q,subject=%q}" $labels.cluster $labels.exported_cluster $labels.ticket $labels.subject }}{{ with printf "%s or on () last_over_time(%s[3m])" $info $info | query }}{{ . | first | label "title" }}{{ else }}{{ $labels.cluster }}: {{ $labels.ticket }} {{ $labels.subject }}{{ end }}'
      description: '{{ $info := printf "clustermgr_ticket{cluster=%q,exported_cluster=%q,title!=\"\",ticket=%q,subject=%q}" $labels.cluster $labels.exported_cluster $labels.ticket $labels.subject }}{{ with printf "%s or on () last_over_time(%s[3m])" $info $info | query }}{{ . | first | label "advice" }}{{ else }}It has been open since before the exporter restarted. The runbook says what to do.{{ end }}'

  - alert: ClustermgrConfigNotLoaded
    expr: min(last_over_time(clustermgr_exporter_config_last_reload_successful[3m])) == 0
    for: 5m
    labels: { severity: warning, cluster: all clusters }
    annotations:
      runbook_url: '{{ or $externalLabels.docs_url (query "clustermgr:url" | first | label "url") }}/runbooks.md#clustermgrconfignotloaded'
      dashboard_url: &exporter_page '{{ with $externalLabels.grafana_url }}{{ . }}/d/clustermgr-exporter{{ else }}{{ with query "clustermgr:url == 1" }}{{ . | first | label "url" }}/{{ end }}{{ end }}'
      summary: 'an exporter refused its new configuration'
      description: 'The previous configuration is still in effect. The log and --config.check show every error with its line.'

  - alert: ClustermgrExporterImpaired
    expr: max by (problem) (last_over_time(clustermgr_exporter_problem_info[3m]))
    for: 5m
    labels: { severity: warning, cluster: all clusters }
    annotations:
      runbook_url: '{{ or $externalLabels.docs_url (query "clustermgr:url" | first | label "url") }}/runbooks.md#clustermgrexporterimpaired'
      dashboard_url: *exporter_page
      summary: 'an exporter has a problem of its own: {{ $labels.problem }}'
      description: '{{ range printf "topk(3, last_over_time(clustermgr_exporter_problem_info{problem=%q}[3m]))" $labels.problem | query | sortByLabel "reason" }}{{ with .Labels.instance }}{{ . }}: {{ end }}{{ .Labels.reason }}. {{ end }}The clusters are not affected.'

  - alert: ClustermgrExporterCertificateExpires
    expr: min by (instance) (last_over_time(clustermgr_exporter_certificate_expiry_timestamp_seconds[3m])) - time() < 14 * 86400
    for: 10m
    labels: { severity: warning, cluster: all clusters }
    annotations:
      runbook_url: '{{ or $externalLabels.docs_url (query "clustermgr:url" | first | label "url") }}/runbooks.md#clustermgrexportercertificateexpires'
      dashboard_url: *exporter_page
      summary: 'the certificate of the exporter {{ $labels.instance }} {{ if lt $value 0.0 }}has expired{{ else }}expires in {{ $value | humanizeDuration }}{{ end }}'
      description: 'Prometheus cannot scrape an exporter whose certificate has expired. Renew the cert_file of its web configuration; no restart is needed.'

  # The 9 is the version of this file.
  - alert: ClustermgrRulesOutdated
    expr: max(last_over_time(clustermgr_exporter_rules_version[3m])) > 9
    for: 15m
    labels: { severity: warning, cluster: all clusters }
    annotations:
      runbook_url: '{{ or $externalLabels.docs_url (query "clustermgr:url" | first | label "url") }}/runbooks.md#clustermgrrulesoutdated'
      dashboard_url: *exporter_page
      summary: 'the alert rules are older than the exporter'
      description: 'The exporter ships version {{ $value }}, so alerts can be missing or false. Install the output of clustermgr-exporter rules, with the same flags as before.'

  - alert: ClustermgrShardMismatch
    expr: |
      max by (job) (last_over_time(clustermgr_exporter_clusters_configured[3m])) != sum by (job) (max by (job, shard) (
        max by (job, instance, shard) (last_over_time(clustermgr_exporter_shard_info[3m]))
        * on (job, instance) group_left () max by (job, instance) (last_over_time(clustermgr_exporter_clusters[3m]))))
    for: 10m
    labels: { severity: warning, cluster: all clusters }
    annotations:
      runbook_url: '{{ or $externalLabels.docs_url (query "clustermgr:url" | first | label "url") }}/runbooks.md#clustermgrshardmismatch'
      dashboard_url: *exporter_page
      summary: 'the shards of {{ $labels.job }} do not poll each cluster once'
      description: '{{ $value }} clusters are configured, and the shards poll another number. Either a shard is missing, and nobody watches its clusters, or the shards disagree on --total-shards.'

  - alert: ClustermgrLabelClash
    expr: |
      count by (cluster) (
        last_over_time(clustermgr_up{exported_cluster!=""}[3m])
        or last_over_time(clustermgr_poll_outcome{exported_endpoint!=""}[3m])
      )
    for: 5m
    labels: { severity: warning }
    annotations:
      runbook_url: '{{ or $externalLabels.docs_url (query "clustermgr:url" | first | label "url") }}/runbooks.md#clustermgrlabelclash'
      dashboard_url: *exporter_page
      summary: 'the scrape configuration renames labels of {{ $labels.cluster }}'
      description: 'Target labels replace those of the exporter, so alert texts, routes and dashboards are wrong. Set honor_labels: true (honorLabels in a ServiceMonitor).'
