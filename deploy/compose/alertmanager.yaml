# Alertmanager of compose.yaml: it groups and inhibits alerts, but notifies nobody. alerts/alertmanager.example.yaml has
# the routes of pages and tickets, and alerts/receivers.example.yaml has receivers that use the template.
templates: [clustermgr.tmpl]

route:
  receiver: nobody
  group_by: [cluster]
  group_wait: 10s
  group_interval: 1m
  repeat_interval: 4h

inhibit_rules:
  - source_matchers: [alertname = ClustermgrQuorumLost]
    target_matchers: [alertname =~ "Clustermgr(NoLeader|MemberDown|MemberIsolated|StaleData)"]
    equal: [cluster]

receivers:
  - name: nobody
