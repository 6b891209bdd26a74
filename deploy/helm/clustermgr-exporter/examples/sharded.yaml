# Three shards with two pods each, for more than a thousand clusters. List all clusters: each shard polls its own part.
image: { repository: registry.example.com/clustermgr-exporter }
shards: 3
config:
  clusters:
    - { name: prod-z0, members: [dns+http://clustermgr.prod-z0.svc:9998] }
    - { name: prod-z1, members: [dns+http://clustermgr.prod-z1.svc:9998] }
    - { name: prod-z2, members: [dns+http://clustermgr.prod-z2.svc:9998] }
commonLabels: { release: kube-prometheus-stack }
serviceMonitor: { enabled: true }
prometheusRule: { enabled: true }
