using Clustermgr.Client;
using Clustermgr.Parsing;
using Clustermgr.Sources.Volumes;
using static Clustermgr.Client.ClustermgrClient;

namespace Clustermgr.Sources.Disks;

public static class DiskRequests
{
    private const int Normal = 1;

    private static readonly ResponseFormat<DiskBatch> Disks = new(DiskBatchParser.Parse);
    private static readonly ResponseFormat<DiskBatch> DisksWithChunks = new(DiskBatchParser.ParseWithChunks);
    private static readonly ResponseFormat<DiskJobs> Jobs = new("the body is not a list of jobs", body =>
        JsonBody.Read(body, DiskJobsParser.Read)
    );
    private static readonly ResponseFormat<UnitList> Units = new(UnitList.Parse);

    extension(ClustermgrClient client)
    {
        private IDiskReads Reads => client.Get<IDiskReads>();

        /// <summary>Lists one batch of the disks in a state. Dropping is a flag rather than a status in clustermgr, and
        /// has a separate, unpaginated endpoint.</summary>
        public Task<Answer<DiskBatch>> ListDisksAsync(DiskState kind, ulong marker, CancellationToken ct) =>
            kind == DiskState.Dropping
                ? client.AskAsync("/disk/droppinglist", Disks, client.Reads.ListDroppingAsync, ct)
                : client.AskAsync(
                    $"/disk/list?status={GetStatus(kind)}",
                    Disks,
                    client.List(GetStatus(kind), marker),
                    ct
                );

        /// <summary>Lists the normal disks of one blobnode, which always fit in one batch.</summary>
        public Task<Answer<DiskBatch>> ListNormalDisksAsync(string host, CancellationToken ct) =>
            client.AskAsync("/disk/list?host=HOST", Disks, client.List(Normal, 0, host), ct);

        /// <summary>Lists one batch of normal disks, with chunk counts. Pass marker 0 for the first batch.</summary>
        public Task<Answer<DiskBatch>> ListNormalDisksAsync(ulong marker, CancellationToken ct) =>
            client.AskAsync("/disk/list?status=1", DisksWithChunks, client.List(Normal, marker), ct);

        /// <summary>Lists the disks, in any state, whose IDs are higher than <paramref name="known"/>.</summary>
        public Task<Answer<DiskBatch>> ListNewDisksAsync(ulong known, CancellationToken ct) =>
            client.AskAsync("/disk/list", Disks, client.List(null, known), ct);

        public Task<Answer<DiskBatch>> ListShardnodeDisksAsync(DiskState kind, ulong marker, CancellationToken ct) =>
            client.AskAsync(
                ShardnodeDisks.Request,
                Disks,
                stop => client.Reads.ListOfShardnodesAsync(GetStatus(kind), BatchSize, GetMarker(marker), stop),
                ct
            );

        public Task<Answer<UnitList>> ListUnitsAsync(ulong disk, CancellationToken ct) =>
            client.AskAsync("/volume/unit/list", Units, stop => client.Reads.ListUnitsAsync(disk, stop), ct);

        /// <summary>Lists the first few scheduler jobs of a disk. The task is disk_repair or disk_drop.</summary>
        public Task<Answer<DiskJobs>> ListJobsAsync(string task, ulong disk, CancellationToken ct) =>
            client.AskAsync(
                "/kv/list",
                Jobs,
                stop => client.Reads.ListValuesAsync($"{task}-{disk}-", Thresholds.MaxJobsOfDisk, stop),
                ct
            );

        private SendRequest List(int? status, ulong marker, string? host = null) =>
            stop => client.Reads.ListAsync(status, BatchSize, GetMarker(marker), host, stop);
    }

    private static int GetStatus(DiskState kind) =>
        kind switch
        {
            DiskState.Broken => 2,
            DiskState.Repairing => 3,
            DiskState.Repaired => 4,
            DiskState.Dropped => 5,
            _ => Normal,
        };
}
