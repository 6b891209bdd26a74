namespace ClustermgrExporter.Access;

/// <summary>A canary blob, either written or only allocated.</summary>
/// <param name="Location">The location JSON exactly as the access service sent it, because it is signed.</param>
/// <param name="Token">Authorizes /putat; empty for a blob written with /put.</param>
internal sealed record StoredBlob(
    string Location,
    ulong ClusterId,
    int CodeMode,
    ulong Volume,
    ulong Id,
    string Token,
    byte[] Data
)
{
    public static readonly StoredBlob None = new("", 0, 0, 0, 0, "", []);

    /// <summary>A sentinel for a request whose path the access service or a gateway rejected.</summary>
    public static readonly StoredBlob Refused = new("-", 0, 0, 0, 0, "", []);

    /// <param name="answer">{"location":{"code_mode":2,"blobs":[{"min_bid":61149,"vid":21}],…},"tokens":["…"]}</param>
    public static StoredBlob Parse(JsonElement answer, byte[] data)
    {
        var token = answer.TryGetProperty("tokens", out var tokens) ? tokens[0].GetString() : "";
        return Read(answer.GetProperty("location"), token!, data);
    }

    /// <summary>Returns the blobs that a /delete response lists as failed.</summary>
    /// <param name="answer">{}, or {"failed_locations":[…]}</param>
    public static List<StoredBlob> FindFailed(JsonElement answer, IReadOnlyCollection<StoredBlob> blobs)
    {
        if (!answer.TryGetProperty("failed_locations", out var failed))
        {
            return [];
        }
        var ids = failed.EnumerateArray().Select(location => Read(location, "", []).Id).ToHashSet();
        return [.. blobs.Where(blob => ids.Contains(blob.Id))];
    }

    private static StoredBlob Read(JsonElement location, string token, byte[] data)
    {
        var blob = location.GetProperty("blobs")[0];
        return new(
            location.GetRawText(),
            location.GetProperty("cluster_id").GetUInt64(),
            location.GetProperty("code_mode").GetInt32(),
            blob.GetProperty("vid").GetUInt64(),
            blob.GetProperty("min_bid").GetUInt64(),
            token,
            data
        );
    }
}
