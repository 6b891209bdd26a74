# An Alertmanager for clustermgr.rules.yaml. It runs unchanged, and posts to webhooks on this machine until you replace
# the receivers. To an existing Alertmanager, add the route below `routes` and the three clustermgr receivers.
#
#   amtool config routes test --config.file=alertmanager.example.yaml alertname=ClustermgrQuorumDown severity=critical

route:
  receiver: others
  group_by: [alertname]
  routes:
    - matchers: ['alertname =~ "Clustermgr.+"']
      # Tickets, and alerts with an unknown severity, so that none is lost.
      receiver: clustermgr-tickets
      # A group is one incident in PagerDuty or Opsgenie, so a second cause opens its own. The alerts of `rehearse` have
      # the label rehearsal, and never join the group of a real page.
      group_by: [alertname, cluster, ticket, rehearsal]
      group_wait: 5m
      group_interval: 5m
      repeat_interval: 12h
      routes:
        # `rules --watchdog` adds this alert, which always fires. It is sent about once a minute: repeat_interval must
        # be shorter than two group intervals.
        - matchers: ['alertname = "ClustermgrWatchdog"']
          receiver: clustermgr-watchdog
          group_wait: 0s
          group_interval: 30s
          repeat_interval: 50s

        - matchers: ['severity =~ "page|critical"']
          receiver: clustermgr-pages
          group_wait: 15s
          # Prometheus repeats resolved alerts about once a minute. With a shorter interval, each repeat would notify
          # again while another alert of the group is firing.
          group_interval: 90s
          repeat_interval: 1h

# receivers.example.yaml has Slack, PagerDuty, Opsgenie, e-mail, Telegram and WeChat.
receivers:
  - name: others
    webhook_configs:
      - url: http://127.0.0.1:5001/others

  - name: clustermgr-pages
    webhook_configs:
      - url: http://127.0.0.1:5001/pages

  - name: clustermgr-tickets
    webhook_configs:
      - url: http://127.0.0.1:5001/tickets

  # A dead man's switch: an external service that raises an alarm after, say, five minutes without a notification.
  - name: clustermgr-watchdog
    webhook_configs:
      - url: http://127.0.0.1:5001/watchdog
        send_resolved: false
