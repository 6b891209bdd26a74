using Clustermgr.Configuration;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Configuration;

internal static class TlsReader
{
    public static TlsConfig? Read(ConfigSection cluster, ConfigContext context)
    {
        if (cluster.Section("tls") is not { } tls)
        {
            return null;
        }
        var (ca, cert, key) = (FullPath("ca_file"), FullPath("cert_file"), FullPath("key_file"));
        var config = new TlsConfig(ca, cert, key, tls.Text("server_name"), tls.Flag("insecure_skip_verify") ?? false);
        // A missing OpenSSL library is reported for each https URL.
        if (!OpenSsl.IsMissing)
        {
            TlsFiles.ReadCertificates(tls, "ca_file", ca);
            config = config with
            {
                Validity = TlsFiles.ReadPair(tls, cert, key) is { } pair ? CertificateValidity.From(pair.Own) : null,
                Digest = TlsFiles.Hash(ca) + TlsFiles.Hash(cert) + TlsFiles.Hash(key),
            };
        }
        if (config.ServerName is { } name && Uri.CheckHostName(name) == UriHostNameType.Unknown)
        {
            tls.Error("server_name", $"{Quoted.From(name)} is not a host name; write the one in the certificate");
        }
        return config;

        string? FullPath(string setting) => tls.Text(setting) is { } path ? Path.Combine(context.Folder, path) : null;
    }
}
