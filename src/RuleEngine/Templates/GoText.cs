namespace ClustermgrExporter.RuleEngine.Templates;

/// <summary>Formats values as Go's fmt package does, so that alert texts equal those from Prometheus.</summary>
internal static class GoText
{
    /// <summary>Go's %v: the shortest text that round-trips, with an exponent below 1e-4 and from 1e6 up.</summary>
    public static string FormatShortest(double value) =>
        FormatSpecial(value)
        ?? (
            Math.Abs(value) is >= 1e-4 and < 1e6
                ? value.ToString("R", CultureInfo.InvariantCulture)
                : Enumerable
                    .Range(0, 17)
                    .Select(decimals => value.ToString($"e{decimals}", CultureInfo.InvariantCulture))
                    .First(text => double.Parse(text, CultureInfo.InvariantCulture) == value)
                    // .NET writes three exponent digits, and Go writes two.
                    .Replace("e+0", "e+", StringComparison.Ordinal)
                    .Replace("e-0", "e-", StringComparison.Ordinal)
        );

    /// <summary>Formats a number like Go's %.Ng, where N is <paramref name="digits"/>.</summary>
    public static string FormatSignificant(double value, int digits) =>
        FormatSpecial(value) ?? value.ToString($"g{digits}", CultureInfo.InvariantCulture);

    /// <summary>Formats a number like Go's %.Nf, where N is <paramref name="decimals"/>.</summary>
    public static string FormatFixed(double value, int decimals) =>
        FormatSpecial(value) ?? value.ToString($"F{decimals}", CultureInfo.InvariantCulture);

    /// <summary>Formats a number like Go's %.Ne, where N is <paramref name="decimals"/>.</summary>
    public static string FormatExponent(double value, int decimals) =>
        FormatSpecial(value) ?? value.ToString($"0.{new string('0', decimals)}e+00", CultureInfo.InvariantCulture);

    /// <summary>Applies the flags and the width of a printf format, such as "+08" in %+08.2f.</summary>
    public static string Pad(string text, string flags, int width, bool isNumber)
    {
        var digits = isNumber ? text.TrimStart('+', '-') : text;
        var sign = text[..^digits.Length];
        if (isNumber && sign.Length == 0)
        {
            sign =
                flags.Contains('+') ? "+"
                : flags.Contains(' ') ? " "
                : "";
        }
        return flags.Contains('-') ? (sign + digits).PadRight(width)
            : flags.Contains('0') ? sign + digits.PadLeft(Math.Max(0, width - sign.Length), '0')
            : (sign + digits).PadLeft(width);
    }

    /// <summary>Quotes a string like Go's %q.</summary>
    public static string Quote(string text)
    {
        var escaped = new StringBuilder(text)
            .Replace("\\", "\\\\")
            .Replace("\"", "\\\"")
            .Replace("\n", "\\n")
            .Replace("\r", "\\r")
            .Replace("\t", "\\t");
        return $"\"{escaped}\"";
    }

    private static string? FormatSpecial(double value) =>
        double.IsNaN(value) ? "NaN"
        : double.IsPositiveInfinity(value) ? "+Inf"
        : double.IsNegativeInfinity(value) ? "-Inf"
        : value == 0 ? "0"
        : null;
}
