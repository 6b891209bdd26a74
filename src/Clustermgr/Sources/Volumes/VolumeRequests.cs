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

    /// <summary>One batch of all volumes; an empty one is the last.</summary>
    /// <param name="marker">The marker of the previous batch; 0 for the first.</param>
    /// <param name="units">True to read the units as well.</param>
    public static Task<Answer<VolumeBatch>> ListVolumesAsync(
        this ClustermgrClient client,
        ulong marker,
        bool units,
        CancellationToken ct,
        int count = ClustermgrClient.BatchSize
    ) =>
        client.AskAsync(
            units ? VolumesWithUnits : Volumes,
            stop => client.Get<IVolumeReads>().ListAsync(count, ClustermgrClient.GetMarker(marker), stop),
            ct
        );

    /// <summary>The volumes that proxies hold, with their units.</summary>
    public static Task<Answer<VolumeBatch>> ListActiveVolumesAsync(
        this ClustermgrClient client,
        CancellationToken ct
    ) => client.AskAsync(VolumesWithUnits, stop => client.Get<IVolumeReads>().ListByStatusAsync(Active, stop), ct);

    public static Task<Answer<VolumeBatch>> ListUnlockingVolumesAsync(
        this ClustermgrClient client,
        CancellationToken ct
    ) => client.AskAsync(Volumes, stop => client.Get<IVolumeReads>().ListByStatusAsync(Unlocking, stop), ct);
}

/// <summary>/volume/allocated/list must not be added: clustermgr reads a map there without its lock, and an allocation
/// in that moment ends the process.</summary>
public interface IVolumeReads
{
    /// <summary>After the last batch: 200 with a body of no bytes.</summary>
    [Get("/volume/list")]
    Task<HttpResponseMessage> ListAsync(int count, ulong? marker, CancellationToken ct);

    /// <summary>A body of no bytes for none.</summary>
    /// <param name="status">2 active, 3 locked, 4 unlocking.</param>
    [Get("/v2/volume/list")]
    Task<HttpResponseMessage> ListByStatusAsync(int status, CancellationToken ct);
}
