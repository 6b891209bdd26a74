# For the Prometheus operator. Its labels must match serviceMonitorSelector of your Prometheus; charts often ask for release: NAME.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: clustermgr-exporter
  labels: { app.kubernetes.io/name: clustermgr-exporter }
spec:
  selector:
    matchLabels: { app.kubernetes.io/name: clustermgr-exporter }
  endpoints:
    - port: http
      # The rules need an interval of 60 s at most; 15 s is recommended.
      interval: 15s
      scrapeTimeout: 10s
      # Without honorLabels, target labels displace the exporter's labels cluster, endpoint and service.
      honorLabels: true
