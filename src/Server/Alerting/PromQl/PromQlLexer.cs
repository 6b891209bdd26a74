using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Alerting.PromQl;

internal static partial class PromQlLexer
{
    /// <exception cref="FormatException">The text contains an invalid token.</exception>
    public static List<Token> Split(string text)
    {
        var matches = Part.Matches(text);
        var tokens = matches.Where(match => !match.Groups["blank"].Success).Select(CreateToken).ToList();
        // Each match starts where the previous one ends, so the matches stop at the first invalid character.
        if (text[matches.Sum(match => match.Length)..] is [var invalid, ..])
        {
            throw new FormatException(
                invalid is '"' or '\'' ? "unterminated quoted string" : $"{invalid} is not valid in an expression"
            );
        }
        return [.. tokens, new(TokenKind.End, "the end")];
    }

    private static Token CreateToken(Match match) =>
        match.Groups["word"].Success ? new(TokenKind.Word, match.Value)
        : match.Groups["text"].Success ? new(TokenKind.Text, Unescape(match.Value[1..^1]))
        : match.Groups["symbol"].Success ? new(TokenKind.Symbol, match.Value)
        : double.TryParse(match.Value, NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
            ? new(TokenKind.Number, match.Value, number)
        : GoDuration.ParseSeconds(match.Value) is { } seconds ? new(TokenKind.Duration, match.Value, seconds)
        : throw new FormatException($"{match.Value} is not a duration");

    private static string Unescape(string text) =>
        Escape.Replace(
            text,
            static escape =>
                escape.Value[1] switch
                {
                    'n' => "\n",
                    't' => "\t",
                    'r' => "\r",
                    var other => $"{other}",
                }
        );

    /// <summary>Matches one token. A match outside the named groups is a number or a duration.</summary>
    [GeneratedRegex(
        """
            \G(?:(?<blank>\s+|\#[^\n]*)
            |(?<word>[A-Za-z_:][A-Za-z0-9_:]*)
            |(?<text>"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*')
            |(?<symbol>[=!<>]=|[=!]~|[\[\](){},+*/%^<>=-])
            |[0-9.][A-Za-z0-9.]*(?:(?<=[eE])[+-][0-9]*)?)
            """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.Singleline
    )]
    private static partial Regex Part { get; }

    [GeneratedRegex(@"\\.", RegexOptions.Singleline)]
    private static partial Regex Escape { get; }
}
