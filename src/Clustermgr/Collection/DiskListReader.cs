using Clustermgr.Client;
using Clustermgr.Sources;
using Clustermgr.Sources.Disks;

namespace Clustermgr.Collection;

/// <summary>Reads a list of disks, batch by batch.</summary>
internal static class DiskListReader
{
    public static async Task<(Outcome?, DiskList?)> ReadAsync(
        DiskState kind,
        ReadRound round,
        Func<ClustermgrClient, ulong, Task<Answer<DiskBatch>>> readBatch
    )
    {
        var rows = ImmutableArray.CreateBuilder<DiskReading>();
        ulong marker = 0;
        var markers = new HashSet<ulong>();
        var cuts = 0;
        while (true)
        {
            var from = marker;
            var answer = await round.AskAsync(client => readBatch(client, from));
            if (answer is not { Value: { } batch, At: var at })
            {
                return (answer?.Outcome, null);
            }
            rows.AddRange(batch.Disks);
            cuts += batch.Cuts;
            // Even the last batch has a marker, so only an empty batch ends the list. A repeated marker would loop
            // forever, so the list is then reported as truncated.
            var ended = kind == DiskState.Dropping || batch.Disks.IsEmpty;
            if (ended || rows.Count > Thresholds.MaxListedDisks || !markers.Add(batch.Marker))
            {
                return (Outcome.Ok, new DiskList(at, rows.DrainToImmutable(), !ended) { Cuts = cuts });
            }
            marker = batch.Marker;
        }
    }
}
