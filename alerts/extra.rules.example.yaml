# Optional rules for Prometheus. Copy the groups that you need into a rules file of your own.
groups:
  # A model for rules on the exporter's series. last_over_time keeps a failed scrape from resolving the alert.
  - name: my-clustermgr
    rules:
      - alert: MyClustermgrSlow
        expr: max by (cluster, member) (last_over_time(clustermgr_poll_duration_seconds{endpoint="stat"}[1m])) > 1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.member }} of {{ $labels.cluster }} takes {{ $value | humanizeDuration }} for /stat'

  # From CubeFS v3.4.0 to v3.5.3, writes to a disk whose metadata operations hang block without an error, and each holds
  # a goroutine. Scrape the targets of the exporter's /sd?role=blobnode. The rule needs at least four blobnodes. Raise
  # the 3 if some hosts have many more disks than others.
  - name: blobstore-blobnodes
    rules:
      - alert: BlobstoreRequestsPileUp
        expr: go_goroutines{role="blobnode"} > on (cluster) group_left () 3 * avg by (cluster) (go_goroutines{role="blobnode"})
        for: 10m
        labels: { severity: warning }

  - name: blobstore-dependencies
    rules:
      # From the leading scheduler's /metrics. Adapt the topics, but leave out blob_delete, whose messages wait for 72
      # hours by design. The failed repairs of a short outage can take hours: from a message's third retry on, the
      # scheduler sleeps four minutes before it, and later messages wait.
      - alert: BlobstoreRepairBacklog
        expr: sum by (cluster_id, topic) (max by (cluster_id, topic, partition) (kafka_topic_partition_consume_lag{topic=~"shard_repair.*"})) > 10000
        for: 30m
        labels: { severity: warning }
      # From node_exporter on the members' hosts. Adapt the mount point.
      - alert: BlobstoreMetadataDiskFull
        expr: node_filesystem_avail_bytes{mountpoint="/var/lib/clustermgr"} / node_filesystem_size_bytes < 0.1
        for: 10m
        labels: { severity: critical }
