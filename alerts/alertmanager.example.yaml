# An Alertmanager for the classic rules, clustermgr.rules.yaml: pages at once, tickets in groups, one notification per
# cause. The compact rules need none of this.
# Complete: it runs unchanged, and posts to webhooks on this machine until you replace the receivers at the end.
#
#   amtool check-config alertmanager.example.yaml
#   amtool config routes test --config.file=alertmanager.example.yaml alertname=ClustermgrNoLeader severity=page cluster=prod-z0
#
# To an existing Alertmanager, add the route below `routes`, the inhibit_rules and the clustermgr receivers.

route:
  # Other alerts.
  receiver: others
  group_by: [alertname]
  routes:
    - matchers:
        - alertname =~ "Clustermgr.+"
      # Tickets, and alerts with an unknown severity, so that none is lost.
      receiver: clustermgr-tickets
      # An alert that `rehearse` sends has the label rehearsal="true". It takes the route of a real one, to test that
      # route, but in its own group. Alerts without the label are grouped by the other labels only.
      group_by: [cluster, exported_cluster, alertname, rehearsal]
      group_wait: 5m
      group_interval: 5m
      repeat_interval: 12h
      # Not on Saturdays and Sundays; time_intervals below sets the time zone. Alerts that still fire are sent on
      # Monday.
      # mute_time_intervals: [weekend]
      routes:
        # Always firing. The receiver is a dead man's switch, not a person: it raises the alarm when it no longer hears
        # this.
        - matchers:
            - alertname = "ClustermgrWatchdog"
          receiver: clustermgr-watchdog
          group_by: [alertname]
          group_wait: 0s
          # Sent about once a minute. repeat_interval must be shorter than two intervals, or every second one is
          # skipped.
          group_interval: 30s
          repeat_interval: 50s

        # A dead exporter of 500 clusters causes 500 alerts: one notification names all the clusters.
        - matchers:
            - alertname = "ClustermgrExporterAbsent"
            - severity =~ "page|critical"
          receiver: clustermgr-pages
          group_by: [alertname, rehearsal]
          group_wait: 10s
          group_interval: 90s
          repeat_interval: 1h

        # A group is one incident in PagerDuty or Opsgenie, and the label page gives each kind of cause its own. DiskHung
        # shares its group with an Outage that the disk causes within ten minutes.
        # If your rules have another severity for pages than page or critical, add it wherever this file has those.
        - matchers:
            - alertname =~ "Clustermgr(Outage|DiskHung|DiskBroken|VolumeAtRisk)"
            - severity =~ "page|critical"
          receiver: clustermgr-pages
          group_by: [cluster, exported_cluster, page, scope, rehearsal]
          group_wait: 3s
          group_interval: 90s
          repeat_interval: 1h

        # Outage pages for these at once, but does not inhibit them: a silenced Outage would, too. So a quorum that stays
        # lost pages a second time. If you drop Outage or make it a ticket, delete this route.
        - matchers:
            - alertname =~ "Clustermgr(ClusterBlind|QuorumLost|NoLeader)"
            - severity =~ "page|critical"
          receiver: clustermgr-pages
          group_wait: 4m
          group_interval: 4m
          repeat_interval: 1h

        - matchers:
            - severity =~ "page|critical"
          receiver: clustermgr-pages
          # Keeps each flush between two evaluations, which are 10 s apart. During one, a symptom can have arrived, and
          # the Outage that inhibits it not yet.
          group_wait: 15s
          # Prometheus repeats resolved alerts every 70 s, for 15 minutes. With a shorter interval, those of an earlier
          # incident would make each flush a new notification.
          group_interval: 90s
          repeat_interval: 1h

# Days and times are UTC, whatever the machine's time zone, unless a location is given. A location follows daylight
# saving time, and needs a time zone database on the machine. UTC needs neither.
time_intervals:
  - name: weekend
    time_intervals:
      - weekdays: [saturday, sunday]
        # location: Europe/Berlin
  # Example for hours outside office hours, also in UTC:
  # - name: out-of-office
  #   time_intervals:
  #     - times: [{ start_time: '00:00', end_time: '07:00' }, { start_time: '17:00', end_time: '24:00' }]

