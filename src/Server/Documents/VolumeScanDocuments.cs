namespace ClustermgrExporter.Documents;

/// <summary>How close volumes are to data loss because of unavailable disks.</summary>
internal sealed class RiskDocument(VolumeRisk risk)
{
    /// <summary>Why the risk cannot be determined; empty if it is known.</summary>
    public string Unknown => $"{risk.UnknownReason}";

    public int UnavailableDisks => risk.Disks.Count;

    /// <summary>How many more units the worst volume can lose; null if no volume is known to have lost a
    /// unit.</summary>
    public int? UnitsLeft => risk.Worst?.Left;

    public long Volumes => risk.Worst?.Volumes ?? 0;
    public bool Bound => risk.Worst?.IsWorstCase is true;
}

internal sealed class VolumeScanDocument(ClusterSnapshot snapshot, VolumeScan scan)
{
    public string At => JsonText.FormatTime(snapshot.ToWallClock(scan.At));
    public double Seconds => Math.Round((scan.At - scan.BeganAt).TotalSeconds, 3);
    public int Pages => scan.Batches;
    public long Bytes => scan.Bytes;
    public long Volumes => scan.Volumes;
    public long Degraded => scan.Degraded;
    public long NothingLeft => scan.CountWithDataLeft(left => left <= 0);
    public long OneLeft => scan.CountWithDataLeft(left => left == 1);

    public long Unknown => scan.Unknown;

    public IEnumerable<VolumeCountDocument> Counts =>
        from count in scan.OrderedCounts
        let damage = count.Key
        select new VolumeCountDocument(
            damage.ModeName,
            damage.Missing,
            count.Value,
            damage.DataLeft,
            damage.WritesLeft
        );

    /// <summary>The volumes that are closest to data loss, at most 20.</summary>
    public IEnumerable<WorstVolumeDocument> Worst => scan.Worst.Select(WorstVolumeDocument.Create);
}

/// <param name="Missing">The number of unreadable units per volume.</param>
/// <param name="DataLeft">How many more units can be lost without data loss; −1 if data may already be lost; null for
/// an unknown code mode.</param>
/// <param name="WritesLeft">How many more units can be lost before writes fail.</param>
internal sealed record VolumeCountDocument(string CodeMode, int Missing, long Volumes, int? DataLeft, int? WritesLeft);

internal sealed record WorstVolumeDocument(string Id, string CodeMode, int Missing)
{
    public static WorstVolumeDocument Create(DamagedVolume volume) =>
        new(JsonText.FormatId(volume.Id), volume.Damage.ModeName, volume.Damage.Missing);
}

/// <summary>Free chunks by host, from the last listing of the disks in normal state.</summary>
internal sealed class HostChunksDocument(ClusterSnapshot snapshot, HostChunks chunks, long median)
{
    public string At => JsonText.FormatTime(snapshot.ToWallClock(chunks.At));

    public int Hosts => chunks.Hosts.Values.Count(host => host.Disks > 0);

    public long MedianFree => median;

    /// <summary>The number of hosts with less than a tenth of the median number of free chunks.</summary>
    public int Sparse => chunks.Sparse.Length;

    /// <summary>The hosts counted in <see cref="Sparse"/>, fewest free chunks first, at most 64.</summary>
    public IEnumerable<HostSpaceDocument> Fullest =>
        chunks
            .Sparse.Take(Thresholds.MaxSparseHosts)
            .Select(host => new HostSpaceDocument(host.Host, host.Idc, host.Disks, host.Free));
}

internal sealed record HostSpaceDocument(string Host, string Idc, int Disks, long Free);
