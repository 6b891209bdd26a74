using Clustermgr.Analysis;
using Clustermgr.Client;
using Clustermgr.Configuration;
using Clustermgr.Sources;
using Clustermgr.Sources.Access;
using Clustermgr.Sources.Canary;
using Clustermgr.Sources.Hosts;
using Clustermgr.Sources.Scheduler;
using Clustermgr.Timing;

namespace Clustermgr.Collection;

/// <summary>Builds a cluster's first analysis, its collectors and its transports from the configuration.</summary>
public sealed class CollectorFactory(TimeProvider time, RequestObserver? requestObserver = null)
{
    private readonly ProbeBudget _probeBudget = new();

    public SteadyClock Clock { get; } = new(time);

    /// <summary>Creates the initial analysis: empty, or carried over from before a configuration change.</summary>
    /// <param name="before">The cluster's last analysis; null for a new cluster.</param>
    /// <param name="continues">Set to true if state from <paramref name="before"/> was kept.</param>
    /// <param name="isSameCluster">True to keep the state even if the members have changed.</param>
    public ClusterAnalysis CreateAnalysis(
        ClusterConfig cluster,
        ExporterConfig config,
        ClusterAnalysis? before,
        out bool continues,
        bool isSameCluster = false
    )
    {
        var rules = new AnalysisSettings(config)
        {
            Role = cluster.Role,
            Rules = config.RuleSettings,
            UnfoundMembers = cluster.UnfoundMembers,
            CommandFlags = cluster.CommandFlags,
            RunsInPods = cluster
                .Members.Select(member => member.Url.Host)
                .Concat(cluster.Sources.Select(source => source.Name))
                .Any(MemberUrl.IsInKubernetes),
            UsesHttpProxy = cluster.Proxy is not null,
            Labels = cluster.Labels,
        };
        var start = ClusterSnapshot.CreateInitial(
            cluster.Name,
            cluster.Members.Select(member => (member.Name, member.Address)),
            cluster.Tasks,
            rules,
            Clock.Now
        ) with
        {
            Access = AccessRecords.Create(cluster),
            Canaries = [.. (cluster.Canary?.Access ?? []).Select(access => new CanaryRecord(access.Name))],
        };
        var known = before?.Snapshot.CarryOverTo(start, isSameCluster);
        continues = known is not null;
        return new(known ?? start, continues ? before!.Memory : ClusterMemory.None);
    }

    /// <param name="transport">The caller disposes the transport.</param>
    /// <param name="initial">The analysis to continue from; null to start empty.</param>
    public ClusterCollector CreateCollector(
        ClusterConfig cluster,
        ExporterConfig config,
        HttpMessageHandler transport,
        ClusterAnalysis? initial = null,
        AnalysisObserver? analysisObserver = null,
        HttpMessageHandler? canaryTransport = null
    )
    {
        var state = new ClusterState(initial ?? CreateAnalysis(cluster, config, null, out _), Clock, analysisObserver);
        var clients = cluster.Members.Select(member => CreateClient(member, cluster, config, transport));
        var probeClient = new ProbeClient(transport, cluster, config.Timeout, time);
        ProbeCollector? probes = config.Probes ? new(cluster, config, probeClient, _probeBudget, state, Clock) : null;
        var collector = new ClusterCollector([.. clients], state, Clock, requestObserver)
        {
            Schedulers =
                config.SchedulerInterval > TimeSpan.Zero
                    ? new(cluster, config, Connect, state, Clock, requestObserver)
                    {
                        OnAnswer = host => probes?.OnAnswer(host),
                    }
                    : null,
            Probes = probes,
            Access =
                cluster.Access.IsEmpty && canaryTransport is null
                    ? null
                    : new(
                        probeClient,
                        canaryTransport is null ? null : new(canaryTransport, cluster, config.Timeout, time),
                        _probeBudget,
                        state,
                        Clock
                    ),
        };
        collector.DiskIo = config.MeasuresDisks
            ? new(config, probeClient, _probeBudget, state, Clock, collector.DiskQueries)
            : null;
        return collector;

        SchedulerClient Connect(Uri host) =>
            new(transport, new(host, cluster.SchedulerSecret?.Reveal(), config.Timeout, config.MaxBodyBytes), time);
    }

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

    /// <exception cref="InvalidDataException">A certificate cannot be read.</exception>
    public static HttpMessageHandler CreateTransport(ClusterConfig cluster, NameResolver names) =>
        MemberTransport.Create(CreateTlsOptions(cluster.Tls), names, cluster.Proxy);

    /// <exception cref="InvalidDataException">A certificate cannot be read.</exception>
    public static HttpMessageHandler CreateCanaryTransport(CanaryConfig canary, NameResolver names)
    {
        var connections = ClustermgrTransport.Create(CreateTlsOptions(canary.Tls), names, canary.Proxy);
        // Close idle connections quickly, so that each canary run opens a new connection as a new client would.
        connections.PooledConnectionIdleTimeout = TimeSpan.FromSeconds(2);
        return HttpProxy.AddLogin(canary.Proxy, new CertificateExpiry(connections));
    }

    /// <summary>Returns null for the default: the system trust store and no client certificate.</summary>
    /// <exception cref="InvalidDataException">A certificate cannot be read.</exception>
    public static TlsOptions? CreateTlsOptions(TlsConfig? tls) =>
        tls is null || OpenSsl.IsMissing ? null : TlsOptions.Load(tls); // without OpenSSL, no https URL is valid
}
