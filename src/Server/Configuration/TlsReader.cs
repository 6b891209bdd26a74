namespace ClustermgrExporter.Configuration;

internal static class TlsReader
{
    public static TlsConfig? Read(ConfigSection cluster, ConfigContext context)
    {
        if (cluster.Section("tls") is not { } tls)
        {
            return null;
        }
        var config = new TlsConfig(
            FullPath("ca_file"),
            FullPath("cert_file"),
            FullPath("key_file"),
            tls.Text("server_name"),
            tls.Flag("insecure_skip_verify") ?? false
        );
        TlsFiles.Check(tls, config);
        if (config.ServerName is { } name && Uri.CheckHostName(name) == UriHostNameType.Unknown)
        {
            tls.Error("server_name", $"{Quoted.From(name)} is not a host name; write the one in the certificate");
        }
        return config with { Digest = TlsFiles.ComputeDigest(config) };

        string? FullPath(string key) => tls.Text(key) is { } path ? Path.Combine(context.Folder, path) : null;
    }
}
