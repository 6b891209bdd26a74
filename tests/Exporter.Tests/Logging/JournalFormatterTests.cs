using ClustermgrExporter.Logging;
using Serilog.Events;

namespace ClustermgrExporter.Tests.Logging;

public sealed class JournalFormatterTests
{
    [Theory]
    [InlineData("9:123", "/proc/self/fd/socket:[123]", true)]
    [InlineData("9:123", "/proc/self/fd/socket:[1234]", false)]
    [InlineData("9:123", "/dev/pts/0", false)]
    [InlineData("9:123", null, false)]
    [InlineData(null, "socket:[123]", false)]
    [InlineData("", "socket:[]", false)]
    public void JournalIsDetectedOnlyIfStderrMatchesJournalStream(string? stream, string? stderr, bool expected) =>
        Assert.Equal(expected, JournalFormatter.IsJournal(stream, stderr));

    [Fact]
    public void EachLogLineBeginsWithItsSyslogPriority() =>
        Assert.Equal(
            "<7>\n<7>\n<6>\n<4>\n<3>\n<2>\n",
            Regex.Replace(Lines.Of(new JournalFormatter(new LogfmtFormatter(false)), log =>
                {
                    foreach (var level in Enum.GetValues<LogEventLevel>())
                    {
                        log.Write(level, "a line");
                    }
                }), "ts=.*", "")
        );
}
