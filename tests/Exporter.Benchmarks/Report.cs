namespace ClustermgrExporter.Benchmarks;

/// <summary>Formats and prints benchmark results.</summary>
internal static class Report
{
    /// <summary>Prints a line. The build uses the invariant culture, so number formats do not depend on the
    /// locale.</summary>
    public static void Line(string text) => Console.WriteLine(text);

    /// <summary>Formats a count with its noun, as in "1 cluster" or "3 clusters".</summary>
    public static string Count(int count, string thing) => $"{count} {thing}{(count == 1 ? "" : "s")}";

    public static string Mib(double kib) => string.Create(CultureInfo.InvariantCulture, $"{kib / 1024:0.0} MiB");
}
