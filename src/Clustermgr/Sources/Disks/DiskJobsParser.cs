using Clustermgr.Parsing;

namespace Clustermgr.Sources.Disks;

/// <summary>Parses the scheduler's jobs for a disk from /kv/list: {kvs:[{key, value}]}. Each value is a base64-encoded
/// job. From CubeFS v3.6.0 on, the job is wrapped in the base64 "data" field of another object.</summary>
internal static class DiskJobsParser
{
    private static readonly string[] Stages = ["", "preparing", "working", "finishing"];

    public static DiskJobs Read(JsonElement list) =>
        new([
            .. list.GetProperty("kvs")
                .EnumerateArray()
                .Take(Thresholds.MaxJobsOfDisk)
                .Select(entry => ReadJob(entry.GetProperty("value").GetBytesFromBase64())),
        ]);

    private static DiskJob ReadJob(byte[] value)
    {
        using var json = JsonDocument.Parse(value);
        var job = json.RootElement;
        if (job.TryGetProperty("data", out var data))
        {
            return ReadJob(data.GetBytesFromBase64());
        }
        var target = job.GetProperty("destination");
        var state = job.GetProperty("state").GetInt32();
        return new DiskJob(
            job.GetProperty("source_vuid").GetUInt64() >> 32, // the upper 32 bits are the volume ID
            state > 0 && state < Stages.Length ? Stages[state] : $"in state {state}",
            target.GetProperty("disk_id").GetUInt64(),
            MemberText.Truncate(target.GetProperty("host").GetString() ?? "", out _)
        );
    }
}
