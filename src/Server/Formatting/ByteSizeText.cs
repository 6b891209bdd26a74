using Clustermgr.Formatting;

namespace ClustermgrExporter.Formatting;

internal static class ByteSizeText
{
    public const int MinBytes = 64 << 10;
    public const int MaxBytes = 256 << 20;

    private static readonly string[] Units = ["B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB"];

    private static readonly (string Suffix, int Shift)[] Suffixes = [("KiB", 10), ("MiB", 20), ("", 0)];

    public static string Format(long bytes)
    {
        var size = (double)bytes;
        var unit = 0;
        for (; Math.Abs(size) >= 1024 && unit < Units.Length - 1; unit++)
        {
            size /= 1024;
        }
        return string.Create(CultureInfo.InvariantCulture, $"{size:0.#} {Units[unit]}");
    }

    /// <summary>Parses 8388608, 8192KiB or 8MiB.</summary>
    public static Parsed<int?> Parse(string text) => Parse(text, MinBytes, MaxBytes);

    /// <summary>Parses a size between the given limits in bytes, which must be multiples of 1 KiB.</summary>
    public static Parsed<int?> Parse(string text, int min, int max)
    {
        var (suffix, shift) = Suffixes.First(unit => text.EndsWith(unit.Suffix, StringComparison.Ordinal));
        return !long.TryParse(text[..^suffix.Length], NumberStyles.None, CultureInfo.InvariantCulture, out var number)
                ? new Invalid($"{Quoted.From(text)} is not a size; write bytes, KiB or MiB, such as 8388608 or 8MiB")
            : number < min >> shift || number > max >> shift
                ? new Invalid($"{Quoted.From(text)} is out of bounds; it must be from {min >> 10}KiB to {max >> 20}MiB")
            : (int)number << shift;
    }
}
