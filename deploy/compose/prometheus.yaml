# Prometheus of compose.yaml. alerts/prometheus.example.yaml explains each setting.
global:
  scrape_interval: 10s
  scrape_timeout: 8s
  evaluation_interval: 10s
  external_labels:
    docs_url: http://127.0.0.1:19998
    grafana_url: http://127.0.0.1:3000

rule_files: [../../alerts/clustermgr.rules.yaml]

alerting:
  alert_relabel_configs:
    - { action: labeldrop, regex: docs_url|grafana_url }
  alertmanagers:
    - static_configs:
        - targets: ['alertmanager:9093']

scrape_configs:
  - job_name: clustermgr
    honor_labels: true
    static_configs:
      - targets: ['exporter:19998']
