namespace ClustermgrExporter.Scenarios.Sites.Harness;

/// <param name="Alerts">The alerts without a fault, as incidents.txt writes them.</param>
/// <param name="WhyUnsafe">Why stopping a blobnode is not safe even without a fault; null if it is safe.</param>
internal sealed record Site(string Name, string Alerts, string Events, string Settings, string? WhyUnsafe);

/// <param name="Moment">A time at which the fault is present.</param>
internal sealed record SiteFault(string Name, string Lasts, TimeSpan Moment, string Events);

internal sealed record SitePair(Site Site, SiteFault Fault)
{
    public string Name => $"{Site.Name}/{Fault.Name}";
}

/// <summary>Allows some pairs to break a rule.</summary>
/// <param name="Pairs">site/fault, where * stands for all sites or all faults.</param>
internal sealed record SiteExemption(string Pairs, SiteRule Rule, bool IsDefect, string Reason)
{
    public bool Covers(SitePair pair) =>
        Pairs == pair.Name || Pairs == $"{pair.Site.Name}/*" || Pairs == $"*/{pair.Fault.Name}";
}

/// <summary>Parses sites.txt. The format is described in that file.</summary>
internal static class SiteTable
{
    private static readonly ILookup<string, string[]> Rows = Read();

    public static Site[] Sites { get; } =
    [
        .. Rows["sites"]
            .Select(row => new Site(
                row[0],
                row[1],
                row[2],
                row.ElementAtOrDefault(3) ?? "",
                row.ElementAtOrDefault(4)
            )),
    ];

    public static SiteFault[] Faults { get; } =
    [.. Rows["faults"].Select(row => new SiteFault(row[0], row[1], IncidentRun.Time(row[2]), row[3]))];

    public static SitePair[] Pairs { get; } =
    [.. from site in Sites from fault in Faults select new SitePair(site, fault)];

    public static SiteExemption[] Exemptions { get; } = [.. Rows["exceptions"].Select(ReadExemption)];

    public static Site Plain => Sites[0];

    public static SiteFault Nothing => Faults[0];

    public static TimeSpan FaultsBegin => TimeSpan.FromMinutes(12);

    private static SiteExemption ReadExemption(string[] row) =>
        row is [var pairs, var rule, ("imposed" or "defect") and var kind, { Length: > 0 } reason]
            ? new(pairs, Enum.Parse<SiteRule>(rule), kind == "defect", reason)
            : throw new FormatException(string.Join(" | ", row));

    private static ILookup<string, string[]> Read()
    {
        var (section, rows) = ("", new List<(string Section, string[] Columns)>());
        foreach (var line in File.ReadLines(AlertFiles.InRepository("tests/Exporter.Scenarios/Sites/sites.txt")))
        {
            if (line is ['[', .. var name, ']'])
            {
                section = name;
            }
            else if (line is not ("" or ['#', ..]))
            {
                rows.Add((section, line.Split('|', StringSplitOptions.TrimEntries)));
            }
        }
        return rows.ToLookup(row => row.Section, row => row.Columns);
    }
}
