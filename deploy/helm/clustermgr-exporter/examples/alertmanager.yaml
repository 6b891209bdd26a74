# The rules, with a route and receivers. Use this file together with one that has your clusters.
# The receivers are webhooks whose URLs are in a Secret. Alertmanager rejects a URL that ends with a newline:
#   kubectl get namespace monitoring || kubectl create namespace monitoring
#   kubectl create secret generic clustermgr-receivers -n monitoring \
#     --from-file=pages=<(tr -d '\r\n' <pages) \
#     --from-file=tickets=<(tr -d '\r\n' <tickets) \
#     --from-file=watchdog=<(tr -d '\r\n' <watchdog)
serviceMonitor: { enabled: true }
prometheusRule: { enabled: true }
alertmanagerConfig:
  enabled: true
  receivers:
    pages:
      webhookConfigs: [{ urlSecret: { name: clustermgr-receivers, key: pages }, sendResolved: true }]
    tickets:
      webhookConfigs: [{ urlSecret: { name: clustermgr-receivers, key: tickets }, sendResolved: true }]
    watchdog: # optional: a dead man's switch, for which the chart adds an alert that always fires
      webhookConfigs: [{ urlSecret: { name: clustermgr-receivers, key: watchdog }, sendResolved: false }]
