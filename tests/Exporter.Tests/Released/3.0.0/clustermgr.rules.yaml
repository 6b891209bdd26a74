# The alert rules for CubeFS blobstore clustermgr, for Prometheus 2.42 or later, and vmalert.
# See docs/alerting.md.
#
# The exporter decides who is woken, and when: change delays under `paging` in its configuration. These rules only
# deliver that decision. Alertmanager must group them by alertname and cluster. Scrape every 10 to 60 s.
#
# Some rule engines overwrite the label cluster with an external label. So alerts repeat the name in cubefs_cluster, and
# recorded series have only that label. `rules --set` changes the numbers that are marked as thresholds.
groups:
# Each page is a vote of the exporters that were scraped in the last 70 s, in which 0 overrules 1. Samples can
# arrive late, so without such a vote an older one counts, unless the last votes of the past five minutes disagree.
# While nobody votes, the last recorded vote stands. The texts come from the exporter, or else are fixed.
#
# Review only the first alert. The others of this group are generated copies that differ in their name. TestPage is
# also held for less time, so that it ends if the exporter stops.
- name: clustermgr-pages
  interval: 15s
  rules:
  - alert: ClustermgrQuorumDown
    expr: |
      (
        min by (cluster, exported_cluster, page, subject, host, disk_id) (
          clustermgr_page{page="quorum_down"} and last_over_time(clustermgr_page{page="quorum_down"}[70s]))
        or min by (cluster, exported_cluster, page, subject, host, disk_id) (
          clustermgr_page{page="quorum_down"} or last_over_time(clustermgr_page{page="quorum_down"}[5m]) == 0) == 1
        or on (cluster, exported_cluster, page, subject, host, disk_id) label_replace(
          min by (cubefs_cluster, exported_cluster, page, subject, host, disk_id) (
            last_over_time(cubefs_cluster_page:clustermgr_page:min{page="quorum_down"}[15m])),
          "cluster", "$1", "cubefs_cluster", "(.+)")
      ) == 1
    labels: { severity: critical, cubefs_cluster: '{{ $labels.cluster }}' }
    annotations: &page
      runbook_url: &runbook '{{ or $externalLabels.docs_url
          (printf "(clustermgr_exporter_url_info or on (job, instance) clustermgr:url)
            and on (job, instance) clustermgr_up{cluster=%q,exported_cluster=%q}
            or on () clustermgr:url or on () vector(0)"
          $labels.cluster (or $labels.exported_cluster "") | query | first | label "url") }}/runbooks.md?cluster=
        {{- or $labels.exported_cluster $labels.cluster | urlquery }}#clustermgr{{
          or $labels.ticket $labels.alertname $labels.page | reReplaceAll "^Clustermgr|_" "" | toLower }}'
      dashboard_url: &dashboard '{{ with $externalLabels.grafana_url }}
        {{- . }}/d/clustermgr-cluster?var-cluster={{ $labels.cluster | urlquery }}{{ else }}
        {{- with printf "(clustermgr_exporter_url_info or on (job, instance) clustermgr:url)
          and on (job, instance) clustermgr_up{cluster=%q,exported_cluster=%q}"
          $labels.cluster (or $labels.exported_cluster "") | query }}
        {{- . | first | label "url" }}/?cluster={{ or $labels.exported_cluster $labels.cluster | urlquery }}
        {{- end }}{{ end }}'
      summary: '{{ or $labels.exported_cluster $labels.cluster }}:
        {{ $info := printf "clustermgr_page_info{cluster=%q,exported_cluster=%q,page=%q,subject=%q}"
          $labels.cluster (or $labels.exported_cluster "") $labels.page (or $labels.subject "") }}
        {{- with printf "%s or on () last_over_time(%s[3m])" $info $info | query }}
          {{- . | sortByLabel "title" | first | label "title" }}
        {{- else }}
          {{- if printf "absent(clustermgr_page{cluster=%q,exported_cluster=%q,page=%q,subject=%q})"
            $labels.cluster (or $labels.exported_cluster "") $labels.page (or $labels.subject "")
            | query }}Held: {{ end }}
          {{- if eq $labels.page "quorum_down" }}the quorum is lost, or there is no steady leader{{ end }}
          {{- if eq $labels.page "member_fault" }}a member is faulty: {{ or $labels.subject "" }}{{ end }}
          {{- if eq $labels.page "hosts_down" }}blobnodes are down: {{ or $labels.subject "" }}{{ end }}
          {{- if eq $labels.page "some_clients_fail" }}some clients fail: {{ or $labels.subject "" }}{{ end }}
          {{- if eq $labels.page "all_clients_fail" }}no client can write, or none can read{{ end }}
          {{- if eq $labels.page "disk_hung" }}a disk is hung: {{ or $labels.subject "" }}{{ end }}
          {{- if eq $labels.page "disk_broken" }}a disk has failed: {{ or $labels.subject "" }}{{ end }}
          {{- if eq $labels.page "data_at_risk" }}data is at risk: {{ or $labels.subject "" }}{{ end }}
          {{- if eq $labels.page "repair_blocked" }}disk repair is blocked: {{ or $labels.subject "" }}{{ end }}
          {{- if eq $labels.page "out_of_space" }}no space is left for writes{{ end }}
          {{- if eq $labels.page "monitoring_blind" }}the exporter cannot read the members{{ end }}
          {{- if eq $labels.page "test_page" }}test page {{ or $labels.subject "" }}, nothing is broken{{ end }}
        {{- end }}'
      description: '{{ $info := printf "clustermgr_page_info{cluster=%q,exported_cluster=%q,page=%q,subject=%q}"
          $labels.cluster (or $labels.exported_cluster "") $labels.page (or $labels.subject "") }}
        {{- with printf "%s or on () last_over_time(%s[3m])" $info $info | query }}
          {{- with . | sortByLabel "title" | first }}{{ label "title" . }}. {{ label "advice" . }}{{ end }}
        {{- else }}The status page and the runbook say what to do. While no exporter can confirm this page, it is held:
          see "The life of a page" in alerting.md.{{ end }}'
      impact: '{{ printf "max(last_over_time(
          clustermgr_page_impact{cluster=%q,exported_cluster=%q,page=%q,subject=%q}[1m])) or vector(2)"
          $labels.cluster (or $labels.exported_cluster "") $labels.page (or $labels.subject "") | query | first | value }}'
      command: '{{ $calls := printf "clustermgr_command_info{cluster=%q,exported_cluster=%q}"
          $labels.cluster (or $labels.exported_cluster "") | query | sortByLabel "program" }}
        {{- with $calls }}{{ . | first | label "program" }}{{ else }}clustermgr-exporter{{ end }}
        {{ $info := printf "clustermgr_page_info{cluster=%q,exported_cluster=%q,page=%q,subject=%q}"
          $labels.cluster (or $labels.exported_cluster "") $labels.page (or $labels.subject "") }}
        {{- with printf "%s or on () last_over_time(%s[3m])" $info $info | query }}
          {{- . | sortByLabel "title" | first | label "command" }}{{ else }}status{{ end }}
        {{ with $calls }}{{ . | first | label "flags" }}{{ else }}--cluster=
        {{- or $labels.exported_cluster $labels.cluster | reReplaceAll "''" "''\\''''"
          | reReplaceAll "(?s)^(.*[^\\w@%+=:,./-].*)$" "''$1''" }}{{ end }}'

  - alert: ClustermgrDataAtRisk
    expr: |
      (
        min by (cluster, exported_cluster, page, subject, host, disk_id) (
          clustermgr_page{page="data_at_risk"} and last_over_time(clustermgr_page{page="data_at_risk"}[70s]))
        or min by (cluster, exported_cluster, page, subject, host, disk_id) (
          clustermgr_page{page="data_at_risk"} or last_over_time(clustermgr_page{page="data_at_risk"}[5m]) == 0) == 1
        or on (cluster, exported_cluster, page, subject, host, disk_id) label_replace(
          min by (cubefs_cluster, exported_cluster, page, subject, host, disk_id) (
            last_over_time(cubefs_cluster_page:clustermgr_page:min{page="data_at_risk"}[15m])),
          "cluster", "$1", "cubefs_cluster", "(.+)")
      ) == 1
    labels: { severity: critical, cubefs_cluster: '{{ $labels.cluster }}' }
    annotations: *page

  - alert: ClustermgrAllClientsFail
    expr: |
      (
        min by (cluster, exported_cluster, page, subject, host, disk_id) (
          clustermgr_page{page="all_clients_fail"} and last_over_time(clustermgr_page{page="all_clients_fail"}[70s]))
        or min by (cluster, exported_cluster, page, subject, host, disk_id) (
          clustermgr_page{page="all_clients_fail"} or last_over_time(clustermgr_page{page="all_clients_fail"}[5m]) == 0) == 1
        or on (cluster, exported_cluster, page, subject, host, disk_id) label_replace(
          min by (cubefs_cluster, exported_cluster, page, subject, host, disk_id) (
            last_over_time(cubefs_cluster_page:clustermgr_page:min{page="all_clients_fail"}[15m])),
          "cluster", "$1", "cubefs_cluster", "(.+)")
      ) == 1
    labels: { severity: critical, cubefs_cluster: '{{ $labels.cluster }}' }
    annotations: *page

  - alert: ClustermgrSomeClientsFail
    expr: |
      (
        min by (cluster, exported_cluster, page, subject, host, disk_id) (
          clustermgr_page{page="some_clients_fail"} and last_over_time(clustermgr_page{page="some_clients_fail"}[70s]))
        or min by (cluster, exported_cluster, page, subject, host, disk_id) (
          clustermgr_page{page="some_clients_fail"} or last_over_time(clustermgr_page{page="some_clients_fail"}[5m]) == 0) == 1
        or on (cluster, exported_cluster, page, subject, host, disk_id) label_replace(
          min by (cubefs_cluster, exported_cluster, page, subject, host, disk_id) (
            last_over_time(cubefs_cluster_page:clustermgr_page:min{page="some_clients_fail"}[15m])),
          "cluster", "$1", "cubefs_cluster", "(.+)")
      ) == 1
    labels: { severity: critical, cubefs_cluster: '{{ $labels.cluster }}' }
    annotations: *page

  - alert: ClustermgrMemberFault
    expr: |
      (
        min by (cluster, exported_cluster, page, subject, host, disk_id) (
          clustermgr_page{page="member_fault"} and last_over_time(clustermgr_page{page="member_fault"}[70s]))
        or min by (cluster, exported_cluster, page, subject, host, disk_id) (
          clustermgr_page{page="member_fault"} or last_over_time(clustermgr_page{page="member_fault"}[5m]) == 0) == 1
        or on (cluster, exported_cluster, page, subject, host, disk_id) label_replace(
          min by (cubefs_cluster, exported_cluster, page, subject, host, disk_id) (
            last_over_time(cubefs_cluster_page:clustermgr_page:min{page="member_fault"}[15m])),
          "cluster", "$1", "cubefs_cluster", "(.+)")
      ) == 1
    labels: { severity: critical, cubefs_cluster: '{{ $labels.cluster }}' }
    annotations: *page

  - alert: ClustermgrHostsDown
    expr: |
      (
        min by (cluster, exported_cluster, page, subject, host, disk_id) (
          clustermgr_page{page="hosts_down"} and last_over_time(clustermgr_page{page="hosts_down"}[70s]))
        or min by (cluster, exported_cluster, page, subject, host, disk_id) (
          clustermgr_page{page="hosts_down"} or last_over_time(clustermgr_page{page="hosts_down"}[5m]) == 0) == 1
        or on (cluster, exported_cluster, page, subject, host, disk_id) label_replace(
          min by (cubefs_cluster, exported_cluster, page, subject, host, disk_id) (
            last_over_time(cubefs_cluster_page:clustermgr_page:min{page="hosts_down"}[15m])),
          "cluster", "$1", "cubefs_cluster", "(.+)")
      ) == 1
    labels: { severity: critical, cubefs_cluster: '{{ $labels.cluster }}' }
    annotations: *page

  - alert: ClustermgrOutOfSpace
    expr: |
      (
        min by (cluster, exported_cluster, page, subject, host, disk_id) (
          clustermgr_page{page="out_of_space"} and last_over_time(clustermgr_page{page="out_of_space"}[70s]))
        or min by (cluster, exported_cluster, page, subject, host, disk_id) (
          clustermgr_page{page="out_of_space"} or last_over_time(clustermgr_page{page="out_of_space"}[5m]) == 0) == 1
        or on (cluster, exported_cluster, page, subject, host, disk_id) label_replace(
          min by (cubefs_cluster, exported_cluster, page, subject, host, disk_id) (
            last_over_time(cubefs_cluster_page:clustermgr_page:min{page="out_of_space"}[15m])),
          "cluster", "$1", "cubefs_cluster", "(.+)")
      ) == 1
    labels: { severity: critical, cubefs_cluster: '{{ $labels.cluster }}' }
    annotations: *page

  - alert: ClustermgrDiskHung
    expr: |
      (
        min by (cluster, exported_cluster, page, subject, host, disk_id) (
          clustermgr_page{page="disk_hung"} and last_over_time(clustermgr_page{page="disk_hung"}[70s]))
        or min by (cluster, exported_cluster, page, subject, host, disk_id) (
          clustermgr_page{page="disk_hung"} or last_over_time(clustermgr_page{page="disk_hung"}[5m]) == 0) == 1
        or on (cluster, exported_cluster, page, subject, host, disk_id) label_replace(
          min by (cubefs_cluster, exported_cluster, page, subject, host, disk_id) (
            last_over_time(cubefs_cluster_page:clustermgr_page:min{page="disk_hung"}[15m])),
          "cluster", "$1", "cubefs_cluster", "(.+)")
      ) == 1
    labels: { severity: critical, cubefs_cluster: '{{ $labels.cluster }}' }
    annotations: *page

  - alert: ClustermgrDiskBroken
    expr: |
      (
        min by (cluster, exported_cluster, page, subject, host, disk_id) (
          clustermgr_page{page="disk_broken"} and last_over_time(clustermgr_page{page="disk_broken"}[70s]))
        or min by (cluster, exported_cluster, page, subject, host, disk_id) (
          clustermgr_page{page="disk_broken"} or last_over_time(clustermgr_page{page="disk_broken"}[5m]) == 0) == 1
        or on (cluster, exported_cluster, page, subject, host, disk_id) label_replace(
          min by (cubefs_cluster, exported_cluster, page, subject, host, disk_id) (
            last_over_time(cubefs_cluster_page:clustermgr_page:min{page="disk_broken"}[15m])),
          "cluster", "$1", "cubefs_cluster", "(.+)")
      ) == 1
    labels: { severity: critical, cubefs_cluster: '{{ $labels.cluster }}' }
    annotations: *page

  - alert: ClustermgrRepairBlocked
    expr: |
      (
        min by (cluster, exported_cluster, page, subject, host, disk_id) (
          clustermgr_page{page="repair_blocked"} and last_over_time(clustermgr_page{page="repair_blocked"}[70s]))
        or min by (cluster, exported_cluster, page, subject, host, disk_id) (
          clustermgr_page{page="repair_blocked"} or last_over_time(clustermgr_page{page="repair_blocked"}[5m]) == 0) == 1
        or on (cluster, exported_cluster, page, subject, host, disk_id) label_replace(
          min by (cubefs_cluster, exported_cluster, page, subject, host, disk_id) (
            last_over_time(cubefs_cluster_page:clustermgr_page:min{page="repair_blocked"}[15m])),
          "cluster", "$1", "cubefs_cluster", "(.+)")
      ) == 1
    labels: { severity: critical, cubefs_cluster: '{{ $labels.cluster }}' }
    annotations: *page

  - alert: ClustermgrMonitoringBlind
    expr: |
      (
        min by (cluster, exported_cluster, page, subject, host, disk_id) (
          clustermgr_page{page="monitoring_blind"} and last_over_time(clustermgr_page{page="monitoring_blind"}[70s]))
        or min by (cluster, exported_cluster, page, subject, host, disk_id) (
          clustermgr_page{page="monitoring_blind"} or last_over_time(clustermgr_page{page="monitoring_blind"}[5m]) == 0) == 1
        or on (cluster, exported_cluster, page, subject, host, disk_id) label_replace(
          min by (cubefs_cluster, exported_cluster, page, subject, host, disk_id) (
            last_over_time(cubefs_cluster_page:clustermgr_page:min{page="monitoring_blind"}[15m])),
          "cluster", "$1", "cubefs_cluster", "(.+)")
      ) == 1
    labels: { severity: critical, cubefs_cluster: '{{ $labels.cluster }}' }
    annotations: *page

  - alert: ClustermgrTestPage
    expr: |
      (
        min by (cluster, exported_cluster, page, subject, host, disk_id) (
          clustermgr_page{page="test_page"} and last_over_time(clustermgr_page{page="test_page"}[70s]))
        or min by (cluster, exported_cluster, page, subject, host, disk_id) (
          clustermgr_page{page="test_page"} or last_over_time(clustermgr_page{page="test_page"}[5m]) == 0) == 1
        or on (cluster, exported_cluster, page, subject, host, disk_id) label_replace(
          min by (cubefs_cluster, exported_cluster, page, subject, host, disk_id) (
            last_over_time(cubefs_cluster_page:clustermgr_page:min{page="test_page"}[2m])),
          "cluster", "$1", "cubefs_cluster", "(.+)")
      ) == 1
    labels: { severity: critical, cubefs_cluster: '{{ $labels.cluster }}' }
    annotations: *page

  # The vote on pages that are open. The first clause that has a result counts. This rule runs right after the alerts,
  # so that a page is recorded before its first vote can vanish. It forgets a page if it has not run for an hour.
  - record: cubefs_cluster_page:clustermgr_page:min
    expr: |
      min by (cubefs_cluster, exported_cluster, page, subject, host, disk_id) (label_replace(
        # Exporters vote on a page that is firing, or was recorded as open.
        (last_over_time(clustermgr_page[70s])
          or clustermgr_page unless on (cluster, exported_cluster, page, subject) (last_over_time(clustermgr_page[5m]) == 0
            and on (cluster, exported_cluster, page, subject) last_over_time(clustermgr_page[5m]) == 1))
        and on (cluster, page, subject) label_replace(
          max by (cubefs_cluster, page, subject) (
            last_over_time(ALERTS{page!=""}[2m]) or last_over_time(cubefs_cluster_page:clustermgr_page:min[1h]) == 1),
          "cluster", "$1", "cubefs_cluster", "(.+)"),
        "cubefs_cluster", "$1", "cluster", "(.+)"))
      # Nobody votes on its subject, and an exporter rules out all pages of its kind: it ends.
      or 0 * min by (cubefs_cluster, exported_cluster, page, subject, host, disk_id) (
        label_replace(min by (cubefs_cluster, exported_cluster, page, subject, host, disk_id) (
          last_over_time(cubefs_cluster_page:clustermgr_page:min[1h])) == 1, "cluster", "$1", "cubefs_cluster", "(.+)")
        and on (cluster, exported_cluster, page) (last_over_time(clustermgr_page{subject=""}[70s])
          or clustermgr_page{subject=""} unless on (cluster, exported_cluster, page)
            last_over_time(clustermgr_page[5m]) == 1) == 0)
      # Its cluster was retired, removed or simulated, and is no longer scraped: it ends.
      or 0 * (min by (cubefs_cluster, exported_cluster, page, subject, host, disk_id) (
        last_over_time(cubefs_cluster_page:clustermgr_page:min[1h])) == 1)
        and on (cubefs_cluster, exported_cluster) label_replace(
          max by (cluster, exported_cluster) (
            clustermgr_exporter_cluster_retired or clustermgr_exporter_cluster_unwatched_timestamp_seconds
            or last_over_time(clustermgr_cluster_info{simulated="true"}[15m]))
          unless on (cluster, exported_cluster) last_over_time(clustermgr_up[2m]),
          "cubefs_cluster", "$1", "cluster", "(.+)")
      # Otherwise it is held, for a day after an exporter last had it open.
      or min by (cubefs_cluster, exported_cluster, page, subject, host, disk_id) (
        last_over_time(cubefs_cluster_page:clustermgr_page:min{page!="test_page"}[1h])) == 1
        and on (cubefs_cluster, exported_cluster, page, subject)
          label_replace(last_over_time(clustermgr_page_info[1d]), "cubefs_cluster", "$1", "cluster", "(.+)")

