using Clustermgr.Admin;
using Clustermgr.Client;
using Clustermgr.Collection;
using ClustermgrExporter.Alerting.Sending;
using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Commands.Setup;

/// <summary>The addresses of the servers between a cluster and the pager, for doctor and test-page.</summary>
internal sealed class SiteFlags
{
    private readonly ExporterFlags _exporter = new($"Running exporter {ExporterFlags.Default}");

    private readonly ExporterFlags _prometheus = new(
        "Prometheus, or another store with its query API (default: links.prometheus)",
        "prometheus",
        9090
    );

    private readonly ExporterFlags _ruleEngine = new(
        "Server that evaluates the rules, such as vmalert (default: --prometheus)",
        "rule-engine",
        8880
    );

    private readonly ExporterFlags _alertmanager = new(
        "Alertmanager (default: those of Prometheus and of the configuration)",
        "alertmanager",
        9093
    );

    public IEnumerable<Option> All => Servers.SelectMany(server => server.All);

    private ExporterFlags[] Servers => [_exporter, _prometheus, _ruleEngine, _alertmanager];

    public Site Read(FlagValues values, ConfigResult? loaded, AdminSession session) =>
        new(
            _exporter.Find(values, loaded?.Config, session),
            _prometheus.Read(values, loaded?.Config?.Links.Prometheus),
            _ruleEngine.Read(values, null),
            _alertmanager.Read(values, null),
            url => _alertmanager.Read(values, url),
            loaded?.Alerting
        );

    /// <summary>Repeats the given flags, for a suggested command.</summary>
    public string Format(FlagValues values) => string.Concat(Servers.Select(server => server.Format(values)));
}

/// <param name="AddLogin">Adds the flags of --alertmanager to an address that Prometheus names.</param>
/// <param name="Direct">The exporter's own alerting, if it has any.</param>
internal sealed record Site(
    ExporterAddress? Exporter,
    ExporterAddress? Prometheus,
    ExporterAddress? RuleEngine,
    ExporterAddress? Alertmanager,
    Func<Uri, ExporterAddress?> AddLogin,
    AlertingConfig? Direct
)
{
    public PrometheusClient? ConnectStore() => Prometheus is null ? null : new(Prometheus, "prometheus");

    public PrometheusClient? ConnectRuleEngine() =>
        RuleEngine is null ? ConnectStore() : new(RuleEngine, "rule-engine");

    /// <param name="attached">The Alertmanagers that the rule engine names.</param>
    public IEnumerable<(string Name, AlertmanagerClient Client)> ConnectAlertmanagers(
        IEnumerable<Uri> attached,
        TimeProvider time
    ) =>
        (Direct?.Alertmanagers ?? [])
            .Select(own => (Config: own, Tls: CollectorFactory.CreateTlsOptions(own.Tls)))
            .Concat(
                from other in Alertmanager is null
                    ? attached.Select(AddLogin).OfType<ExporterAddress>()
                    : [Alertmanager]
                select (
                    Config: new AlertmanagerConfig(other.Url)
                    {
                        Login = other.Login,
                        Headers = other.Tenant is { } tenant ? [(ExporterAddress.TenantHeader, new(tenant))] : [],
                    },
                    other.Tls
                )
            )
            .DistinctBy(server => server.Config.Name)
            .Select(server =>
                (server.Config.Name, AlertmanagerClient.Create(server.Config, server.Tls, new NameResolver(), time))
            );
}
