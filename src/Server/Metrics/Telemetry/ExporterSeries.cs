using Clustermgr.Analysis.Incidents;
using Clustermgr.Client;

namespace ClustermgrExporter.Metrics.Telemetry;

/// <summary>Defines the exporter's own metrics, in the order in which they appear on /metrics.</summary>
internal static class ExporterSeries
{
    public const string UrlInfo = "clustermgr_exporter_url_info";

    private const string NoProc = "Absent without /proc.";

    public static readonly ImmutableArray<FamilyRenderer<ExporterReading>> Rows =
    [
        Many(
            "clustermgr_exporter_build_info",
            "version revision dotnet_version",
            "Version of the exporter, the revision it was built from, and the runtime it runs on.",
            "Always 1.",
            _ => [new(true, BuildVersion.Current.Version, BuildVersion.Current.Revision, $"{Environment.Version}")]
        ),
        Many(
            UrlInfo,
            "url",
            "The exporter's URL for links in alerts: --web.external-url, or else a URL built from the hostname.",
            "Absent if you embed the exporter as a library, and do not set the option ExternalUrl.",
            reading => reading.Url is { } url ? [new(true, url)] : []
        ),
        One(
            "clustermgr_exporter_rules_version",
            "Version of the alert rules that this exporter ships.",
            "ClustermgrRulesOutdated fires if the rules in Prometheus have a lower version.",
            reading => reading.RulesVersion
        ),
        One("clustermgr_exporter_clusters", "Number of clusters that this exporter polls.", "", reading =>
            reading.Config.Clusters
        ),
        Many(
            "clustermgr_exporter_shard_info",
            "shard total_shards",
            "The values of --shard and --total-shards, which divide the clusters among several exporters.",
            "Absent without --total-shards.",
            reading => reading.Config.Share is { } share ? [new(true, $"{share.Shard}", $"{share.Count}")] : []
        ),
        One(
            "clustermgr_exporter_clusters_configured",
            "Clusters in the current configuration, over all shards.",
            "Absent without --total-shards.",
            reading => reading.Config.Share?.Clusters
        ),
        One(
            "clustermgr_exporter_config_last_reload_successful",
            "1 if the last attempt to load the configuration succeeded.",
            "After a failure, the previous configuration stays in use.",
            reading => reading.Config.LastReloadSuccessful
        ),
        One(
            "clustermgr_exporter_config_last_reload_success_timestamp_seconds",
            "Unix time of the last successful load of the configuration.",
            "",
            reading => SampleValue.Time(reading.Config.LastReloadSuccess)
        ),
        One(
            "clustermgr_exporter_certificate_expiry_timestamp_seconds",
            "Unix time at which the TLS certificate of this exporter's web server expires.",
            "Absent without tls_server_config in the web configuration.",
            reading => SampleValue.Time(reading.Certificate?.ExpiresAt)
        ),
        One(
            "clustermgr_exporter_certificate_lifetime_seconds",
            "Total validity period of the TLS certificate of this exporter's web server.",
            "Absent without tls_server_config in the web configuration.",
            reading => reading.Certificate?.Lifetime.TotalSeconds
        ),
        Many(
            "clustermgr_exporter_client_certificate_expiry_timestamp_seconds",
            "file",
            "Unix time at which a TLS client certificate of this exporter expires.",
            "One series for each `tls.cert_file` of a cluster, a canary or an Alertmanager.",
            reading =>
                reading.Config.ClientCertificates.Select(own => new Line(
                    SampleValue.Time(own.Validity.ExpiresAt),
                    own.File
                ))
        ),
        Many(
            "clustermgr_exporter_client_certificate_lifetime_seconds",
            "file",
            "Total validity period of a TLS client certificate of this exporter.",
            "Absent without a `tls.cert_file`.",
            reading =>
                reading.Config.ClientCertificates.Select(own => new Line(own.Validity.Lifetime.TotalSeconds, own.File))
        ),
        Many(
            "clustermgr_exporter_cluster_retired",
            "cluster",
            "1 for a cluster that was taken out of the configuration on purpose.",
            "Each name in retired_clusters has this series, so that no alert reports the cluster as unmonitored.",
            reading => reading.Config.Retired.Select(cluster => new Line(true, cluster))
        ),
        Many(
            "clustermgr_exporter_cluster_unwatched_timestamp_seconds",
            "cluster",
            "Unix time at which a reload removed a cluster that had alerts.",
            "Removing a cluster resolves its alerts, even if the faults remain. Present for a day, or until "
                + "the cluster is polled again.",
            reading =>
                reading.Config.Unwatched.Select(removed => new Line(SampleValue.Time(removed.Value), removed.Key))
        ),
        One(
            "clustermgr_exporter_dns_names_failing",
            "Number of members' DNS names that currently fail to resolve.",
            "The exporter keeps polling the addresses of the last successful lookup. Absent if no member is "
                + "configured by dns+http:// or dns+srv+http://.",
            reading => reading.Config.NamesFailing
        ),
        One(
            "clustermgr_exporter_alerting_sends",
            "1 if this exporter sends alerts to Alertmanager itself, 0 if it stands by.",
            "With `when: unscraped`, the exporter stands by while a Prometheus scrapes it. Absent "
                + "unless `alerting` is configured.",
            reading => reading.Alerting.Current?.Sends
        ),
        Many(
            "clustermgr_exporter_alerts",
            "state",
            "Pending and firing alerts in the exporter's own rule evaluation.",
            "The watchdog alert is not counted. Absent before the first evaluation, ten seconds after the start.",
            reading =>
                reading.Alerting.Current is { } alerting
                    ? [new(alerting.Firing, "firing"), new(alerting.Alerts.Length - alerting.Firing, "pending")]
                    : []
        ),
        Many(
            "clustermgr_exporter_problem_info",
            "problem reason",
            "Each problem of the exporter itself that keeps it from monitoring, or from saving its state.",
            "`problem` is `storage` (a file under --storage.path cannot be read, written or "
                + "locked), `probes` (the exporter cannot open connections to check CubeFS's processes) or `overload` "
                + "(the exporter is short of CPU).",
            reading =>
                reading.Problems.Select(problem => new Line(true, problem.Problem, Incident.Shorten(problem.Reason)))
        ),
        Many(
            "clustermgr_exporter_evaluation_failure_info",
            "reason",
            "Why rule evaluation fails in this exporter. Until it recovers, the exporter shows old alerts and sends "
                + "none.",
            "",
            reading => reading.Alerting.Failure is { Length: > 0 } reason ? [new(true, Incident.Shorten(reason))] : []
        ),
        Many(
            "clustermgr_exporter_notifications_total",
            "alertmanager outcome",
            "Alerts sent to an Alertmanager, by outcome.",
            "Resent alerts count again. Absent while the count is 0.",
            reading =>
                reading.Alerting.Sent.Select(sent => new Line(sent.Value, sent.Key.Alertmanager, sent.Key.Outcome))
        ),
        Many(
            "clustermgr_exporter_notifications_dropped_total",
            "alertmanager",
            "Alerts that an Alertmanager rejected permanently.",
            "Absent while the count is 0.",
            reading => reading.Alerting.Dropped.Select(dropped => new Line(dropped.Value, dropped.Key))
        ),
        Many(
            "clustermgr_exporter_notification_queue_length",
            "alertmanager",
            "Alerts that an Alertmanager has yet to receive.",
            "Absent unless `alerting` is configured.",
            reading => reading.Alerting.Waiting.Select(queue => new Line(queue.Value, queue.Key))
        ),
        One(
            "clustermgr_exporter_last_scrape_timestamp_seconds",
            "Unix time of the previous scrape.",
            "Absent in the first scrape.",
            reading => SampleValue.Time(reading.LastScrape)
        ),
        OfProcess("process_cpu_seconds_total", "User and system CPU time spent.", process => process.CpuSeconds),
        OfProcess("process_resident_memory_bytes", "Resident memory size.", process => process.ResidentBytes),
        OfProcess("process_virtual_memory_bytes", "Virtual memory size.", process => process.VirtualBytes),
        OfProcess("process_open_fds", "Open file descriptors.", process => process.OpenFds),
        One("process_max_fds", "Limit of open file descriptors.", $"Absent if there is no limit. {NoProc}", reading =>
            reading.Process?.MaxFds
        ),
        OfProcess("process_threads", "Threads of the exporter's process.", process => process.Threads),
        OfProcess("process_start_time_seconds", "Unix time at which the process started.", process =>
            process.StartTimeSeconds
        ),
        Many("dotnet_collection_count_total", "generation", "Garbage collections.", "", _ =>
            Enumerable.Range(0, GC.MaxGeneration + 1).Select(i => new Line(GC.CollectionCount(i), $"{i}"))
        ),
        One("dotnet_total_memory_bytes", "Allocated managed memory.", "", _ => GC.GetTotalMemory(false)),
        One(
            "dotnet_gc_allocated_bytes_total",
            "Managed memory allocated since the start, freed memory included.",
            "",
            _ => GC.GetTotalAllocatedBytes()
        ),
        One("dotnet_gc_pause_seconds_total", "Time in which garbage collections paused the program.", "", _ =>
            GC.GetTotalPauseDuration().TotalSeconds
        ),
        One("dotnet_threadpool_num_threads", "Threads of the thread pool.", "", _ => ThreadPool.ThreadCount),
        One("dotnet_threadpool_queue_length", "Work items waiting for a thread.", "", _ =>
            ThreadPool.PendingWorkItemCount
        ),
    ];