# An alert inhibits those that it explains, so that one cause is one notification, always within one cluster. A label that
# is missing on both sides counts as equal, so real alerts, which have no `rehearsal`, inhibit real ones, and a rehearsal
# never silences a real page. If a scrape lacks honor_labels, exported_cluster distinguishes the clusters.
# Nothing inhibits Outage, nor ClusterUnwatched, ExporterAbsent, StaleData and Watchdog, which report missing visibility.
inhibit_rules:
  # Each cause of these symptoms has its own Outage. Without one, the symptoms page.
  - source_matchers:
      - alertname = "ClustermgrOutage"
      - severity =~ "page|critical"
    target_matchers:
      - alertname =~ "Clustermgr(MemberHangs|ClientsCannotWrite|ClientsCannotRead|ProxiesDown|NoAllocatableVolumes)"
    equal: [cluster, exported_cluster, rehearsal]

  # The page is about these members already.
  - source_matchers:
      - alertname = "ClustermgrOutage"
      - severity =~ "page|critical"
      - page =~ "quorum_down|member_fault"
    target_matchers:
      - alertname =~ "Clustermgr(NoQuorumMargin|MemberStillDown|LeaderFlapping)"
    equal: [cluster, exported_cluster, rehearsal]

  # The page is about these hosts, or about what makes clustermgr report no space.
  - source_matchers:
      - alertname = "ClustermgrOutage"
      - severity =~ "page|critical"
      - page =~ "quorum_down|member_fault|hosts_down|out_of_space"
    target_matchers:
      - alertname =~ "Clustermgr(ExpiredSurge|WritableSpaceCritical)"
    equal: [cluster, exported_cluster, rehearsal]

  # Clients work again, and the member that has just paged as the cause of their outage is still down.
  - source_matchers:
      - alertname = "ClustermgrMemberStillDown"
    target_matchers:
      - alertname = "ClustermgrNoQuorumMargin"
    equal: [cluster, exported_cluster, rehearsal]

  # No member answers: everything else that still fires is outdated, including tickets.
  - source_matchers:
      - alertname = "ClustermgrClusterBlind"
    target_matchers:
      - alertname =~ "Clustermgr.+"
      - alertname !~ "Clustermgr(Outage|ClusterBlind|DiskHung|DiskBroken|ClusterUnwatched|ExporterAbsent|StaleData|Watchdog)"
    equal: [cluster, exported_cluster, rehearsal]

  # No quorum: there is no leader and no margin, peers do not answer, and eventually every disk in every IDC expires.
  # NoLeader gives way by itself, except at the moment when both start.
  - source_matchers:
      - alertname = "ClustermgrQuorumLost"
    target_matchers:
      - alertname =~ "Clustermgr(NoLeader|ClientsCannotWrite|LeaderFlapping|NoQuorumMargin|PeerLagging|PeerNotReplicating|PeerSnapshot|LearnerStuck|DisksSilent)"
    equal: [cluster, exported_cluster, rehearsal]

  # A member is hung, and blocks heartbeats, until no client can write.
  - source_matchers:
      - alertname = "ClustermgrMemberHangs"
    target_matchers:
      - alertname =~ "Clustermgr(ClientsCannotWrite|MemberDown|PeerNotReplicating|NoQuorumMargin|DisksSilent|NoAllocatableVolumes|NoSpareHost)"
    equal: [cluster, exported_cluster, rehearsal]

  # No leader: elections are expected, and lag is only known from the last leader.
  - source_matchers:
      - alertname = "ClustermgrNoLeader"
    target_matchers:
      - alertname =~ "Clustermgr(ClientsCannotWrite|LeaderFlapping|TermChurn|PeerLagging)"
    equal: [cluster, exported_cluster, rehearsal]

  # Clients cannot write, and the alert says why: hosts are down, disks are full, or a member is partitioned.
  - source_matchers:
      - alertname = "ClustermgrClientsCannotWrite"
    target_matchers:
      - alertname =~ "Clustermgr(DisksSilent|NoAllocatableVolumes|WritableSpaceRunway|MemberIsolated|NoSpareHost|ConnectionsBlocked)"
    equal: [cluster, exported_cluster, rehearsal]

  # The page names the same disks.
  - source_matchers:
      - alertname = "ClustermgrExpiredSurge"
    target_matchers:
      - alertname = "ClustermgrDisksSilent"
    equal: [cluster, exported_cluster, rehearsal]

  # The ticket about a host covers its disks, also while it is silenced for maintenance.
  - source_matchers:
      - alertname = "ClustermgrBlobnodeDown"
    target_matchers:
      - alertname = "ClustermgrDisksSilent"
    equal: [cluster, exported_cluster, rehearsal, idc]

  # A hung disk is a symptom only of the outage that it has just caused.
  - source_matchers:
      - alertname = "ClustermgrOutage"
      - severity =~ "page|critical"
    target_matchers:
      - alertname = "ClustermgrDiskHung"
    equal: [cluster, exported_cluster, rehearsal, scope, subject]

  # The reason of the stall is known.
  - source_matchers:
      - alertname =~ "Clustermgr(RepairOffWithBrokenDisks|RepairHasNoTarget)"
    target_matchers:
      - alertname = "ClustermgrRepairStalled"
    equal: [cluster, exported_cluster, rehearsal]

# Placeholders on this machine. receivers.example.yaml has Slack, PagerDuty, Opsgenie, e-mail, Telegram and WeChat.
# The annotations summary, description, runbook_url and dashboard_url are in every alert; command, the next step, in some.
receivers:
  - name: others
    webhook_configs:
      - url: http://127.0.0.1:5001/others

  - name: clustermgr-pages
    webhook_configs:
      - url: http://127.0.0.1:5001/pages
        send_resolved: true

  - name: clustermgr-tickets
    webhook_configs:
      - url: http://127.0.0.1:5001/tickets
        send_resolved: true

  # An external service that raises an alarm when it received no notification for, say, five minutes.
  - name: clustermgr-watchdog
    webhook_configs:
      - url: http://127.0.0.1:5001/watchdog
        send_resolved: false
