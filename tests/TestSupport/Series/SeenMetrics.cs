namespace ClustermgrExporter.Tests.Support;

/// <summary>Saves the /metrics output that tests render to the directory in CLUSTERMGR_TEST_PAGES, if set, so that
/// promtool can check it afterwards. Output is saved only if it has a new line (ignoring digits) or a new order of
/// families, because promtool does not check the values.</summary>
internal static partial class SeenMetrics
{
    private static readonly string? Folder = Environment.GetEnvironmentVariable("CLUSTERMGR_TEST_PAGES");

    private static readonly HashSet<string> Known = new(StringComparer.Ordinal);

    public static void Keep(ReadOnlySpan<byte> page)
    {
        if (Folder is null || page.IsEmpty)
        {
            return;
        }
        var lines = Digits().Replace(Encoding.UTF8.GetString(page), "0").Split('\n');
        var order = string.Concat(lines.Where(line => line.StartsWith("# TYPE ", StringComparison.Ordinal)));
        lock (Known)
        {
            var known = Known.Count;
            Known.UnionWith(lines);
            Known.Add(order);
            if (Known.Count > known)
            {
                File.WriteAllBytes(Path.Combine(Folder, $"{known}.txt"), page.ToArray());
            }
        }
    }

    public static void Keep(string page) => Keep(Encoding.UTF8.GetBytes(page));

    [GeneratedRegex("[0-9]+")]
    private static partial Regex Digits();
}
