namespace ClustermgrExporter.Tests.Support;

/// <summary>Reads timelines.txt, the golden file of when each incident's alerts fire.</summary>
internal static class TimelineFile
{
    private static readonly string Path = AlertFiles.InRepository("tests/Exporter.Scenarios/Alerts/timelines.txt");
    private static readonly Lock Gate = new();

    private static SortedDictionary<string, string> Sections
    {
        get =>
            new(
                File.ReadAllText(Path)
                    .Split("\n\n")
                    .Select(section => section.Split('\n', 2))
                    .ToDictionary(section => section[0], section => section[1].TrimEnd() + "\n"),
                StringComparer.Ordinal
            );
        set => File.WriteAllText(Path, string.Join('\n', value.Select(section => $"{section.Key}\n{section.Value}")));
    }

    public static IEnumerable<string> Names => Sections.Keys;

    public static void AssertMatches(string incident, AlertTimeline timeline)
    {
        lock (Gate)
        {
            var sections = Sections;
            if (GoldenFile.IsUpdated && sections.GetValueOrDefault(incident) != $"{timeline}")
            {
                sections[incident] = $"{timeline}";
                Sections = sections;
            }
            Assert.Equal(sections.GetValueOrDefault(incident, ""), $"{timeline}");
        }
    }

    public static void Remove(IEnumerable<string> incidents)
    {
        var sections = Sections;
        incidents.ToList().ForEach(incident => sections.Remove(incident));
        Sections = sections;
    }
}
