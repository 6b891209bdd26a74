using Clustermgr.Configuration;

namespace ClustermgrExporter.Configuration;

/// <summary>A certificate that the exporter presents to a member, an access service or an Alertmanager.</summary>
internal sealed record ClientCertificate(string File, CertificateValidity Validity)
{
    public static ImmutableArray<ClientCertificate> FindAll(ExporterConfig config, AlertingConfig? alerting) =>
        [
            .. config
                .Clusters.SelectMany(cluster => new[] { cluster.Tls, cluster.Canary?.Tls })
                .Concat(alerting?.Alertmanagers.Select(alertmanager => alertmanager.Tls) ?? [])
                .Select(tls =>
                    tls is { CertFile: { } file, Validity: { } validity } ? new ClientCertificate(file, validity) : null
                )
                .OfType<ClientCertificate>()
                .DistinctBy(certificate => certificate.File),
        ];
}
