namespace Clustermgr.Sources.Access;

/// <summary>How long the writes and the reads of clients took.</summary>
public sealed record Durations(Histogram Writes, Histogram Reads)
{
    public static readonly Durations None = new(Histogram.Empty, Histogram.Empty);

    /// <summary>True for the time that this cluster's requests spent on blobnodes, which CubeFS reports since v3.6.0.
    /// False for whole responses, to the clients of any cluster.</summary>
    public bool AreOnBlobnodes { get; init; }

    public bool IsEmpty => Writes.Count == 0 && Reads.Count == 0;

    public Durations Add(Durations other) => new(Writes.Add(other.Writes), Reads.Add(other.Reads));

    /// <summary>Returns null if the two readings cannot be of the same counters.</summary>
    internal Durations? Since(Durations earlier)
    {
        var added = this with { Writes = Writes.Since(earlier.Writes), Reads = Reads.Since(earlier.Reads) };
        return
            (earlier.IsEmpty || AreOnBlobnodes == earlier.AreOnBlobnodes)
            && added.Writes.IsPlausible
            && added.Reads.IsPlausible
            ? added
            : null;
    }
}
