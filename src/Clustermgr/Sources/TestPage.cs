namespace Clustermgr.Sources;

/// <summary>A page that was raised on request, to test the path to the pager.</summary>
/// <param name="Subject">Differs for each test, so that each is a new alert.</param>
public sealed record TestPage(string Subject, DateTimeOffset RaisedAt)
{
    /// <summary>The value of the label page.</summary>
    public const string Name = "test_page";

    /// <summary>Long enough for a scrape, a rule engine and Alertmanager that each take a minute.</summary>
    public static readonly TimeSpan Duration = TimeSpan.FromMinutes(5);

    /// <summary>True while the page lasts, then false for as long again, and then null.</summary>
    public bool? GetVote(DateTimeOffset now) => now - RaisedAt < 2 * Duration ? now - RaisedAt < Duration : null;
}
