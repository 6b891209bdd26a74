route:
  receiver: others
  group_by: [alertname]
  routes:
    - matchers:
        - alertname =~ "Clustermgr.+"
      receiver: clustermgr-tickets
      group_by: [cluster, exported_cluster, alertname, rehearsal]
      group_wait: 5m
      group_interval: 5m
      repeat_interval: 12h
      routes:
        - matchers:
            - alertname = "ClustermgrWatchdog"
          receiver: clustermgr-watchdog
          group_by: [alertname]
          group_wait: 0s
          group_interval: 30s
          repeat_interval: 50s

        - matchers:
            - alertname = "ClustermgrExporterAbsent"
            - severity =~ "page|critical"
          receiver: clustermgr-pages
          group_by: [alertname, rehearsal]
          group_wait: 10s
          group_interval: 1m
          repeat_interval: 1h

        - matchers:
            - severity =~ "page|critical"
          receiver: clustermgr-pages
          group_by: [cluster, exported_cluster, rehearsal]
          group_wait: 10s
          group_interval: 70s
          repeat_interval: 1h

inhibit_rules:
  - source_matchers:
      - alertname = "ClustermgrClusterBlind"
    target_matchers:
      - alertname =~ "Clustermgr.+"
      - alertname !~ "Clustermgr(ClusterBlind|ClusterUnwatched|ExporterAbsent|StaleData|Watchdog)"
    equal: [cluster, exported_cluster, rehearsal]

  - source_matchers:
      - alertname = "ClustermgrQuorumLost"
    target_matchers:
      - alertname =~ "Clustermgr(NoLeader|ClientsCannotWrite|LeaderFlapping|NoQuorumMargin|PeerLagging|PeerNotReplicating|PeerSnapshot|LearnerStuck|ExpiredSurge|DisksSilent|BrokenInTwoIdcs)"
    equal: [cluster, exported_cluster, rehearsal]

  - source_matchers:
      - alertname = "ClustermgrMemberHangs"
    target_matchers:
      - alertname =~ "Clustermgr(ClientsCannotWrite|MemberDown|PeerNotReplicating|NoQuorumMargin|ExpiredSurge|DisksSilent|BrokenInTwoIdcs|NoAllocatableVolumes|NoSpareHost)"
    equal: [cluster, exported_cluster, rehearsal]

  - source_matchers:
      - alertname = "ClustermgrNoLeader"
    target_matchers:
      - alertname =~ "Clustermgr(ClientsCannotWrite|LeaderFlapping|TermChurn|PeerLagging)"
    equal: [cluster, exported_cluster, rehearsal]

  - source_matchers:
      - alertname = "ClustermgrClientsCannotWrite"
    target_matchers:
      - alertname =~ "Clustermgr(ExpiredSurge|DisksSilent|NoAllocatableVolumes|WritableSpaceCritical|WritableSpaceRunway|MemberIsolated|NoSpareHost|ConnectionsBlocked)"
    equal: [cluster, exported_cluster, rehearsal]

  - source_matchers:
      - alertname = "ClustermgrClientsCannotRead"
    target_matchers:
      - alertname = "ClustermgrProxiesDown"
    equal: [cluster, exported_cluster, rehearsal]

  - source_matchers:
      - alertname = "ClustermgrExpiredSurge"
    target_matchers:
      - alertname = "ClustermgrDisksSilent"
    equal: [cluster, exported_cluster, rehearsal]

  - source_matchers:
      - alertname = "ClustermgrBlobnodeDown"
    target_matchers:
      - alertname = "ClustermgrDisksSilent"
    equal: [cluster, exported_cluster, rehearsal, idc]

  - source_matchers:
      - alertname =~ "Clustermgr(RepairOffWithBrokenDisks|RepairHasNoTarget)"
    target_matchers:
      - alertname =~ "Clustermgr(DiskBroken|RepairStalled)"
    equal: [cluster, exported_cluster, rehearsal]