- name: clustermgr-records
  interval: 30s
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

# What needs hours of samples, or an observer outside the exporter.
- name: clustermgr-trends
  interval: 1m
  rules:
  - record: cubefs_cluster_node_type:clustermgr_space_writable:ratio
    expr: |
      max by (cubefs_cluster, exported_cluster, node_type) (label_replace(clustermgr_space_writable_bytes
        / (clustermgr_space_capacity_bytes > 0 or clustermgr_space_total_bytes > 0),
        "cubefs_cluster", "$1", "cluster", "(.+)"))

  # The share of all space that was filled in the last hour.
  - record: cubefs_cluster_node_type:clustermgr_space_filled:ratio1h
    expr: |
      max by (cubefs_cluster, exported_cluster, node_type) (label_replace(
        (max by (cluster, exported_cluster, node_type) (clustermgr_space_used_bytes)
          - max by (cluster, exported_cluster, node_type) (clustermgr_space_used_bytes offset 1h))
          / max by (cluster, exported_cluster, node_type) (clustermgr_space_total_bytes > 0),
        "cubefs_cluster", "$1", "cluster", "(.+)"))

  # One sample at the start of each hour, so that days of them are cheap to keep and to read.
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

  # While the page fires, the space is divided by 1.2, so that it resolves only clearly above its thresholds.
  - record: cubefs_cluster_node_type:clustermgr_space_judged:ratio
    expr: |
      last_over_time(cubefs_cluster_node_type:clustermgr_space_writable:ratio[1h]) / 1.2
        and on (cubefs_cluster, exported_cluster, node_type)
          ALERTS{alertname="ClustermgrWritableSpaceCritical",alertstate="firing"}
      or last_over_time(cubefs_cluster_node_type:clustermgr_space_writable:ratio[1h])

  # The alerts below look back, and must not fire for a cluster that was retired meanwhile.
  - record: cluster:clustermgr_retired:bool
    expr: |
      max by (cluster, exported_cluster) (last_over_time(clustermgr_exporter_cluster_retired[1h]))
        unless on (cluster, exported_cluster) last_over_time(clustermgr_up[2m])

  # Dead hosts and faulty members make clustermgr report no space, and have their own pages. A cluster that
  # is read-only on all members needs no space.
  # A single large import looks like a day's growth, so above 30% only growth that has lasted two days counts, and
  # at most 15% a day.
  # The last forecast is for a runaway client: even the slowest of the last three hours fills the space in thirteen.
  - alert: ClustermgrWritableSpaceCritical
    expr: |
      label_replace(label_replace(max by (cubefs_cluster, exported_cluster, node_type) (
        last_over_time(cubefs_cluster_node_type:clustermgr_space_writable:ratio[1h]) and (
        cubefs_cluster_node_type:clustermgr_space_judged:ratio < 0.05 # threshold: share
        or cubefs_cluster_node_type:clustermgr_space_judged:ratio < 2 # threshold: days
          * (last_over_time(cubefs_cluster_node_type:clustermgr_space_filled:ratio1d[1d])
              and cubefs_cluster_node_type:clustermgr_space_judged:ratio < 0.3
            or (min_over_time(cubefs_cluster_node_type:clustermgr_space_filled:ratio1d[2d]) < 0.15
                or min_over_time(cubefs_cluster_node_type:clustermgr_space_filled:ratio1d[2d]) * 0 + 0.15)
              and last_over_time(cubefs_cluster_node_type:clustermgr_space_filled:ratio1d[1d] offset 47h))
        or cubefs_cluster_node_type:clustermgr_space_judged:ratio
          < 13 * min_over_time(cubefs_cluster_node_type:clustermgr_space_filled:ratio1h[150m])
          and last_over_time(cubefs_cluster_node_type:clustermgr_space_filled:ratio1h[1h] offset 150m))
      unless (last_over_time(cubefs_cluster_node_type:clustermgr_space_writable:ratio[1h]) == 0
        and on (cubefs_cluster, exported_cluster) (
        label_replace(last_over_time(clustermgr_client_write_obstacle_info{kind="hosts"}[3m]),
          "cubefs_cluster", "$1", "cluster", "(.+)")
        or last_over_time(cubefs_cluster_page:clustermgr_page:min{
          page=~"quorum_down|member_fault|hosts_down|out_of_space"}[15m]) == 1))),
        "cluster", "$1", "cubefs_cluster", "(.+)")
      unless on (cluster, exported_cluster) (cluster:clustermgr_retired:bool
        or min by (cluster, exported_cluster) (last_over_time(clustermgr_read_only[1h])) == 1),
        "alertname", "WritableSpaceCritical", "", "")
    for: 15m
    labels: { severity: critical, cubefs_cluster: '{{ $labels.cluster }}' }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      impact: '3'
      summary: '{{ or $labels.exported_cluster $labels.cluster }} is running out of space:
        {{ $value | humanizePercentage }} writable'
      description: 'Little {{ $labels.node_type }} space is left, or it soon runs out at the recent rate.
        Throttle the writing clients, and add disks. Deleted data keeps its space for days.'

  - alert: ClustermgrCommitWentBack
    expr: |
      label_replace(max by (cluster, exported_cluster, member) (max_over_time(clustermgr_raft_commit_index[1h])
        - last_over_time(clustermgr_raft_commit_index[3m])) > 0, "alertname", "CommitWentBack", "", "")
    for: 1m
    labels: { severity: critical, cubefs_cluster: '{{ $labels.cluster }}' }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      impact: '6'
      summary: '{{ $labels.member }} of {{ or $labels.exported_cluster $labels.cluster }} has lost committed entries'
      description: 'Its commit index is lower than within the last hour: its log or its disk has lost data.
        It must not become leader.'

  # A lost blob is retried every 4 minutes at best. The error is transient while too many disks are unavailable.
  - alert: ClustermgrBlobsLost
    expr: |
      label_replace(max by (cluster, exported_cluster) (increase(clustermgr_lost_blob_errors_total[15m])) > 0
      unless on (cluster, exported_cluster) (clustermgr_condition{condition="volume_at_risk"} == 1
        or cluster:clustermgr_retired:bool), "alertname", "BlobsLost", "", "")
    for: 20m
    labels: { severity: critical, cubefs_cluster: '{{ $labels.cluster }}' }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      impact: '6'
      summary: 'blobs of {{ or $labels.exported_cluster $labels.cluster }} cannot be rebuilt'
      description: 'Shard repair keeps finding too few shards of a blob. Do not pull or wipe any disk.'

  # 1 for a real cluster that is scraped, 0 for a retired one. It has the cluster's own name, even without honor_labels.
  - record: cubefs_cluster:clustermgr_watched:bool
    expr: |
      max by (cubefs_cluster) (label_replace(label_replace(1 + 0 * clustermgr_up
        unless on (cluster, exported_cluster) clustermgr_cluster_info{simulated="true"}
        or 0 * clustermgr_exporter_cluster_retired, "cubefs_cluster", "$1", "cluster", "(.+)"),
          "cubefs_cluster", "$1", "exported_cluster", "(.+)"))

  - record: cubefs_cluster:clustermgr_unwatched:bool
    expr: last_over_time(cubefs_cluster:clustermgr_watched:bool[1d]) == 1 unless cubefs_cluster:clustermgr_watched:bool

  # A site may route by cluster, so only a large number of clusters is merged into one alert, as with a dead shard.
  - alert: ClustermgrExporterAbsent
    expr: |
      label_replace(label_replace(max by (cubefs_cluster) (
        (label_replace(count(cubefs_cluster:clustermgr_unwatched:bool)
            unless count(cubefs_cluster:clustermgr_watched:bool == 1), "cubefs_cluster", "all clusters", "", "")
          or on () label_replace(count(cubefs_cluster:clustermgr_unwatched:bool),
            "cubefs_cluster", "several clusters", "", "")) > 20 # threshold: clusters
      or on () cubefs_cluster:clustermgr_unwatched:bool
      or cubefs_cluster:clustermgr_unwatched:bool
        and on (cubefs_cluster) ALERTS{alertname="ClustermgrExporterAbsent",alertstate="firing"}
      or on () label_replace(absent(last_over_time(clustermgr_exporter_build_info[1d]) or clustermgr_up),
        "cubefs_cluster", "all clusters", "", "")),
      "cluster", "$1", "cubefs_cluster", "(.+)"), "alertname", "ExporterAbsent", "", "")
    for: 5m
    labels: { severity: critical, cubefs_cluster: '{{ $labels.cluster }}' }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: '{{ $labels.cluster }}: no exporter is watching'
      description: 'No other alert can fire: the exporter is down, not scraped, or configured without the cluster.
        Check that it runs, then that Prometheus reaches it.'

  - alert: ClustermgrExporterOutdated
    expr: |
      label_replace(max by (cluster, exported_cluster) (last_over_time(clustermgr_up[3m]))
        unless on (cluster, exported_cluster) last_over_time(clustermgr_command_info[3m]),
        "alertname", "ExporterOutdated", "", "")
    for: 5m
    labels: { severity: critical, cubefs_cluster: '{{ $labels.cluster }}' }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      summary: 'the exporter of {{ or $labels.exported_cluster $labels.cluster }} is older than these rules'
      description: 'No page can fire. Upgrade the exporter, or install the rules that it prints.'

  # The exporters of one cluster agree on its raft peers, and none reports a growing log that is shorter than another
  # one was minutes ago. A cluster without a leader reports neither, so the last clause keeps the alert firing.
  - alert: ClustermgrNameClash
    expr: |
      count by (cluster, exported_cluster) (count by (cluster, exported_cluster, peer, host) (
        last_over_time(clustermgr_raft_peer_match_index{exported_host="",exported_peer=""}[3m])))
        > max by (cluster, exported_cluster) (count without (peer, host) (
          last_over_time(clustermgr_raft_peer_match_index[3m])))
      or min by (cluster, exported_cluster) (max without (peer, host) (
        last_over_time(clustermgr_raft_peer_match_index{exported_host="",exported_peer=""}[3m]))
          > max without (peer, host) (min_over_time(clustermgr_raft_peer_match_index[3m])))
        < max by (cluster, exported_cluster) (clustermgr_raft_peer_match_index offset 4m)
      or max by (cluster, exported_cluster) (ALERTS{alertname="ClustermgrNameClash",alertstate="firing"})
        and on (cluster, exported_cluster) clustermgr_page_info{page=~"quorum_down|monitoring_blind"}
    for: 5m
    labels: { severity: critical, cubefs_cluster: '{{ $labels.cluster }}' }
    annotations:
      runbook_url: '{{ or $externalLabels.docs_url
        (query "clustermgr:url or on () vector(0)" | first | label "url") }}/runbooks.md#clustermgrnameclash'
      dashboard_url: *dashboard
      summary: 'two different clusters have the name {{ or $labels.exported_cluster $labels.cluster }}'
      description: 'Two clusters have the name {{ or $labels.exported_cluster $labels.cluster }}, so the healthy one
        hides the outages of the other. Give each cluster its own name in the configuration of its exporters.'

