## A page of the classic profile, and a ticket of the compact one. It continues the last group of shared.yaml.
  - alert: ClustermgrSchedulerLeaderDown
    expr: cluster:clustermgr_condition:best{condition="scheduler_leader_down"} == 1
    for: 2m
    keep_firing_for: 90s
    labels: { severity: page }
    annotations: *condition

