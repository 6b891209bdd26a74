# Alertmanager of compose.yaml: it groups alerts, but notifies nobody. Send severity="critical" to your pager.
route:
  receiver: nobody
  group_by: [alertname, cluster, ticket]
  group_wait: 10s
  group_interval: 90s
  repeat_interval: 4h

receivers:
  - name: nobody
