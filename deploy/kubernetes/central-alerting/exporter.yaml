# Your clusters and Alertmanagers; exporter.example.yaml has every key.
clusters:
  - name: prod-z0
    members: [dns+http://clustermgr.cubefs.svc:9998]
alerting:
  # Both exporters send the same alerts, and Alertmanager merges them into one notification.
  alertmanagers:
    - url: http://alertmanager-operated.monitoring.svc:9093
  when: unscraped
  # The Prometheus operator adds this label to all alerts: NAMESPACE/NAME of your Prometheus. The exporter's alerts need
  # the same label, or Alertmanager treats them as different alerts and notifies twice.
  external_labels: { prometheus: monitoring/k8s }
