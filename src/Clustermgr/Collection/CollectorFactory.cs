namespace Clustermgr.Collection;

/// <summary>Creates the collectors of a cluster from its configuration, for continuous polling and for one-time reads
/// alike.</summary>
/// <param name="requestObserver">Called for each completed request; null for no callback.</param>
public sealed class CollectorFactory(TimeProvider time, RequestObserver? requestObserver = null)
{
    private readonly ProbeBudget _probeBudget = new();

    public SteadyClock Clock { get; } = new(time);

    /// <summary>Creates the analysis before the first response: empty, or carried over from the same cluster under
    /// another configuration.</summary>
    /// <param name="before">The last analysis of the cluster; null when the cluster is new.</param>
    /// <param name="isSameCluster">True when it is the same cluster even if its members changed.</param>
    /// <param name="continues">Whether anything of <paramref name="before"/> is kept.</param>
    public ClusterAnalysis CreateAnalysis(
        ClusterConfig cluster,
        ExporterConfig config,
        ClusterAnalysis? before,
        out bool continues,
        bool isSameCluster = false
    )
    {
        var rules = new AnalysisSettings(
            cluster.Sidecar,
            config.StaleAfter,
            config.TaskInterval,
            config.DiskInterval,
            config.ServiceInterval
        )
        {
            Beside = cluster.Beside,
            UnfoundMembers = cluster.UnfoundMembers,
            CommandFlags = cluster.CommandFlags,
            Labels = cluster.Labels,
            SchedulerInterval = config.SchedulerInterval,
            VolumeScanInterval = config.VolumeScanInterval,
            Probes = config.ProbeInterval > TimeSpan.Zero,
            MeasuresDisks = config.MeasuresDisks,
        };
        var start = ClusterSnapshot.CreateInitial(
            cluster.Name,
            cluster.Members.Select(member => (member.Name, member.Address)),
            cluster.Tasks,
            rules,
            Clock.Now
        ) with
        {
            Canaries = [.. (cluster.Canary?.Access ?? []).Select(access => new CanaryRecord(access.Name))],
        };
        var known = before?.Snapshot.CarryOverTo(start, isSameCluster);
        continues = known is not null;
        return new() { Snapshot = known ?? start, Memory = continues ? before!.Memory : ClusterMemory.None };
    }

    /// <param name="transport">The connections of the cluster; the caller disposes them.</param>
    /// <param name="initial">What is known already; null for nothing.</param>
    public ClusterCollector CreateCollector(
        ClusterConfig cluster,
        ExporterConfig config,
        HttpMessageHandler transport,
        ClusterAnalysis? initial = null,
        AnalysisObserver? analysisObserver = null
    )
    {
        var state = new ClusterState(initial ?? CreateAnalysis(cluster, config, null, out _), Clock, analysisObserver);
        var clients = cluster.Members.Select(member => CreateClient(member, cluster, config, transport));
        var probeClient = new ProbeClient(transport, cluster, config.Timeout, time);
        ProbeCollector? probes =
            config.ProbeInterval > TimeSpan.Zero
                ? new(cluster, config, probeClient, _probeBudget, state, Clock, time)
                : null;
        return new ClusterCollector([.. clients], state, Clock, requestObserver)
        {
            Schedulers =
                config.SchedulerInterval > TimeSpan.Zero
                    ? new(cluster, config, Connect, state, Clock, requestObserver)
                    {
                        OnAnswer = host => probes?.OnAnswer(host),
                    }
                    : null,
            Probes = probes,
            DiskIo = config.MeasuresDisks ? new(config, probeClient, _probeBudget, state, Clock, time) : null,
        };

        SchedulerClient Connect(Uri host) =>
            new(transport, new(host, cluster.SchedulerSecret?.Reveal(), config.Timeout, config.MaxBodyBytes), time);
    }

    /// <summary>Creates the client of a member, or of a leader that a member names, with the secret and the
    /// certificates of the cluster.</summary>
    public ClustermgrClient CreateClient(
        MemberConfig member,
        ClusterConfig cluster,
        ExporterConfig config,
        HttpMessageHandler transport
    ) =>
        new(
            transport,
            new ClientOptions(member.Url, cluster.Secret?.Reveal(), config.Timeout, config.MaxBodyBytes),
            time
        );

    /// <param name="names">Shared by all transports of the process.</param>
    /// <param name="idle">How long an unused connection is kept; null for the default.</param>
    /// <exception cref="InvalidDataException">A certificate cannot be read.</exception>
    public static HttpMessageHandler CreateTransport(
        ClusterConfig cluster,
        NameResolver names,
        TimeSpan? idle = null
    ) => MemberTransport.Create(CreateTlsOptions(cluster.Tls), names, cluster.Proxy, idle);

    /// <summary>Creates the connections to the access services of a canary.</summary>
    /// <inheritdoc cref="CreateTransport"/>
    public static HttpMessageHandler CreateCanaryTransport(CanaryConfig canary, NameResolver names)
    {
        var connections = ClustermgrTransport.Create(CreateTlsOptions(canary.Tls), names, canary.Proxy);
        // Each try connects anew, as a new client does.
        connections.PooledConnectionIdleTimeout = MemberTransport.ShortIdleTimeout;
        return HttpProxy.AddLogin(canary.Proxy, new CertificateExpiry(connections));
    }

    /// <summary>Null for the system's own trust and no client certificate.</summary>
    /// <exception cref="InvalidDataException">A certificate cannot be read.</exception>
    public static TlsOptions? CreateTlsOptions(TlsConfig? tls) =>
        tls is null || OpenSsl.IsMissing // then no URL is https
            ? null
            : TlsOptions.Load(tls.CaFile, tls.CertFile, tls.KeyFile, tls.ServerName, tls.InsecureSkipVerify);
}
