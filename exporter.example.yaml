# Most sites need only these lines. "clustermgr-exporter init ADDRESS" writes them.
clusters:
- name: prod-z0    # the label cluster of every series and alert
  members: [http://10.0.0.1:9998, http://10.0.0.2:9998, http://10.0.0.3:9998]
  # Each access service, or a dns+ name for all: their counters show the errors of real clients. This only reads.
#  access: [http://10.4.0.1:9500, http://10.4.1.1:9500]

# Everything below is optional, and shows every other key.
#
#   clustermgr-exporter --config.file=exporter.yaml --config.check     validates the file
#   clustermgr-exporter --config.file=exporter.yaml                    runs the exporter
#
# Optional settings are commented out with a # in the first column; remove it to use the setting. Durations are whole
# numbers with units, such as 500ms, 5s or 1m30s, from 100ms to 1h (volume_scan_interval: 24h).
# The delays under rules.set may be longer.
# Relative paths are resolved from the directory of this file. An unknown key is an error. All errors are reported
# together, each with its line number.

  # In members, a DNS name expands to one member per address (dns+http://clustermgr.prod.svc:9998) or per SRV record
  # (dns+srv+http://_clustermgr._tcp.prod.svc), and is resolved again while the exporter runs.
  # For a sidecar, replace members with beside: http://127.0.0.1:9998. The sidecar discovers the other members,
  # unless you set discover_peers: false.
  # Additional labels for clustermgr_cluster_info and for the cluster's target in /sd.
#  labels:
#    region: eu
  # An HTTP proxy for requests to this cluster. Proxy environment variables are ignored.
#  proxy_url: http://proxy.example.com:3128
#  proxy_auth: { username: exporter, password_file: secrets/proxy }
  # Schedulers to poll for the progress of repairs, if the exporter cannot reach their registered addresses.
#  schedulers:
#  - http://scheduler-1.example.com:9800
  # The schedulers' secret, if they run with auth.enable_auth.
#  scheduler_auth: { secret_file: secrets/scheduler }
  # The canary writes a small blob through the access services and reads it back. This is the most reliable test that
  # clients can write and read.
#  canary:
#    access: [http://access.example.com:9500]    # the URLs that clients use, one per IDC
#    interval: 30s
#    size: 4KiB
#    auth: { secret_file: secrets/access }       # the canary also accepts tls and proxy_url
  # clustermgr's secret, if it runs with auth.enable_auth. Put the secret in a file (mode 0640, owned by the exporter's
  # group) or in an environment variable. A secret written directly in this file is rejected.
#  auth:
#    secret_file: secrets/clustermgr
  # The expected state of each background task, enabled or disabled. A task switch that differs raises an alert.
#  tasks:
#    disk_repair: enabled
#    balance: enabled
#    disk_drop: enabled
#    blob_delete: enabled
#    shard_repair: enabled
#    volume_inspect: enabled
#    data_inspect: enabled              # from v3.4.0
#    shard_disk_repair: enabled         # from v3.6.0 on
#    shard_node_blob_delete: enabled    # master only
#    shard_node_slice_repair: enabled   # master only

# A second cluster.
#- name: prod-z1
  # Members can have a name, which replaces host:port in the member label.
#  members:
#  - name: cm-1
#    url: https://clustermgr-1.z1.example.com:9998
#  - name: cm-2
#    url: https://clustermgr-2.z1.example.com:9998
#  - name: cm-3
#    url: https://clustermgr-3.z1.example.com:9998
#  auth:
#    secret_env: CLUSTERMGR_SECRET
  # TLS settings for https members behind a TLS-terminating proxy, as in Prometheus' tls_config. Default: the system's
  # trusted certificates.
#  tls:
#    ca_file: tls/ca.pem
#    cert_file: tls/client.pem
#    key_file: tls/client.key
#    server_name: clustermgr.example.com
#    insecure_skip_verify: false

# How often /stat of every member is polled. Default: 5s.
#poll_interval: 5s

# Timeout of one request, including connection, headers and body. Keep it below poll_interval, or polls of an
# unresponsive member are skipped. A leader may take 10 s to respond after an election; do not raise the timeout for
# that, since the delay should be reported. Default: 3s.
#timeout: 3s

# How often the task switches are read from one member. Each switch costs one raft quorum read. In a healthy
# cluster, the switches of enabled tasks are read only every five minutes. Default: 30s.
#task_interval: 30s

# How often disks in an abnormal state are listed. Default: 60s.
#disk_interval: 1m

# How often the registered services are compared with the live services. Default: 60s.
#service_interval: 1m

# How often one of the cluster's registered schedulers is polled for the progress of disk repairs and drops.
# clustermgr's token is never sent to a scheduler. 0 disables these polls. Default: 30s.
#scheduler_interval: 30s

# Minimum interval between probes of a healthy blobnode. The total rate is limited to about 20 probes per second. 0
# disables all probes, including those of proxies and schedulers. Default: 10s.
#probe_interval: 10s

# Minimum interval between reads of a blobnode's /metrics, which reveal hung, slow and corrupt disks. 0 disables these
# reads. Default: 30s.
#disk_health_interval: 30s

# How often all volumes are listed, to find how many units each can still lose: 1m to 24h, or 0 for never. Alerts do not
# need the scan. It uses at most 2% of one member's time. Default: 0.
#volume_scan_interval: 0

# Number of consecutive failed polls after which a member's series are removed from /metrics: 1 to 100. Default: 3.
#stale_after: 3

# Maximum size of a response body, in bytes, KiB or MiB, from 64KiB to 256MiB. Default: 8MiB.
#max_body_bytes: 8MiB

# DNS servers that resolve dns+http:// members. Default: the servers in /etc/resolv.conf.
#dns_servers:
#- 10.0.0.53:53

# Files with more clusters, each with a `clusters:` list as above. The file name may be a glob pattern. The exporter
# checks the files every ten seconds, so added, changed and removed files take effect without a reload.
#cluster_files:
#- clusters.d/*.yaml

# Clusters that were removed on purpose. No alert reports that these are no longer monitored.
#retired_clusters: [test-z0]

# Alerting without Prometheus: the exporter sends its alerts to Alertmanager.
#alerting:
#  # Every listed Alertmanager receives every alert.
#  alertmanagers:
#  - url: http://alertmanager-1:9093
#  - url: https://alertmanager-2:9093
#    basic_auth: { username: exporter, password_file: secrets/alertmanager }    # or authorization: { credentials_file: … }
#    http_headers: { X-Scope-OrgID: { values: [storage] } }                     # or files: […], which hold secrets
#    tls: { ca_file: tls/ca.pem }
#    proxy_url: http://proxy:3128
#    proxy_auth: { username: exporter, password_file: secrets/proxy }
#    timeout: 10s
#  # When to send alerts: always, or unscraped (only while /metrics has not been scraped for unscraped_after).
#  # Use unscraped only if the Prometheus that scrapes this exporter has its rules.
#  when: always
#  unscraped_after: 2m
#  # The external labels of your Prometheus, so that Alertmanager deduplicates the alerts of both senders. The
#  # Prometheus Operator adds the label "prometheus" with the value NAMESPACE/NAME.
#  external_labels: { datacenter: eu1, prometheus: monitoring/k8s }
#  # URL of a dead man's switch, which the exporter requests every minute.
#  heartbeat_url: https://deadmans.example.com/abc
#  heartbeat_proxy_url: http://proxy:3128
#  heartbeat_proxy_auth: { username: exporter, password_file: secrets/proxy }
#  # Same syntax as in Prometheus; copy the alert_relabel_configs of your Prometheus.
#  alert_relabel_configs: [{ regex: replica, action: labeldrop }]

# Changes to pages and tickets. "clustermgr-exporter rules --config.file=FILE" prints the rules for Prometheus.
#rules:
#  set: { MemberDown: { for: 15m } }
#  drop: [TaskSwitchOff]

# Your Prometheus rule file, if it has changes that the block rules cannot express. The status page and the alerts that
# the exporter sends then follow that file.
#rules_file: clustermgr.rules.yaml
# Values of the severity label that page the on-call engineer.
#page_severities: [page, critical]

# When a fault pages. docs/alerting.md lists the delays.
#paging:
#  delays: { no_quorum_margin: 10m }
#  hold_down: 1m
#  expired_percent: 10
#  failing_percent: 5

# Base URLs for the status page's links to each cluster's dashboard, series and alerts.
#links:
#  grafana: https://grafana.example.com
#  prometheus: https://prometheus.example.com
#  alertmanager: https://alertmanager.example.com
#  # The exporter that monitors these clusters. The status command queries it for pending and firing alerts.
#  exporter: https://exporter.example.com
