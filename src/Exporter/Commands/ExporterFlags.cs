using System.CommandLine;
using Clustermgr.Client;

namespace ClustermgrExporter.Commands;

internal sealed class ExporterFlags(string purpose = ExporterFlags.ForCommands)
{
    public const string Name = "--exporter";

    private const string ForCommands =
        "Running exporter (URL, unix:/path, or none) that knows a sidecar's peers and how long a host has been down "
        + $"(default: links.exporter of the configuration file, else {ExporterAddress.DefaultUrl})";

    private readonly Option<string> _url = Flag.Text(
        $"{Name}=URL",
        $"{purpose}. Example: {Name}={ExporterAddress.DefaultUrl}"
    );

    private readonly Option<string> _authority = Flag.Text(
        $"{Name}.ca-file=FILE",
        $"PEM file with its CA certificate (default: the system's). Example: {Name}.ca-file=ca.pem"
    );

    private readonly LoginFlags _login = new("exporter");

    public ImmutableArray<Option> All => [_url, _authority, .. _login.All];

    /// <summary>Returns the exporter's address, or null if there is none or the flag is "none".</summary>
    /// <param name="fallback">The URL to use if --exporter is not given.</param>
    public ExporterAddress? Read(FlagValues values, Uri? fallback)
    {
        var login = _login.Read(values);
        var trusted = values.Read<TlsOptions>(_authority, ExporterAddress.ReadAuthority);
        if (IsNone(values))
        {
            return null;
        }

        var address =
            values.Read<ExporterAddress>(_url, ExporterAddress.Parse)
            ?? (fallback is null ? null : ExporterAddress.Parse(fallback.AbsoluteUri, out _));
        return address is null ? null : address with { Login = login, Tls = trusted };
    }

    public bool IsNone(FlagValues values) => values.Text(_url)?.Text == "none";
}
