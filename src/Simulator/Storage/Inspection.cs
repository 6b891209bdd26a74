namespace ClustermgrSimulator.Storage;

/// <summary>The results of a blobnode's data inspection of one disk.</summary>
internal sealed class Inspection
{
    private const string Name = "blobstore_blobnode_data_inspect";

    /// <summary>The gauge of the whole disk, which only an inspection or a start brings up to date.</summary>
    private int _inspected;
    private uint? _volume;

    /// <summary>Shards that a client deleted between their listing and their inspection.</summary>
    public int Deleted { get; set; }

    /// <summary>The id of the first deleted shard. Damaged shards have lower ids.</summary>
    public const int FirstDeleted = 10_000_000;

    public int ProgressPercent { get; private set; }

    public int Damaged { get; private set; }

    /// <param name="volume">The volume of all damaged shards; null to spread them over the disk's units.</param>
    public void Finish(int damaged, uint? volume = null) =>
        (Damaged, _inspected, _volume, ProgressPercent) = (damaged, damaged, volume, 100);

    /// <summary>Reads of clients find bad shards, or the blobnode rebuilds them, without an inspection.</summary>
    public void Track(int damaged) => Damaged = damaged;

    public void Restart(bool keepsBadShards)
    {
        _inspected = Damaged;
        if (!keepsBadShards)
        {
            Reset();
        }
    }

    public void Reset() => (Damaged, _inspected, Deleted, ProgressPercent) = (0, 0, 0, 0);

    public void WriteMetrics(StringBuilder text, string diskLabels, SimulatorOptions options, IEnumerable<uint> volumes)
    {
        if (options.Has(Difference.StoredBadShards))
        {
            WriteGauges(text, diskLabels, volumes);
            return;
        }

        if (!options.Has(Difference.SeriesPerBadShard))
        {
            text.Append(CultureInfo.InvariantCulture, $"{Name}{{{diskLabels}}} {Damaged}\n");
            return;
        }
        uint[]? affected = null;
        for (var shard = 0; shard < Damaged + Deleted; shard++)
        {
            affected ??= _volume is { } only ? [only] : [.. volumes.DefaultIfEmpty()];
            var vuid = ((ulong)affected[shard % affected.Length] << 32) + 1;
            var id = shard < Damaged ? shard : FirstDeleted + shard;

            // A deletion during the read itself punches a hole into the data.
            var error = shard <= Damaged ? "crc32block: mismatched checksum" : "file does not exist";
            text.Append(
                CultureInfo.InvariantCulture,
                $"{Name}{{bid=\"{id}\",{diskLabels},error=\"{error}\",vuid=\"{vuid}\"}} 1\n"
            );
        }
    }

    /// <summary>Both gauges are absent at 0.</summary>
    private void WriteGauges(StringBuilder text, string diskLabels, IEnumerable<uint> volumes)
    {
        if (_inspected > 0)
        {
            text.Append(CultureInfo.InvariantCulture, $"{Name}_bad_shard_by_disk{{{diskLabels}}} {_inspected}\n");
        }

        uint[] affected =
            Damaged == 0 ? []
            : _volume is { } only ? [only]
            : [.. volumes.Take(Damaged).DefaultIfEmpty()];
        foreach (var (index, volume) in affected.Index())
        {
            var labels = $"{diskLabels},vuid=\"{((ulong)volume << 32) + 1}\"";
            text.Append(
                CultureInfo.InvariantCulture,
                $"{Name}_bad_shard_by_chunk{{{labels}}} {(Damaged + index) / affected.Length}\n"
            );
        }
    }
}
