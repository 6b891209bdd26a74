namespace ClustermgrExporter.Tests.Alerts;

/// <summary>Changes of an answer to /stat.</summary>
internal static class StatEdits
{
    public static JsonNode Raft(JsonNode stat) => stat["raft_status"]!;

    public static JsonNode Idc(JsonNode stat, string idc) => Idcs(stat).First(row => (string)row["idc"]! == idc);

    public static IEnumerable<JsonNode> Idcs(JsonNode stat) =>
        stat["space_stat"]!["disk_stat_infos"]!.AsArray().Select(row => row!);

    /// <summary>Changes the row of a peer in the leader's list, if this is the leader's answer.</summary>
    public static void Peer(JsonNode stat, ulong id, Action<JsonNode> change)
    {
        if (Raft(stat)["peers"] is JsonArray peers)
        {
            change(peers.First(row => (ulong)row!["id"]! == id)!);
        }
    }

    /// <summary>Changes the space that is left.</summary>
    /// <param name="share">Of the user data that fits, which is half of the raw space.</param>
    public static void Writable(JsonNode stat, double share)
    {
        var space = stat["space_stat"]!;
        var total = (long)space["total_space"]!;
        space["free_space"] = (long)(total * share);
        space["used_space"] = (long)(total * (1 - share));
        space["writable_space"] = (long)(total / 2 * share);
    }

    /// <param name="of">An answer, or a row of an IDC.</param>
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
