using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace ClustermgrExporter.Storage;

/// <summary>A JSON document in the storage directory. Its owner decides when it is saved.</summary>
internal sealed class StateFile<T>(StorageDirectory storage, string name, JsonTypeInfo<T> type, int maxBytes = 32 << 20)
{
    /// <summary>What the loss of the file means, for the warning that it was set aside.</summary>
    public string? Consequence { get; init; }

    public DateTimeOffset WrittenAt => storage.GetWriteTime(name);

    /// <summary>Whether this process holds the directory, so that it may write.</summary>
    public bool IsOwned => storage.TryLock();

    public bool HasProblem => storage.Problems.ContainsKey(name);

    /// <summary>Passes the document on, if there is one. A damaged file is set aside.</summary>
    /// <param name="use">Throws a <see cref="JsonException"/> for a document that it cannot use.</param>
    /// <returns>False if the file cannot be read.</returns>
    public bool Load(Action<T> use)
    {
        var text = storage.Read(name, maxBytes);
        try
        {
            if (text is [_, ..])
            {
                var version = JsonSerializer.Deserialize(text, StoredVersionJson.Default.StoredVersion)?.Version;
                use(
                    version == StoredVersion.Current
                        ? StoredJson.Read(text, type)
                        : throw new JsonException(
                            $"it is of version {version}, this program writes version {StoredVersion.Current}"
                        )
                );
            }
        }
        catch (JsonException e)
        {
            SetAside(e);
        }
        return text is not null;
    }

    public void SetAside(Exception reason) =>
        storage.SetAside(name, reason.Message.TrimEnd('.') + (Consequence is null ? "" : $"; {Consequence}"));

    public byte[] Serialize(T document) => JsonSerializer.SerializeToUtf8Bytes(document, type);

    public bool TryWrite(byte[] text) => storage.TryWrite(name, text);

    public bool TryWrite(T document) => storage.TryWrite(name, file => JsonSerializer.Serialize(file, document, type));
}

/// <summary>The one field that all versions of all files have.</summary>
internal sealed record StoredVersion(int Version)
{
    public const int Current = 1;
}

[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectRequiredConstructorParameters = true
)]
[JsonSerializable(typeof(StoredVersion))]
internal sealed partial class StoredVersionJson : JsonSerializerContext;
