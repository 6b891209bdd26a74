namespace Clustermgr.Sources.Disks;

/// <summary>The failing disks of one blobnode that it does not mark as broken while other hosts have broken disks. It
/// only makes them read-only, and reports their number without their ids.</summary>
/// <param name="Candidates">The disks among which they are; empty if the host's disks could not be listed.</param>
public sealed record HeldBackDisks(string Host, int Count, ImmutableArray<DiskReading> Candidates)
{
    public bool AreIdentified => Candidates.Length == Count;

    public ImmutableArray<DiskReading> Identified => AreIdentified ? Candidates : [];

    public string HostName => Host.Split("://")[^1];

    /// <param name="inService">The disks of the host that clustermgr lists as normal.</param>
    public static HeldBackDisks Create(string host, int count, ImmutableArray<DiskReading> inService)
    {
        var readOnly = inService.RemoveAll(disk => !disk.Readonly);
        return new(host, count, readOnly.Length >= count ? readOnly : inService);
    }

    /// <summary>Leaves out the candidates that have been marked broken since the blobnode was read.</summary>
    public HeldBackDisks Without(DiskRecords disks)
    {
        var left = Candidates.RemoveAll(disk => disks.HasLeftService(disk.Id));
        return new(Host, Count - (Candidates.Length - left.Length), left);
    }
}
