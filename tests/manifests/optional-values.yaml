# Sets the values that no example of the chart sets, so that every branch of the templates is rendered.
image: { tag: test, digest: "sha256:0000000000000000000000000000000000000000000000000000000000000000" }
imagePullSecrets: [{ name: registry }]
fullnameOverride: a-name-that-is-far-too-long-for-a-statefulset-with-the-suffix-of-a-shard
shards: 2
config: { max_body_bytes: 16MiB, stale_after: 5 }
persistence: { enabled: true, storageClass: fast }
serviceMonitor:
  enabled: true
  labels: { release: other }
  scheme: https
  tlsConfig: { serverName: exporter }
  basicAuth: { username: { name: login, key: user }, password: { name: login, key: password } }
  relabelings: [{ action: labeldrop, regex: pod }]
  metricRelabelings: [{ action: drop, sourceLabels: [__name__], regex: dotnet_.+ }]
prometheusRule: { enabled: true, labels: { release: other } }
alertmanagerConfig:
  enabled: true
  labels: { release: other }
  receivers:
    pages:
      slackConfigs: [{ apiURL: { name: slack, key: url }, title: '{{ template "clustermgr.title" . }}' }]
    tickets:
      emailConfigs: [{ to: storage@example.com }]
dashboards: { enabled: true, annotations: { grafana_folder: Storage } }
networkPolicy:
  enabled: true
  extraIngress: [{ from: [{ ipBlock: { cidr: 10.0.0.0/8 } }] }]
  extraEgress: [{ ports: [{ port: 443 }] }]
podDisruptionBudget: { maxUnavailable: 50% }
service: { type: NodePort, port: 80, labels: { team: storage }, annotations: { team: storage } }
serviceAccount: { name: exporter, annotations: { team: storage } }
livenessProbe: { httpGet: { scheme: HTTPS } }
podLabels: { team: storage }
podAnnotations: { team: storage }
extraArgs: [--log.format=json]
extraEnv: [{ name: TZ, value: UTC }]
extraVolumes: [{ name: scratch, emptyDir: {} }]
extraVolumeMounts: [{ name: scratch, mountPath: /tmp }]
nodeSelector: { kubernetes.io/os: linux }
tolerations: [{ operator: Exists }]
affinity:
  podAntiAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { team: storage } } }
topologySpreadConstraints:
  - { maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { team: storage } } }
priorityClassName: system-cluster-critical
dnsConfig: { searches: [cubefs.svc.cluster.local] }
