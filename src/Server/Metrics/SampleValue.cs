namespace ClustermgrExporter.Metrics;

/// <summary>The value of a sample, which may be absent. Integers are not converted to double, so that a raft term above
/// 2^53 is not rounded.</summary>
internal readonly struct SampleValue(Int128? integer, double? real)
{
    /// <summary>A buffer size that fits any formatted value, such as -2.2250738585072014E-308.</summary>
    public const int MaxLength = 32;

    public bool IsAbsent => integer is null && real is null;

    public static implicit operator SampleValue(ulong? value) => new(value, null);

    public static implicit operator SampleValue(long? value) => new(value, null);

    public static implicit operator SampleValue(double? value) => new(null, value);

    public static implicit operator SampleValue(bool? value) => new(value is { } known ? (known ? 1 : 0) : null, null);

    /// <summary>Converts a time to Unix seconds with millisecond precision.</summary>
    public static SampleValue Time(DateTimeOffset? at) => at?.ToUnixTimeMilliseconds() / 1000.0;

    public double ToDouble() => real ?? (double)integer!.Value;

    /// <summary>Formats a present value into a buffer of <see cref="MaxLength"/> bytes. Returns the length.</summary>
    public int Write(Span<byte> target)
    {
        int written;
        _ = real is { } number
            ? number.TryFormat(target, out written, default, CultureInfo.InvariantCulture)
            : integer!.Value.TryFormat(target, out written, default, CultureInfo.InvariantCulture);
        return written;
    }
}
