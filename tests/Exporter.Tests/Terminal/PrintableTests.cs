using Clustermgr.Formatting;
using ClustermgrExporter.Terminal;

namespace ClustermgrExporter.Tests.Terminal;

public sealed class PrintableTests
{
    [Theory]
    [InlineData("", 0)]
    [InlineData("prod-z0", 7)]
    [InlineData("Prüfling", 8)]
    [InlineData("機房一", 6)]
    [InlineData("ｆｕｌｌ", 8)]
    [InlineData("ﾊﾝｶｸ", 4)] // half width
    [InlineData("서울", 4)]
    [InlineData("e\u0301", 1)] // a combining accent has no width
    [InlineData("🔥", 2)]
    [InlineData("→", 1)] // ambiguous characters are narrow outside of East Asian locales
    public void AWideCharacterTakesTwoColumns(string text, int columns)
    {
        Assert.Equal(columns, TextWidth.Columns(text));
    }

    [Theory]
    [InlineData("\u001b[31m", "\\u001b[31m")]
    [InlineData("a\nb\r\t\u0007\u007f\u009b", "a\\u000ab\\u000d\\u0009\\u0007\\u007f\\u009b")]
    [InlineData("\u202eabc\u2066", "\\u202eabc\\u2066")] // bidirectional control characters
    [InlineData("a\u200bb", "a\\u200bb")] // zero-width space
    [InlineData("機房", "機房")]
    public void NonPrintableCharactersAreEscaped(string text, string shown) =>
        Assert.Equal(shown, Printable.From(text));
}
