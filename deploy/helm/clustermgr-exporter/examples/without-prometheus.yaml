# The exporters send alerts to Alertmanager themselves. With the volumes, alerts keep firing when a pod is replaced.
image: { repository: registry.example.com/clustermgr-exporter }
config:
  clusters:
    - name: prod-z0
      members: [http://10.0.0.1:9998, http://10.0.0.2:9998, http://10.0.0.3:9998]
  alerting:
    alertmanagers: [{ url: http://alertmanager.monitoring.svc:9093 }]
persistence: { enabled: true }
