using System.Numerics;

namespace ClustermgrExporter.History;

/// <summary>Replicas notice an incident at different moments, so their ids differ. An id therefore holds the cluster,
/// the cause and the time, by which each replica finds its own record.</summary>
internal static class IncidentId
{
    private const int ClusterDigits = 6,
        HashDigits = 8;

    private static readonly TimeSpan Tolerance = TimeSpan.FromMinutes(2);

    public static string Create(string cluster, string cause, DateTimeOffset begin) =>
        $"{Hash(cluster)[..ClusterDigits]}{Hash(cause)[ClusterDigits..]}{(uint)begin.ToUnixTimeSeconds():x8}";

    /// <summary>Returns the incident with this id, or all whose ids begin with it.</summary>
    public static List<IncidentRecord> Find(IEnumerable<IncidentRecord> records, string id)
    {
        if (ParseTime(id) is not { } begin)
        {
            return [.. records.Where(record => id.Length > 0 && record.Id.StartsWith(id, StringComparison.Ordinal))];
        }

        return
        [
            .. records
                .Where(record =>
                    record.Id == id
                    || (Shares(record, ClusterDigits) && begin >= record.Begin - Tolerance && begin <= record.End)
                )
                .OrderBy(record =>
                    (
                        record.Id != id,
                        !Shares(record, HashDigits),
                        ((ParseTime(record.Id) ?? record.Begin) - begin).Duration()
                    )
                )
                .Take(1),
        ];

        bool Shares(IncidentRecord record, int digits) => record.Id.StartsWith(id[..digits], StringComparison.Ordinal);
    }

    private static DateTimeOffset? ParseTime(string id) =>
        id.Length == 2 * HashDigits
        && uint.TryParse(id.AsSpan(HashDigits), NumberStyles.AllowHexSpecifier, null, out var seconds)
            ? DateTimeOffset.FromUnixTimeSeconds(seconds)
            : null;

    private static string Hash(string text) =>
        $"{Encoding.UTF8.GetBytes(text).Aggregate(uint.MaxValue, BitOperations.Crc32C):x8}";
}
