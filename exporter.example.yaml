# Configuration of clustermgr-exporter, with every key.
#
#   clustermgr-exporter --config.file=exporter.yaml --config.check     says whether a file is valid
#   clustermgr-exporter --config.file=exporter.yaml                    runs with it
#
# A # in the first column before an indented key disables an optional setting: remove it to use the setting. Durations
# are whole numbers with units, 500ms, 5s or 1m30s, from 100ms to 1h. Relative file names start from the directory of this
# file. An unknown key is an error. All errors are shown at once, each with its line.

# How often /stat of every member is polled. Default: 5s.
poll_interval: 5s

# Deadline of one request: connect, headers and body together. Keep it under poll_interval, or a member that does not
# answer misses polls. A leader may take 10 s after an election: that is a finding, not a reason to wait. Default: 3s.
timeout: 3s

# How often the task switches are read, from one member: each key costs a round of the quorum. Default: 30s.
task_interval: 30s

# How often the disks that are not normal are listed. Default: 60s.
disk_interval: 1m

# How often registered services are compared with live ones. Default: 60s.
service_interval: 1m

# How often the cluster's scheduler is asked for the progress of repairs and drops: one of the registered schedulers,
# never with clustermgr's token. 0 disables it. Default: 30s.
scheduler_interval: 30s

# How often a healthy blobnode is probed at most; all together get about 20 probes a second. 0 turns off all probes, also
# of proxies and schedulers. Default: 10s.
probe_interval: 10s

# How often a blobnode's /metrics is read at most, to find hung, slow and corrupt disks. 0 turns that off. Default: 30s.
disk_health_interval: 30s

# How often all volumes are listed, to find how many units each can still lose: 0 for never, or 1m to 24h, such as 1h.
# Alerts do not need it. It takes at most 2 % of one member's time. Default: 0.
volume_scan_interval: 0

# Consecutive failed polls before a member's series are removed: unknown values are absent. 1 to 100. Default: 3.
stale_after: 3

# Size limit of an answer: bytes, KiB or MiB, from 64KiB to 256MiB. Default: 8MiB.
max_body_bytes: 8MiB

# DNS servers for the names of dns+http:// members, instead of those of /etc/resolv.conf.
#dns_servers:
#- 10.0.0.53:53

# More clusters, from files that each contain `clusters:` as below; the last part of a path may be a pattern. They are
# checked every ten seconds: a file that is added, changed or removed takes effect without a signal.
#cluster_files:
#- clusters.d/*.yaml

# Clusters that were taken out on purpose: no alert says that nobody watches them.
#retired_clusters: [test-z0]

# Alerts without Prometheus: those of alerts/clustermgr.rules.yaml, sent to Alertmanager by the exporter itself.
#alerting:
#  # Each receives every alert.
#  alertmanagers:
#  - url: http://alertmanager-1:9093
#  - url: https://alertmanager-2:9093
#    basic_auth: { username: exporter, password_file: secrets/alertmanager }    # or authorization: { credentials_file: … }
#    http_headers: { X-Scope-OrgID: { values: [storage] } }                     # or files: […], which hold secrets
#    tls: { ca_file: tls/ca.pem }
#    proxy_url: http://proxy:3128
#    proxy_auth: { username: exporter, password_file: secrets/proxy }
#    timeout: 10s
#  # unscraped: send only while there was no scrape for unscraped_after. Or always.
#  when: unscraped
#  unscraped_after: 2m
#  # The external labels of your Prometheus, so that Alertmanager sees one alert and not two. The Prometheus operator
#  # adds one: prometheus: NAMESPACE/NAME.
#  external_labels: { datacenter: eu1, prometheus: monitoring/k8s }
#  # Called every minute, for an external service that raises an alarm when the calls stop.
#  heartbeat_url: https://deadmans.example.com/abc
#  heartbeat_proxy_url: http://proxy:3128
#  heartbeat_proxy_auth: { username: exporter, password_file: secrets/proxy }
#  # As in Prometheus; copy yours.
#  alert_relabel_configs: [{ regex: replica, action: labeldrop }]

# The rules that your Prometheus has, if they are not those that this program prints with "rules". The status page and the
# alerts that the exporter sends follow them.
#rules_file: clustermgr.rules.yaml
# Values of the label severity that wake somebody.
#page_severities: [page, critical]

# The status page links to the cluster's dashboard, series and alerts there.
#links:
#  grafana: https://grafana.example.com
#  prometheus: https://prometheus.example.com
#  alertmanager: https://alertmanager.example.com
#  # The exporter that watches these clusters. The command status asks it for pending and firing alerts.
#  exporter: https://exporter.example.com

clusters:
  # The cluster label of every series. It must be unique.
- name: prod-z0
  # Every clustermgr of the cluster: scheme://host:port. The member label is host:port as written here. A DNS name
  # stands for a member at each of its addresses (dns+http://clustermgr.prod.svc:9998), or at each of its SRV records
  # (dns+srv+http://_clustermgr._tcp.prod.svc); it is resolved again while the program runs.
  # A sidecar needs no list: it has beside: http://127.0.0.1:9998 in place of members, and finds the others.
  # discover_peers: false keeps it from that.
  members:
  - http://10.0.0.1:9998
  - http://10.0.0.2:9998
  - http://10.0.0.3:9998
  # Additional labels of the cluster, on clustermgr_cluster_info and on its target in /sd.
  labels:
    region: eu
  # A proxy for requests to this cluster; proxies from the environment are not used.
#  proxy_url: http://proxy.example.com:3128
#  proxy_auth: { username: exporter, password_file: secrets/proxy }
  # Schedulers to ask for the progress of repairs, if the registered addresses cannot be reached from here.
#  schedulers:
#  - http://scheduler-1.example.com:9800
  # If the schedulers run with auth.enable_auth: their secret.
#  scheduler_auth: { secret_file: secrets/scheduler }
  # Writes a small blob every 30 s through the access services, and reads it back: the surest sign that clients can.
#  canary:
#    access: [http://access.example.com:9500]    # the name that clients use; one for each IDC
#    interval: 30s
#    size: 4KiB
#    auth: { secret_file: secrets/access }       # tls and proxy_url as below
  # If clustermgr runs with auth.enable_auth: its secret, in a file (mode 0640, of the exporter's group) or in an environment variable.
  # The secret itself is refused in this file.
#  auth:
#    secret_file: secrets/clustermgr
  # The expected state of the background tasks: enabled or disabled. A switch that differs is a finding.
  tasks:
    disk_repair: enabled
    balance: enabled
    disk_drop: enabled
    blob_delete: enabled
    shard_repair: enabled
    volume_inspect: enabled
#    data_inspect: enabled              # from v3.4.0
#    shard_disk_repair: enabled         # master only
#    shard_node_blob_delete: enabled    # master only

- name: prod-z1
  # Your own name for the member label, if addresses are not descriptive.
  members:
  - name: cm-1
    url: https://clustermgr-1.z1.example.com:9998
  - name: cm-2
    url: https://clustermgr-2.z1.example.com:9998
  - name: cm-3
    url: https://clustermgr-3.z1.example.com:9998
#  auth:
#    secret_env: CLUSTERMGR_SECRET
  # For https members behind a proxy that terminates TLS; as Prometheus' tls_config. Default: the system's trust.
#  tls:
#    ca_file: tls/ca.pem
#    cert_file: tls/client.pem
#    key_file: tls/client.key
#    server_name: clustermgr.example.com
#    insecure_skip_verify: false
