using Clustermgr.Client;
using Refit;

namespace Clustermgr.Sources.Volumes;

public static class VolumeRequests
{
    private const int Active = 2,
        Unlocking = 4;

    private static readonly ResponseFormat<VolumeBatch> Volumes = new(VolumeBatchParser.Parse)
    {
        WhenEmpty = VolumeBatch.Empty,
    };
    private static readonly ResponseFormat<VolumeBatch> VolumesWithUnits = new(VolumeBatchParser.ParseWithUnits)
    {
        WhenEmpty = VolumeBatch.Empty,
    };

    /// <summary>Clustermgr lists all active volumes in one response, of one to three KB for each.</summary>
    private static readonly ResponseFormat<VolumeBatch> ActiveVolumes = new(VolumeBatchParser.ParseOneByOne)
    {
        WhenEmpty = VolumeBatch.Empty,
        HeapBytesPerByte = 12,
    };

    extension(ClustermgrClient client)
    {
        /// <summary>Lists one batch of volumes. Pass marker 0 for the first batch; an empty batch ends the
        /// list.</summary>
        /// <param name="units">True to parse the units as well.</param>
        public Task<Answer<VolumeBatch>> ListVolumesAsync(
            ulong marker,
            bool units,
            CancellationToken ct,
            int count = ClustermgrClient.BatchSize
        ) =>
            client.AskAsync(
                "/volume/list",
                units ? VolumesWithUnits : Volumes,
                stop => client.Get<IVolumeReads>().ListAsync(count, ClustermgrClient.GetMarker(marker), stop),
                ct
            );

        /// <summary>Lists the volumes that are allocated to proxies, with their units.</summary>
        public Task<Answer<VolumeBatch>> ListActiveVolumesAsync(CancellationToken ct) =>
            client.AskAsync(
                "/v2/volume/list?status=2",
                ActiveVolumes,
                stop => client.Get<IVolumeReads>().ListByStatusAsync(Active, stop),
                ct
            );

        public Task<Answer<VolumeBatch>> ListUnlockingVolumesAsync(CancellationToken ct) =>
            client.AskAsync(
                "/v2/volume/list?status=4",
                Volumes,
                stop => client.Get<IVolumeReads>().ListByStatusAsync(Unlocking, stop),
                ct
            );
    }
}

/// <summary>Never add /volume/allocated/list: its handler reads a map without a lock, so a concurrent allocation
/// crashes clustermgr.</summary>
public interface IVolumeReads
{
    /// <summary>After the last batch, clustermgr returns 200 with an empty body.</summary>
    [Get("/volume/list")]
    Task<HttpResponseMessage> ListAsync(int count, ulong? marker, CancellationToken ct);

    /// <summary>Returns an empty body if no volume has the status: 2 active, 3 locked or 4 unlocking.</summary>
    [Get("/v2/volume/list")]
    Task<HttpResponseMessage> ListByStatusAsync(int status, CancellationToken ct);
}
