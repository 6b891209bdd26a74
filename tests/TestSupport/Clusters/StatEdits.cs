namespace ClustermgrExporter.Tests.Support;

/// <summary>Helpers that modify the JSON of a /stat response.</summary>
internal static class StatEdits
{
    public static JsonNode Raft(JsonNode stat) => stat["raft_status"]!;

    public static JsonNode Idc(JsonNode stat, string idc) => Idcs(stat).First(row => (string)row["idc"]! == idc);

    public static IEnumerable<JsonNode> Idcs(JsonNode stat) =>
        stat["space_stat"]!["disk_stat_infos"]!.AsArray().Select(row => row!);

    /// <summary>Modifies a peer's row. Does nothing in a follower's response, which has no peer list.</summary>
    public static void Peer(JsonNode stat, ulong id, Action<JsonNode> change)
    {
        if (Raft(stat)["peers"] is JsonArray peers)
        {
            change(peers.First(row => (ulong)row!["id"]! == id)!);
        }
    }

    /// <summary>Sets the free and writable space.</summary>
    /// <param name="share">The free fraction of the capacity. The writable capacity is half of the raw
    /// capacity.</param>
    public static void Writable(JsonNode stat, double share)
    {
        var space = stat["space_stat"]!;
        var total = (long)space["total_space"]!;
        space["free_space"] = (long)(total * share);
        space["used_space"] = (long)(total * (1 - share));
        space["writable_space"] = (long)(total / 2 * share);
    }

    /// <param name="of">A whole /stat response, to change all IDCs, or the row of one IDC.</param>
    public static void FreeChunks(JsonNode of, double share)
    {
        foreach (var row in of["total_chunk"] is null ? Idcs(of) : [of])
        {
            row["total_free_chunk"] = (long)((long)row["total_chunk"]! * share);
        }
    }

    public static void NoVolume(JsonNode stat)
    {
        foreach (var count in stat["volume_stat"]!.AsObject().Select(entry => entry.Key).ToList())
        {
            stat["volume_stat"]![count] = 0;
        }
    }
}
