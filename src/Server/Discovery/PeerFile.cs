using System.Text.Json.Serialization;
using Clustermgr.Configuration;
using ClustermgrExporter.Storage;

namespace ClustermgrExporter.Discovery;

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(FoundPeers))]
internal sealed partial class FoundPeersJson : JsonSerializerContext;

/// <summary>Persists the discovered members across restarts, because only a leader can list them.</summary>
internal sealed class PeerFile(StorageDirectory storage)
{
    private readonly StateFile<FoundPeers> _file = new(
        storage,
        "members.json",
        FoundPeersJson.Default.FoundPeers,
        maxBytes: 1 << 20
    )
    {
        Consequence = "the members are rediscovered from the leader",
    };

    /// <summary>Whether the last write has failed.</summary>
    public bool IsBehind { get; private set; }

    /// <summary>Returns the saved members, or null if the file is missing, invalid or was written for another
    /// member.</summary>
    public FoundPeers? Load(MemberConfig own)
    {
        FoundPeers? found = null;
        _file.Load(saved => found = saved);
        return
            found is { Others.IsDefault: false }
            && found.Own == $"{own.Url}"
            && found.Others.All(peer => peer.Name is not null && Uri.TryCreate(peer.Url, UriKind.Absolute, out _))
            ? found
            : null;
    }

    public void Save(FoundPeers found) => IsBehind = !_file.TryWrite(found);
}
