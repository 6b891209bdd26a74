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

/// <param name="Url">The address that clients use, rather than a single instance that may be restarted.</param>
public sealed record CanaryAddress(Uri Url)
{
    /// <summary>The value of the "access" label.</summary>
    public string Name { get; } = Url.Authority;
}
