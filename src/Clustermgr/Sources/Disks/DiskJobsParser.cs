namespace Clustermgr.Sources.Disks;

/// <summary>{kvs:[{key, value}]} of /kv/list: the jobs that the scheduler stores for a disk. A value is base64 of a
/// job; on master of an object whose data is base64 of it.</summary>
internal static class DiskJobsParser
{
    private static readonly string[] Stages = ["", "preparing", "working", "finishing"];

    public static DiskJobs? Parse(ReadOnlyMemory<byte> utf8, out string reason)
    {
        reason = "the body is not a list of jobs";
        return JsonBody.Read(
            utf8,
            list => new DiskJobs([
                .. list.GetProperty("kvs")
                    .EnumerateArray()
                    .Take(Thresholds.MaxJobsOfDisk)
                    .Select(entry => ReadJob(entry.GetProperty("value").GetBytesFromBase64())),
            ])
        );
    }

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
            job.GetProperty("source_vuid").GetUInt64() >> 32, // the rest is the unit
            state > 0 && state < Stages.Length ? Stages[state] : $"in state {state}",
            target.GetProperty("disk_id").GetUInt64(),
            MemberText.Truncate(target.GetProperty("host").GetString() ?? "", out _)
        );
    }
}
