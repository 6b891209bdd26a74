namespace ClustermgrExporter.Tests.History;

public sealed class ThrottledLogTests
{
    private readonly PollingFixture _polled = new();
    private bool _down;

    public ThrottledLogTests()
    {
        _polled.Members.Instead = (member, _, _) =>
            _down && member == "c" ? throw ScriptedMembers.Refused : Task.FromResult<(int, string)?>(null);
        _polled.Start().Run(20);
        _polled.Log.Clear();
    }

    [Fact]
    public void FlappingMemberIsRateLimitedInTheLogAndItsFinalStateIsLogged()
    {
        for (var cycle = 0; cycle < 180; cycle++)
        {
            Flap();
        }
        var lines = LinesContaining("member ");
        // Startup counts as the first change. The 360 further changes produce five lines, and then one line every ten
        // minutes.
        Assert.InRange(lines.Count, 9, 11);
        Assert.EndsWith(
            "; it changed 6 times within ten minutes; further changes are logged once in ten minutes",
            lines[4],
            StringComparison.Ordinal
        );
        Assert.All(lines.Skip(5), line => Assert.Matches("; the last of [56][0-9] changes within ten minutes$", line));

        _down = true;
        _polled.Run(20 * 60);
        Assert.StartsWith("Warning: member down", LinesContaining("member ")[^1], StringComparison.Ordinal);
    }

    [Fact]
    public void LogRateLimitIsLiftedAfterAQuietPeriod()
    {
        for (var cycle = 0; cycle < 5; cycle++)
        {
            Flap();
        }
        _polled.Run(21 * 60);
        _polled.Log.Clear();

        Flap();

        Assert.Collection(
            LinesContaining("member "),
            line => Assert.Matches("^Warning: member down after being up for 2[0-9]m[0-9]+s; refused: .*[^s]$", line),
            line =>
                Assert.Matches(
                    @"^Information: member up again as node 3; it was down for [0-9]+s \(last error: refused\)$",
                    line
                )
        );
    }

    /// <summary>A reload that changes or removes the cluster discards its change log, so suppressed changes must be
    /// logged first.</summary>
    [Fact]
    public async Task SuppressedLastStateIsLoggedWhenPollingStops()
    {
        for (var cycle = 0; cycle < 10; cycle++)
        {
            Flap();
        }
        Assert.StartsWith("Warning: member down", LinesContaining("member ")[^1], StringComparison.Ordinal);

        await _polled.Registry.StopAsync();

        Assert.Matches(
            "^Information: member up .*; the last of [0-9]+ changes within ten minutes$",
            LinesContaining("member ")[^1]
        );
    }

    [Fact]
    public void RateLimitOfOneMemberDoesNotSuppressAnotherMembersChanges()
    {
        for (var cycle = 0; cycle < 10; cycle++)
        {
            Flap();
        }
        _polled.Log.Clear();
        _polled.Members.Instead = (member, _, _) =>
            member == "b" ? throw ScriptedMembers.Refused : Task.FromResult<(int, string)?>(null);

        _polled.Run(10);

        Assert.StartsWith("Warning: member down", Assert.Single(LinesContaining("member ")), StringComparison.Ordinal);
    }

    /// <summary>Takes member c down for ten seconds, and then up for ten seconds.</summary>
    private void Flap()
    {
        _down = true;
        _polled.Run(10);
        _down = false;
        _polled.Run(10);
    }

    private List<string> LinesContaining(string what) =>
        [.. _polled.Log.Lines.Where(line => line.Contains(what, StringComparison.Ordinal))];
}
