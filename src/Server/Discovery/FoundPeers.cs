namespace ClustermgrExporter.Discovery;

/// <param name="Own">The URL of the sidecar's own member.</param>
internal sealed record FoundPeers(int Version, string Own, ImmutableArray<FoundPeer> Others);
