# A Prometheus that scrapes clustermgr-exporter, evaluates its rules and sends the alerts. Complete: it runs unchanged
# with clustermgr.rules.yaml in the same directory. To change severities or thresholds, replace that file:
#
#   clustermgr-exporter rules --config.file=exporter.yaml --severity=page=critical --output=clustermgr.rules.yaml
#   promtool check config prometheus.example.yaml
#   prometheus --config.file=prometheus.example.yaml --rules.alert.for-grace-period=1m
#
# Without that flag a restart of Prometheus resolves alerts that still hold: see docs/alerting.md.
# Prometheus 2.42 or later: the rules use keep_firing_for.

global:
  # The exporter polls its members every 5 s, and scrapes are cheap: a short interval costs little. Use up to 15 s; 30 s
  # still works: the rules look back a minute, and a minute must contain more than one scrape.
  scrape_interval: 10s
  scrape_timeout: 8s

  # Each step between a fault and a page waits for the next evaluation, and a `for: 45s` is rounded up to a multiple of it.
  # The default of 1m would double the time to a page.
  evaluation_interval: 10s

  # Links in alerts lead to a scraped exporter, which serves the runbooks and a page for each cluster. These labels
  # lead them elsewhere. They are dropped before an alert is sent: see below.
  # external_labels:
  #   docs_url: https://docs.example.com/clustermgr-exporter
  #   grafana_url: https://grafana.example.com

rule_files:
  - clustermgr.rules.yaml

alerting:
  alert_relabel_configs:
    # Both are only used by the annotations. As labels they would only lengthen every notification.
    - action: labeldrop
      regex: docs_url|grafana_url
    # `clustermgr-exporter rehearse` serves a simulated incident under a name with the word rehearsal. Its alerts take
    # the route of real ones, to test it, in separate groups: see alertmanager.example.yaml.
    - action: replace
      source_labels: [cluster]
      regex: '(.*[^a-zA-Z0-9])?rehearsal([^a-zA-Z0-9].*)?'
      target_label: rehearsal
      replacement: 'true'
    # Severities can be changed here, without changing the rules; see docs/alerting.md.
    # - source_labels: [alertname]
    #   regex: ClustermgrDiskBroken
    #   target_label: severity
    #   replacement: ticket
  alertmanagers:
    - static_configs:
        - targets: ['127.0.0.1:9093']

# If samples are written to another storage, drop the two labels there as well:
# remote_write:
#   - url: https://metrics.example.com/api/v1/write
#     write_relabel_configs:
#       - { action: labeldrop, regex: docs_url|grafana_url }

scrape_configs:
  # Central: one exporter watches all clusters. Two of them may watch the same clusters: list both.
  - job_name: clustermgr
    # The exporter sets `cluster` itself. A target label of that name, as service discovery often adds, would rename it
    # to exported_cluster, and the alerts would name the wrong cluster.
    honor_labels: true
    # Protects Prometheus if something else answers instead of the exporter: far above the size of a thousand clusters
    # (about 300 series and 30 kB each; no label of ours has more than 1,024 bytes). Above the limit the scrape fails, and
    # ClustermgrExporterAbsent fires.
    sample_limit: 500000
    label_value_length_limit: 1024
    body_size_limit: 64MB
    static_configs:
      - targets: ['127.0.0.1:19998']

  # Sidecar: one exporter on the host of each member, started with --clustermgr.url=http://127.0.0.1:9998 and the same
  # --clustermgr.cluster on all members of a cluster: without it every cluster is called clustermgr, and the members of
  # two clusters would count as one cluster.
  # - job_name: clustermgr-sidecar
  #   honor_labels: true
  #   static_configs:
  #     - targets: ['10.0.0.1:19998', '10.0.0.2:19998', '10.0.0.3:19998']

  # CubeFS's own metrics, from the processes that the exporter has found. The targets have the labels cluster, role, idc
  # and rack. A process that is down stays listed. Where CubeFS has a label of the same name, its own becomes exported_NAME.
  # - job_name: blobstore
  #   scrape_interval: 1m
  #   http_sd_configs:
  #     - url: http://127.0.0.1:19998/sd?role=clustermgr
  #     - url: http://127.0.0.1:19998/sd?role=blobnode
  #     - url: http://127.0.0.1:19998/sd?role=proxy
  #     - url: http://127.0.0.1:19998/sd?role=scheduler

  # The metrics of Prometheus and Alertmanager themselves, for diagnosis if a page did not arrive.
  - job_name: prometheus
    static_configs:
      - targets: ['127.0.0.1:9090']

  - job_name: alertmanager
    static_configs:
      - targets: ['127.0.0.1:9093']
