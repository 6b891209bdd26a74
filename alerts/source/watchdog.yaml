  - alert: ClustermgrWatchdog
    expr: vector(1)
    labels: { severity: none, cluster: all clusters }
    annotations:
      runbook_url: '{{ or $externalLabels.docs_url (query "clustermgr:url or vector(0)" | first | label "url") }}/runbooks.md#clustermgrwatchdog'
      dashboard_url: *exporter_page
      summary: 'the alerting pipeline is working'
      description: 'Always firing. If it stops arriving, Prometheus, Alertmanager or the network is down.'
