# A Prometheus (2.42 or later) that scrapes clustermgr-exporter, evaluates its rules and sends the alerts. It runs
# unchanged with clustermgr.rules.yaml in the same directory. If your exporter's configuration changes the rules:
#
#   clustermgr-exporter rules --config.file=exporter.yaml --output=clustermgr.rules.yaml

global:
  # The rules work with 10 to 60 s. A page waits for the next scrape, and scrapes are cheap.
  scrape_interval: 10s
  scrape_timeout: 8s
  evaluation_interval: 10s

  # Links in alerts lead to the exporter, which serves the runbooks and a status page. These labels lead them elsewhere.
  # external_labels:
  #   docs_url: https://docs.example.com/clustermgr-exporter
  #   grafana_url: https://grafana.example.com

rule_files:
  - clustermgr.rules.yaml

alerting:
  alert_relabel_configs:
    # Only the annotations need these labels. With remote_write, drop them in write_relabel_configs too.
    - action: labeldrop
      regex: docs_url|grafana_url
    # `clustermgr-exporter rehearse` serves a simulated incident under a name with the word rehearsal. Its alerts take
    # the route of real ones, in separate groups: see alertmanager.example.yaml.
    - action: replace
      source_labels: [cluster]
      regex: '(.*[^a-zA-Z0-9])?rehearsal([^a-zA-Z0-9].*)?'
      target_label: rehearsal
      replacement: 'true'
  alertmanagers:
    - static_configs:
        - targets: ['127.0.0.1:9093']

scrape_configs:
  # List every exporter: the central one, its replicas, or the sidecars.
  - job_name: clustermgr
    # Otherwise a target label `cluster` displaces the exporter's, and alerts name the wrong cluster.
    honor_labels: true
    static_configs:
      - targets: ['127.0.0.1:19998']

  # CubeFS's own metrics, from the processes that the exporter has found, with the labels cluster, role, idc and rack.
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
