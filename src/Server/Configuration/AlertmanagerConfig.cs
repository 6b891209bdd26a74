using Clustermgr.Configuration;

namespace ClustermgrExporter.Configuration;

internal sealed record AlertmanagerConfig(Uri Url)
{
    public string Name { get; } = Url.GetLeftPart(UriPartial.Path).TrimEnd('/');

    public Login? Login { get; init; }

    public ImmutableArray<(string Name, Secret Value)> Headers { get; init; } = [];

    public TlsConfig? Tls { get; init; }

    public HttpProxy? Proxy { get; init; }

    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>Whether all settings are equal. Secrets are compared by value.</summary>
    public bool Matches(AlertmanagerConfig other) =>
        Url == other.Url
        && (Login?.Matches(other.Login) ?? other.Login is null)
        && Headers.Select(Reveal).SequenceEqual(other.Headers.Select(Reveal))
        && Tls == other.Tls
        && Proxy == other.Proxy
        && Timeout == other.Timeout;

    private static (string, string) Reveal((string Name, Secret Value) header) => (header.Name, header.Value.Reveal());
}
