using Clustermgr.Admin;
using Clustermgr.Client;
using Clustermgr.Configuration;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Commands;

/// <summary>The URL, CA and login of a running exporter, or of another HTTP server.</summary>
internal sealed class ExporterFlags(
    string purpose = ExporterFlags.ForCommands,
    string server = "exporter",
    int port = 19998
)
{
    public const string Name = "--exporter";

    public const string Default = $"(default: links.exporter, else {ExporterAddress.DefaultUrl})";

    private const string ForCommands =
        "Running exporter (URL, unix:/path, or none) that knows a sidecar's peers and how long a host has been down "
        + Default;

    private readonly Option<string> _url = Flag.Text(
        $"--{server}=URL",
        $"{purpose}. Example: --{server}=http://127.0.0.1:{port}"
    );

    private readonly Option<string> _authority = Flag.Text(
        $"--{server}.ca-file=FILE",
        "PEM file with its CA certificate (default: the system's)."
    );

    private readonly LoginFlags _login = new(server, namesToken: server != "exporter");

    private readonly Option<string> _tenant = Flag.Text(
        $"--{server}.org-id=TENANT",
        $"Tenant of Mimir or Cortex, sent as {ExporterAddress.TenantHeader}."
    );

    public ImmutableArray<Option> All =>
        HasTenants ? [_url, _authority, .. _login.All, _tenant] : [_url, _authority, .. _login.All];

    private bool HasTenants { get; } = server != "exporter";

    /// <summary>Finds the running exporter: by the flag, by the configuration, or else on this host.</summary>
    public ExporterAddress? Find(FlagValues values, ExporterConfig? config, AdminSession session) =>
        Read(values, config?.Links.Exporter ?? session.LocalExporter) is { } found
            ? found with
            {
                IsGuessed = values.Text(_url) is null && config?.Links.Exporter is null,
            }
            : null;

    /// <summary>Returns the server's address, or null if there is none or the flag is "none".</summary>
    /// <param name="fallback">The URL to use if the flag is not given.</param>
    public ExporterAddress? Read(FlagValues values, Uri? fallback)
    {
        var login = _login.Read(values);
        var trusted = values.Read<TlsOptions>(_authority, ExporterAddress.ReadAuthority);
        var tenant = HasTenants ? values.Read<string>(_tenant, ParseTenant) : null;
        if (IsNone(values))
        {
            return null;
        }

        var address = values.Read<ExporterAddress>(_url, ExporterAddress.Parse)
            ?? (fallback is null ? null : ExporterAddress.Parse(fallback.AbsoluteUri).Result);
        return address is null ? null : address with { Login = login, Tls = trusted, Tenant = tenant };
    }

    public bool IsNone(FlagValues values) => values.Text(_url)?.Text == "none";

    /// <summary>Repeats the given flags, for a suggested command.</summary>
    public string Format(FlagValues values) =>
        string.Concat(
            from option in All
            from given in values.Repeated(option)
            select $" {option.Name}={ShellText.Quote(given.Text)}"
        );

    private static Parsed<string> ParseTenant(string text) =>
        text.All(letter => letter is > ' ' and <= '~')
            ? text
            : new Invalid($"{Quoted.From(text)} has a character that a tenant cannot have");
}
