# The route of the AlertmanagerConfig, in Alertmanager's format. Each alert name of a cluster has its own group, so that a
# second cause opens its own incident instead of waiting for group_interval. Delays that it omits are those of the site.
matchers: ['alertname =~ "Clustermgr.+"']
receiver: clustermgr-tickets
group_by: [alertname, cluster, ticket]
routes:
  - matchers: ['alertname = "ClustermgrWatchdog"']
    receiver: clustermgr-watchdog
    group_interval: 30s
    repeat_interval: 50s
  - matchers: ['severity =~ "page|critical"']
    receiver: clustermgr-pages
    group_interval: 90s
