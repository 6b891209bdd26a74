namespace ClustermgrExporter.Documents;

/// <summary>How close unavailable disks have brought volumes to data loss.</summary>
internal sealed class RiskDocument(VolumeRisk risk)
{
    /// <summary>Why the risk is unknown; "" if it is known.</summary>
    public string Unknown => $"{risk.Doubt}";

    public int UnavailableDisks => risk.Disks.Count;

    /// <summary>Null while no volume is known to have lost a unit.</summary>
    public int? UnitsLeft => risk.Worst?.Left;

    public long Volumes => risk.Worst?.Volumes ?? 0;
    public bool Bound => risk.Worst?.IsBound is true;
}

/// <summary>The last complete scan of the volumes.</summary>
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

    /// <summary>Volumes whose code mode this program does not know.</summary>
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

    /// <summary>The volumes that can lose the fewest further units, at most 20.</summary>
    public IEnumerable<WorstVolumeDocument> Worst => scan.Worst.Select(WorstVolumeDocument.Create);
}

/// <param name="Missing">Units that cannot be read.</param>
/// <param name="DataLeft">Units that may still be lost without data loss; −1 if data may already be lost; null for an
/// unknown code mode.</param>
/// <param name="WritesLeft">The same, before writes stop.</param>
internal sealed record VolumeCountDocument(string CodeMode, int Missing, long Volumes, int? DataLeft, int? WritesLeft);

internal sealed record WorstVolumeDocument(string Id, string CodeMode, int Missing)
{
    public static WorstVolumeDocument Create(DamagedVolume volume) =>
        new(JsonText.FormatId(volume.Id), volume.Damage.ModeName, volume.Damage.Missing);
}

/// <summary>Free chunks by host, from the last listing of the normal disks.</summary>
internal sealed class HostChunksDocument(ClusterSnapshot snapshot, HostChunks chunks, long median)
{
    public string At => JsonText.FormatTime(snapshot.ToWallClock(chunks.At));

    /// <summary>Number of hosts with writable disks.</summary>
    public int Hosts => chunks.Hosts.Values.Count(host => host.Disks > 0);

    public long MedianFree => median;

    /// <summary>Hosts with less than a tenth of the median.</summary>
    public int Sparse => chunks.Sparse.Length;

    /// <summary>The sparse hosts with the fewest free chunks, at most 64.</summary>
    public IEnumerable<HostSpaceDocument> Fullest =>
        chunks
            .Sparse.Take(Thresholds.MaxSparseHosts)
            .Select(host => new HostSpaceDocument(host.Host, host.Idc, host.Disks, host.Free));
}

/// <param name="Disks">Number of writable disks.</param>
/// <param name="Free">Free chunks.</param>
internal sealed record HostSpaceDocument(string Host, string Idc, int Disks, long Free);
