namespace ClustermgrExporter.Tests.Support;

/// <summary>The tiers of tests/run-all.sh. The variable TIER selects both the tests, by their trait of the same name,
/// and the number of cases that a <see cref="Sweep"/> plays.</summary>
public static class Tier
{
    public const string Name = "Tier";

    public const string Ci = "ci";
    public const string Sweeps = "sweeps";
    public const string Explore = "explore";
    public const string Night = "night";
    public const string Release = "release";

    public static string Current => Environment.GetEnvironmentVariable("TIER") ?? Ci;

    /// <summary>A test in one process runs in every tier, unless it is marked for the sweeps.</summary>
    public static TraitFilter SelectInProcess() =>
        Current switch
        {
            Sweeps or Release => new([], []),
            Explore => new([Explore], []),
            _ => new([], [Sweeps]),
        };

    /// <summary>An end-to-end test runs only for a release, unless it is marked for another tier.</summary>
    public static TraitFilter SelectEndToEnd() =>
        Current switch
        {
            Release => new([], [Night]),
            Night => new([Night], []),
            Sweeps => new([Ci, Sweeps], []),
            _ => new([Ci], []),
        };
}

/// <param name="Only">A test must be marked for one of these tiers; empty to allow any test.</param>
public sealed record TraitFilter(string[] Only, string[] Except);