- name: clustermgr-tickets
  interval: 1m
  rules:
  # Every ticket about a cluster. A restarted exporter waits for the ticket's delay again, which must not resolve it.
  - alert: ClustermgrTicket
    expr: |
      max by (cluster, exported_cluster, ticket, subject, host, disk_id) (last_over_time(clustermgr_ticket[3m]))
      and on (cluster, exported_cluster, ticket, subject) (clustermgr_ticket == 1
        or ALERTS{alertname="ClustermgrTicket"})
    labels: { severity: warning, cubefs_cluster: '{{ $labels.cluster }}' }
    annotations:
      runbook_url: *runbook
      dashboard_url: *dashboard
      impact: '1'
      summary: '{{ $info := printf "clustermgr_ticket{cluster=%q,exported_cluster=%q,title!=\"\",ticket=%q,subject=%q}"
        $labels.cluster (or $labels.exported_cluster "") $labels.ticket (or $labels.subject "") }}
        {{- with printf "%s or on () last_over_time(%s[3m])" $info $info | query }}{{ . | first | label "title" }}
        {{- else }}{{ or $labels.exported_cluster $labels.cluster }}:
        {{ $labels.ticket }} {{ or $labels.subject "" }}{{ end }}'
      description: '{{ $info := printf
        "clustermgr_ticket{cluster=%q,exported_cluster=%q,title!=\"\",ticket=%q,subject=%q}"
        $labels.cluster (or $labels.exported_cluster "") $labels.ticket (or $labels.subject "") }}
        {{- with printf "%s or on () last_over_time(%s[3m])" $info $info | query }}{{ . | first | label "advice" }}
        {{- else }}The status page has the details, and the runbook says what to do.{{ end }}'

  - alert: ClustermgrConfigNotLoaded
    expr: min(last_over_time(clustermgr_exporter_config_last_reload_successful[3m])) == 0
    for: 5m
    labels: { severity: warning, cluster: all clusters }
    annotations:
      runbook_url: '{{ or $externalLabels.docs_url
        (query "clustermgr:url or on () vector(0)" | first | label "url") }}/runbooks.md#clustermgrconfignotloaded'
      dashboard_url: &exporter_page '{{ with $externalLabels.grafana_url }}{{ . }}/d/clustermgr-exporter{{ else }}{{
        with query "clustermgr:url == 1" }}{{ . | first | label "url" }}/{{ end }}{{ end }}'
      summary: 'an exporter refused its new configuration'
      description: 'An exporter refused its new configuration, so the previous one is still in effect.
        The log and --config.check show every error with its line.'

  - alert: ClustermgrExporterImpaired
    expr: max by (problem) (last_over_time(clustermgr_exporter_problem_info[3m]))
    for: 5m
    labels: { severity: warning, cluster: all clusters }
    annotations:
      runbook_url: '{{ or $externalLabels.docs_url
        (query "clustermgr:url or on () vector(0)" | first | label "url") }}/runbooks.md#clustermgrexporterimpaired'
      dashboard_url: *exporter_page
      summary: 'an exporter has a problem of its own: {{ $labels.problem }}'
      description: '{{ range printf "topk(3, last_over_time(clustermgr_exporter_problem_info{problem=%q}[3m]))"
        $labels.problem | query | sortByLabel "reason" }}{{ with .Labels.instance }}{{ . }}: {{ end }}
        {{- .Labels.reason }}. {{ end }}The clusters are not affected.'

  # A certificate with a reported lifetime under 70 days is due only in its last fifth, which is under 14 days.
  - alert: ClustermgrExporterCertificateExpires
    expr: |
      min by (instance, file) (last_over_time(clustermgr_exporter_client_certificate_expiry_timestamp_seconds[3m])
        or last_over_time(clustermgr_exporter_certificate_expiry_timestamp_seconds[3m]))
        - time() < 14 # threshold: days
      * 86400
      unless on (instance, file) min by (instance, file) (
        last_over_time(clustermgr_exporter_client_certificate_expiry_timestamp_seconds[3m])
          - (last_over_time(clustermgr_exporter_client_certificate_lifetime_seconds[3m]) < 70 * 86400) / 5
        or last_over_time(clustermgr_exporter_certificate_expiry_timestamp_seconds[3m])
          - (last_over_time(clustermgr_exporter_certificate_lifetime_seconds[3m]) < 70 * 86400) / 5) > time()
    for: 10m
    labels: { severity: warning, cluster: all clusters }
    annotations:
      runbook_url: '{{ or $externalLabels.docs_url
        (query "clustermgr:url or on () vector(0)" | first | label "url")
        }}/runbooks.md#clustermgrexportercertificateexpires'
      dashboard_url: *exporter_page
      summary: 'the certificate of the exporter {{ $labels.instance }} {{ if lt $value 0.0 }}has expired{{ else
        }}expires in {{ $value | humanizeDuration }}{{ end }}'
      description: '{{ with $labels.file }}Polls or alerts fail once this client certificate has expired. Renew {{ . }}{{
        else }}Prometheus cannot scrape an exporter whose certificate has expired.
        Renew the cert_file of its web configuration{{ end }}; no restart is needed.'

  # The 13 is the version of this file.
  - alert: ClustermgrRulesOutdated
    expr: max(last_over_time(clustermgr_exporter_rules_version[3m])) > 13
    for: 15m
    labels: { severity: warning, cluster: all clusters }
    annotations:
      runbook_url: '{{ or $externalLabels.docs_url
        (query "clustermgr:url or on () vector(0)" | first | label "url") }}/runbooks.md#clustermgrrulesoutdated'
      dashboard_url: *exporter_page
      summary: 'the alert rules are older than the exporter'
      description: 'The exporter ships version {{ $value }}, so alerts can be missing or false.
        Print them again with clustermgr-exporter rules --config.file=CONFIG, as the runbook shows.'

  - alert: ClustermgrShardMismatch
    expr: |
      max by (job) (last_over_time(clustermgr_exporter_clusters_configured[3m])) != sum by (job) (max by (job, shard) (
        max by (job, instance, shard) (last_over_time(clustermgr_exporter_shard_info[3m]))
        * on (job, instance) group_left () max by (job, instance) (last_over_time(clustermgr_exporter_clusters[3m]))))
    for: 10m
    labels: { severity: warning, cluster: all clusters }
    annotations:
      runbook_url: '{{ or $externalLabels.docs_url
        (query "clustermgr:url or on () vector(0)" | first | label "url") }}/runbooks.md#clustermgrshardmismatch'
      dashboard_url: *exporter_page
      summary: 'the shards of {{ $labels.job }} do not poll each cluster once'
      description: '{{ $value }} clusters are configured, and the shards poll another number.
        Either a shard is missing, and nobody watches its clusters, or the shards disagree on --total-shards.'

  - alert: ClustermgrLabelClash
    expr: |
      count by (cluster) (
        last_over_time(clustermgr_up{exported_cluster!=""}[3m])
        or last_over_time(clustermgr_poll_outcome{exported_endpoint!=""}[3m])
        or last_over_time(clustermgr_raft_peer_match_index{exported_host!=""}[3m])
        or last_over_time(clustermgr_raft_peer_match_index{exported_peer!=""}[3m])
      )
      or count by (cluster) (count by (cluster, page, subject, host, disk_id) (last_over_time(clustermgr_up[3m]))) > 1
    for: 5m
    labels: { severity: warning, cubefs_cluster: '{{ $labels.cluster }}' }
    annotations:
      runbook_url: '{{ or $externalLabels.docs_url
        (query "clustermgr:url or on () vector(0)" | first | label "url") }}/runbooks.md#clustermgrlabelclash'
      dashboard_url: *exporter_page
      summary: 'labels of the scrape configuration clash with those of {{ $labels.cluster }}'
      description: '{{ with printf "max by (page, subject, host, disk_id) (clustermgr_up{cluster=%q}
          unless clustermgr_up{page=\"\",subject=\"\",host=\"\",disk_id=\"\"}) unless on ()
          clustermgr_raft_peer_match_index{exported_host!=\"\"}" $labels.cluster | query }}Your scrapers add the label
        {{- with first . }}{{ range $name, $value := .Labels }} {{ $name }}{{ end }}{{ end }}, so exporters cannot
        overrule each other, and pages can be false. Give that label another name.
        {{- else }}Target labels replace those of the exporter, so routes and dashboards are wrong.
        Set honor_labels: true (honorLabels in a ServiceMonitor).{{ end }}'
