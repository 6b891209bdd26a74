namespace ClustermgrSimulator.Storage;

/// <summary>The results of a blobnode's data inspection of one disk.</summary>
internal sealed class Inspection
{
    private int _damaged;
    private uint? _volume;

    /// <summary>Shards that a client deleted between their listing and their inspection.</summary>
    public int Deleted { get; set; }

    /// <summary>The id of the first deleted shard. Damaged shards have lower ids.</summary>
    public const int FirstDeleted = 10_000_000;

    public int ProgressPercent { get; private set; }

    /// <param name="volume">The volume of all damaged shards; null to spread them over the disk's units.</param>
    public void Finish(int damaged, uint? volume = null) =>
        (_damaged, _volume, ProgressPercent) = (damaged, volume, 100);

    public void Reset() => (_damaged, Deleted, ProgressPercent) = (0, 0, 0);

    /// <summary>Master has one count for the disk. v3.5 has a series for each shard that could not be read.</summary>
    public void WriteMetrics(StringBuilder text, string diskLabels, ServerVersion version, IEnumerable<uint> volumes)
    {
        const string Name = "blobstore_blobnode_data_inspect";
        if (version >= ServerVersion.Master)
        {
            text.Append(CultureInfo.InvariantCulture, $"{Name}{{{diskLabels}}} {_damaged}\n");
            return;
        }
        uint[]? affected = null;
        for (var shard = 0; shard < _damaged + Deleted; shard++)
        {
            affected ??= _volume is { } only ? [only] : [.. volumes.DefaultIfEmpty()];
            var vuid = ((ulong)affected[shard % affected.Length] << 32) + 1;
            var id = shard < _damaged ? shard : FirstDeleted + shard;

            // A deletion during the read itself punches a hole into the data.
            var error = shard <= _damaged ? "crc32block: mismatched checksum" : "file does not exist";
            text.Append(
                CultureInfo.InvariantCulture,
                $"{Name}{{bid=\"{id}\",{diskLabels},error=\"{error}\",vuid=\"{vuid}\"}} 1\n"
            );
        }
    }
}
