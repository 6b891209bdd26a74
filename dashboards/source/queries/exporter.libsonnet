// The queries of the exporter's dashboard.
local common = import 'common.libsonnet';

// Other programs have series named process_ and dotnet_ too.
local ofExporters(query) = 'max by (instance) (\n%s\nand on (job, instance) clustermgr_exporter_build_info\n)' % query;

// A counter of failures appears with its first failure, which increase() misses. So a new counter counts whole, if its
// member was already polled at the start of the window.
local failures(labels, window) = |||
  sum by (%(labels)s) (
    max by (job, instance, cluster, member, endpoint, outcome) (
      (
        clustermgr_polls_total{cluster=~"$cluster",member=~"$member",outcome!="ok"}
        unless clustermgr_polls_total offset %(window)s
        and ignoring (endpoint, outcome) clustermgr_polls_total{endpoint="stat",outcome="ok"} offset %(window)s
      )
      or increase(clustermgr_polls_total{cluster=~"$cluster",member=~"$member",outcome!="ok"}[%(window)s])
    )
  ) > 0
||| % { labels: labels, window: window };

common {
  local q = self,

  ownAlertMatchers:
    local tickets = 'ExporterAbsent|StaleData|SchemaDrift|ConfigNotLoaded|ExporterImpaired|ExporterCertificateExpires';
    'alertname=~"Clustermgr(%s|MonitoringBlind|NameClash|Ticket)",ticket=~"|%s"' % [tickets, tickets],

  // The alert rules record this series.
  rulesLoaded: 'count(max(clustermgr:url)) or vector(0)',
  membersDown: |||
    count(max by (cluster, member) (clustermgr_up{cluster=~"$cluster",member=~"$member"}) == 0)
    or 0 * count(clustermgr_up{cluster=~"$cluster",member=~"$member"})
  |||,
  oldestAnswer: |||
    max(
      time() - max by (cluster, member) (%s)
      and on (cluster, member) max by (cluster, member) (clustermgr_up{cluster=~"$cluster",member=~"$member"}) == 1
    )
  ||| % q.lastAnswerAt,
  schemaFindings: |||
    max by (cluster, member, endpoint, kind) (clustermgr_schema_findings{cluster=~"$cluster",member=~"$member"})
  |||,
  invalidConfigurations: |||
    count(min by (job, instance) (clustermgr_exporter_config_last_reload_successful) == 0)
    or 0 * count(clustermgr_exporter_config_last_reload_successful)
  |||,
  truncatedDiskLists: |||
    count(max by (cluster) (clustermgr_disk_info_truncated{cluster=~"$cluster"}) == 1)
    or 0 * count(clustermgr_disk_info_truncated{cluster=~"$cluster"})
  |||,
  failuresInRange: failures('cluster, member, endpoint, outcome', '$__range'),
  failuresOverTime: failures('outcome', '$__rate_interval'),

  builds: |||
    max by (instance, version, revision, url) (
      clustermgr_exporter_build_info * on (job, instance) group_left (url) max by (job, instance, url) (%s)
    )
  ||| % q.exporterUrls,
  clusterCount: 'max by (instance) (clustermgr_exporter_clusters)',
  configurationLoaded: 'min by (instance) (clustermgr_exporter_config_last_reload_successful)',
  loadedAt: '1000 * max by (instance) (clustermgr_exporter_config_last_reload_success_timestamp_seconds)',
  startedAt: '1000 * ' + ofExporters('process_start_time_seconds'),

  slowestAnswers:
    'max by (endpoint) ' + q.highest('clustermgr_poll_duration_seconds{cluster=~"$cluster",member=~"$member"}'),
  // The four clusters are chosen at the end of the range, so that the graph has the same four lines throughout.
  answerAge: |||
    time() - min by (cluster) (max by (cluster, member) (%(last)s))
    and on (cluster) bottomk(4, min by (cluster) (max by (cluster, member) (%(last)s @ end())))
  ||| % { last: q.lastAnswerAt },

  cpu: ofExporters('rate(process_cpu_seconds_total[$__rate_interval])'),
  residentMemory: ofExporters(q.highest('process_resident_memory_bytes')),
  managedMemory: ofExporters('dotnet_total_memory_bytes'),
  fileDescriptors: ofExporters(q.highest('process_open_fds') + ' / process_max_fds'),
}
