# A cluster with authentication, a persistent history, a NetworkPolicy, and rules adapted to the site.
#   kubectl get namespace monitoring || kubectl create namespace monitoring
#   kubectl create secret generic clustermgr-secrets -n monitoring --from-file=clustermgr=FILE_WITH_THE_SECRET
image: { repository: registry.example.com/clustermgr-exporter }
config:
  clusters:
    - name: prod-z0
      members: [http://10.0.0.1:9998, http://10.0.0.2:9998, http://10.0.0.3:9998]
      auth: { secret_file: secrets/clustermgr }
existingSecret: clustermgr-secrets
ingress:
  enabled: true
  hosts: [monitoring.example.com]
  path: /clustermgr/
  tls: [{ secretName: monitoring-tls, hosts: [monitoring.example.com] }]
persistence: { enabled: true }
networkPolicy: { enabled: true, ingressNamespaces: [monitoring, ingress-nginx] }
commonLabels: { release: kube-prometheus-stack }
serviceMonitor: { enabled: true }
prometheusRule: { enabled: true }
dashboards: { enabled: true }
rules:
  watchdog: true
  dashboardUrl: https://grafana.example.com
  alertLabels: { team: storage }
