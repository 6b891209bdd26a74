namespace Clustermgr.Configuration;

/// <summary>Writes and reads a small blob through access services.</summary>
public sealed record CanaryConfig
{
    public required ImmutableArray<CanaryAddress> Access { get; init; }

    public TimeSpan Interval { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Length of a blob, in bytes.</summary>
    public int Size { get; init; } = 4 << 10;

    /// <summary>Null when the access services require no token.</summary>
    public Secret? Secret { get; init; }

    /// <inheritdoc cref="ClusterConfig.Tls"/>
    public TlsConfig? Tls { get; init; }

    /// <summary>Null for direct connections.</summary>
    public HttpProxy? Proxy { get; init; }

    /// <summary>Equal in every setting, secrets by their contents.</summary>
    public bool Matches(CanaryConfig? other) =>
        other is not null
        && Access.SequenceEqual(other.Access)
        && Secret?.Reveal() == other.Secret?.Reveal()
        && (Interval, Size, Tls, Proxy) == (other.Interval, other.Size, other.Tls, other.Proxy);
}

/// <param name="Url">The name that clients use, not one instance that may be restarted.</param>
public sealed record CanaryAddress(Uri Url)
{
    /// <summary>The access label.</summary>
    public string Name { get; } = Url.Authority;
}
