# README.md has the caveats. The directory examples has complete values files.

# No image is published: build one from the Dockerfile, and push it to your registry.
image:
  registry: ""
  repository: clustermgr-exporter
  tag: "" # default: the chart's appVersion
  digest: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

# The exporter's configuration file. Without clusters and cluster_files, the chart adds the three members of
# cubefs-helm in the namespace cubefs.
config: {}

# The name of a Secret. `config` refers to each of its keys as the file secrets/KEY.
existingSecret: ""

# The URL at which browsers reach the exporter. Default: the first host of the Ingress, else the pod's name.
externalUrl: ""

ingress:
  enabled: false
  className: ""
  hosts: []
  path: /
  tls: []
  labels: {}
  annotations: {}

# Pods per shard. Replicas poll the same clusters; shards divide the clusters among themselves.
replicas: 2
shards: 1

# A volume for each pod, which keeps the incident history and the alert state when the pod is replaced.
persistence:
  enabled: false
  storageClass: ""
  size: 1Gi

# Changes to the alert rules, named like the flags of `clustermgr-exporter rules`. They apply to the PrometheusRule and
# to the exporter, so that the status page shows the same alerts as Prometheus.
rules:
  watchdog: false # adds an alert that always fires, for a dead man's switch
  set: {} # for example { MemberDown: { for: 15m }, WritableSpaceRunway: { days: 60 } }
  drop: [] # for example [TaskSwitchOff]
  severity: {} # for example { page: p1, ticket: p3 }
  runbookUrl: ""
  dashboardUrl: ""
  alertLabels: {} # added to every alert

serviceMonitor:
  enabled: false
  labels: {}
  interval: 15s
  scrapeTimeout: 10s
  honorLabels: true # otherwise target labels displace the exporter's labels cluster, endpoint and service
  scheme: http
  tlsConfig: {}
  basicAuth: {}
  relabelings: []
  metricRelabelings: []

prometheusRule:
  enabled: false
  labels: {}

# An Alertmanager route for the alerts. Each receiver is written as in an AlertmanagerConfig, without its name:
# { webhookConfigs: […] }. pages and tickets are required. The receiver watchdog turns on rules.watchdog.
alertmanagerConfig:
  enabled: false
  labels: {}
  receivers:
    pages: {}
    tickets: {}
    watchdog: {}

# ConfigMaps for the dashboard sidecar of Grafana's chart.
dashboards:
  enabled: false
  namespace: "" # default: that of the release
  labels: { grafana_dashboard: "1" }
  annotations: {}

networkPolicy:
  enabled: false
  # Namespaces that may connect to the exporter, besides its own.
  ingressNamespaces: [monitoring]
  # TCP ports to which the exporter may connect. DNS is always allowed.
  egressPorts:
    - 9998 # clustermgr
    - 9800 # schedulers
    - 8899 # blobnodes, in CubeFS's stock configuration and in cubefs-helm
    - 8889 # blobnodes, in CubeFS's documentation
    - 9600 # proxies
    - 9500 # access services
    - 9093 # Alertmanager
    - 9090 # Prometheus, for the command doctor
  extraIngress: []
  extraEgress: []

podDisruptionBudget:
  enabled: true
  maxUnavailable: 1

service:
  type: ClusterIP
  port: 19998
  labels: {}
  annotations: {}

serviceAccount:
  create: true
  name: ""
  annotations: {}

resources:
  requests: { cpu: 50m, memory: 64Mi }
  limits: { memory: 512Mi }

# These two satisfy the Pod Security Standard `restricted`.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 1654
  runAsGroup: 1654
  fsGroup: 1654
  seccompProfile: { type: RuntimeDefault }
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }

# The chart adds the path and port of httpGet to each probe.
startupProbe: { periodSeconds: 2, failureThreshold: 60 }
readinessProbe: { periodSeconds: 10 }
livenessProbe: { periodSeconds: 20, timeoutSeconds: 5 }

nameOverride: ""
fullnameOverride: ""
namespaceOverride: ""
commonLabels: {}
podLabels: {}
podAnnotations: {}
extraArgs: []
extraEnv: []
extraVolumes: []
extraVolumeMounts: []
extraManifests: []
nodeSelector: {}
tolerations: []
affinity: {}
topologySpreadConstraints: [] # default: the replicas of a shard prefer different nodes
priorityClassName: ""
dnsConfig: {}
