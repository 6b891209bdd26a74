using ClustermgrExporter.Terminal;

namespace ClustermgrExporter.Tests.Terminal;

public sealed class TerminalFormatTests
{
    [Fact]
    public void TimesAreLocalOnATerminalAndUtcInAPipe()
    {
        var noon = new DateTimeOffset(2026, 1, 2, 23, 30, 0, TimeSpan.Zero);
        var local = TerminalFormat.Pipe with
        {
            Zone = TimeZoneInfo.CreateCustomTimeZone("here", TimeSpan.FromHours(1), "here", "here"),
        };

        Assert.Equal("2026-01-02 23:30:00 UTC", TerminalFormat.Pipe.FormatTime(noon));
        Assert.Equal("2026-01-03 00:30:00 +01:00", local.FormatTime(noon));
        Assert.Equal("00:30:00 +01:00", local.FormatTime(noon, noon.AddHours(5)));
        Assert.Equal("2026-01-03 00:30:00 +01:00", local.FormatTime(noon, noon.AddHours(24)));
    }

    [Theory]
    [InlineData(80, null, "", true)]
    [InlineData(80, null, "NO_COLOR=1", false)]
    [InlineData(80, null, "NO_COLOR=", true)] // an empty value does not count, see no-color.org
    [InlineData(80, null, "TERM=dumb", false)]
    [InlineData(80, true, "NO_COLOR=1", true)] // an explicit flag wins
    [InlineData(80, false, "", false)]
    [InlineData(null, null, "", false)]
    [InlineData(null, true, "NO_COLOR=1", true)]
    public void ColourDependsOnTheFlagTheEnvironmentAndTheTerminal(
        int? columns,
        bool? flag,
        string environment,
        bool colour
    )
    {
        var variables = environment.Split('=') is [var name, var value]
            ? new Dictionary<string, string> { [name] = value }
            : [];
        Assert.Equal(colour, TerminalFormat.FromEnvironment(columns, flag, variables).Colour);
    }

    [Theory]
    [InlineData(80, 80)]
    [InlineData(7, 40)]
    [InlineData(500, 200)]
    [InlineData(null, 200)]
    public void OutputWidthFollowsTheTerminalBetween40And200Columns(int? columns, int expected) =>
        Assert.Equal(
            (expected, columns is not null),
            (
                TerminalFormat.FromEnvironment(columns, null, new Dictionary<string, string>()).Columns,
                TerminalFormat.FromEnvironment(columns, null, new Dictionary<string, string>()).Wraps
            )
        );
}
