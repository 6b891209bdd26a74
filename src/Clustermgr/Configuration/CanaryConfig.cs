namespace Clustermgr.Configuration;

public sealed record CanaryConfig
{
    public required ImmutableArray<CanaryAddress> Access { get; init; }

    public TimeSpan Interval { get; init; } = TimeSpan.FromSeconds(30);

    public int Size { get; init; } = 4 << 10;

    public Secret? Secret { get; init; }

    public TlsConfig? Tls { get; init; }

    public HttpProxy? Proxy { get; init; }

    /// <summary>Compares all settings, with arrays and secrets compared by value.</summary>
    public bool Matches(CanaryConfig? other) =>
        other is not null
        && Access.SequenceEqual(other.Access)
        && Secret?.Reveal() == other.Secret?.Reveal()
        && (Interval, Size, Tls, Proxy) == (other.Interval, other.Size, other.Tls, other.Proxy);
}
