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
    public const int Version = 1;

    private const string Name = "members.json";
    private const int MaxBytes = 1 << 20;

    /// <summary>Returns the saved members, or null if the file is missing, invalid or was written for another
    /// member.</summary>
    public FoundPeers? Load(MemberConfig own)
    {
        try
        {
            return
                storage.Read(Name, MaxBytes) is [_, ..] text
                && StoredJson.Read(text, FoundPeersJson.Default.FoundPeers)
                    is { Version: Version, Others.IsDefault: false } found
                && found.Own == $"{own.Url}"
                && found.Others.All(peer => peer?.Name is not null && Uri.TryCreate(peer.Url, UriKind.Absolute, out _))
                ? found
                : null;
        }
        catch (JsonException e)
        {
            storage.SetAside(Name, $"{e.Message.TrimEnd('.')}; the members are rediscovered from the leader");
            return null;
        }
    }

    /// <summary>Whether the last write has failed.</summary>
    public bool IsBehind { get; private set; }

    public void Save(FoundPeers found) =>
        IsBehind = !storage.TryWrite(
            Name,
            JsonSerializer.SerializeToUtf8Bytes(found, FoundPeersJson.Default.FoundPeers)
        );
}
