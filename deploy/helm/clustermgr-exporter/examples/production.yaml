# A cluster with authentication, a persistent history, a NetworkPolicy, and rules adapted to the site.
#   kubectl create secret generic clustermgr-secrets -n monitoring --from-file=clustermgr=FILE_WITH_THE_SECRET
image: { repository: registry.example.com/clustermgr-exporter }
config:
  clusters:
    - name: prod-z0
      members: [http://10.0.0.1:9998, http://10.0.0.2:9998, http://10.0.0.3:9998]
      auth: { secret_file: secrets/clustermgr }
existingSecret: clustermgr-secrets
externalUrl: https://monitoring.example.com/clustermgr/
persistence: { enabled: true }
networkPolicy: { enabled: true }
commonLabels: { release: kube-prometheus-stack }
serviceMonitor: { enabled: true }
prometheusRule: { enabled: true }
dashboards: { enabled: true }
rules:
  severity: { page: critical, ticket: warning }
  set:
    NoQuorumMargin: { for: 15m }
    WritableSpaceRunway: { days: 60 }
  drop: [TaskSwitchOff]
  dashboardUrl: https://grafana.example.com
  alertLabels: { team: storage }
