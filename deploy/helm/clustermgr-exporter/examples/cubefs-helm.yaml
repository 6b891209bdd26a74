image: { repository: registry.example.com/clustermgr-exporter }
config:
  clusters:
    - name: cubefs
      members: [http://clustermgr-0.clustermgr-service.cubefs.svc:9998, http://clustermgr-1.clustermgr-service.cubefs.svc:9998,
        http://clustermgr-2.clustermgr-service.cubefs.svc:9998]
commonLabels: { release: kube-prometheus-stack } # the name of your kube-prometheus-stack release
serviceMonitor: { enabled: true }
prometheusRule: { enabled: true }
dashboards: { enabled: true }