    public static readonly Family RequestDuration = new(
        "clustermgr_request_duration_seconds",
        "endpoint outcome",
        "Duration of requests to members, over all clusters, by outcome.",
        "A series is absent until the first request with its labels.",
        MetricType.Histogram
    );

    public static readonly Family HttpDuration = new(
        "http_request_duration_seconds",
        "code endpoint",
        "Duration of requests to this exporter.",
        "`endpoint` names the requested web page. Requests that were refused with 401 or 429 count as "
            + "`login`, and requests for an unknown path as `other`. Scrapes are not included: Prometheus has "
            + "scrape_duration_seconds. A series is absent until the first request with its labels.",
        MetricType.Histogram
    );

    public static readonly Family HttpInProgress = new(
        "http_requests_in_progress",
        "endpoint",
        "Requests to this exporter that are in progress.",
        "Scrapes are not counted. Absent until the first request."
    );

    public static readonly ImmutableArray<Family> All =
    [
        .. Rows.Select(row => row.Family),
        RequestDuration,
        HttpDuration,
        HttpInProgress,
    ];

    private static FamilyRenderer<ExporterReading> One(
        string name,
        string help,
        string notes,
        Func<ExporterReading, SampleValue> value
    ) => Many(name, "", help, notes, reading => [new(value(reading))]);

    private static FamilyRenderer<ExporterReading> OfProcess(
        string name,
        string help,
        Func<ProcessReading, SampleValue> value
    ) => One(name, help, NoProc, reading => reading.Process is { } process ? value(process) : default);

    private static FamilyRenderer<ExporterReading> Many(
        string name,
        string labels,
        string help,
        string notes,
        Func<ExporterReading, IEnumerable<Line>> getLines
    )
    {
        return new(new Family(name, labels, help, notes), Write);

        void Write(LineWriter writer, ExporterReading reading)
        {
            foreach (var line in getLines(reading))
            {
                writer.Add(line.Value, line.LabelValues);
            }
        }
    }

    private sealed record Line(SampleValue Value, params string[] LabelValues);
}
