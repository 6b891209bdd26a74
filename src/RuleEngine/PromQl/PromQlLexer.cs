namespace ClustermgrExporter.RuleEngine.PromQl;

internal static partial class PromQlLexer
{
    /// <exception cref="FormatException">The text contains an invalid token.</exception>
    public static List<Token> Split(string text)
    {
        var (tokens, end) = (new List<Token>(), 0);
        foreach (var match in Part.EnumerateMatches(text))
        {
            end += match.Length;
            if (text[match.Index] != '#' && !char.IsWhiteSpace(text[match.Index]))
            {
                tokens.Add(CreateToken(text[match.Index..end]));
            }
        }
        // Each match starts where the previous one ends, so the matches stop at the first invalid character.
        if (text[end..] is [var invalid, ..])
        {
            throw new FormatException(
                invalid is '"' or '\'' ? "unterminated quoted string" : $"{invalid} is not valid in an expression"
            );
        }
        return [.. tokens, new(TokenKind.End, "the end")];
    }

    private static Token CreateToken(string text) =>
        char.IsAsciiLetter(text[0]) || text[0] is '_' or ':' ? new(TokenKind.Word, text)
        : text[0] is '"' or '\'' ? new(TokenKind.Text, Unescape(text[1..^1]))
        : text[0] is not ('.' or (>= '0' and <= '9')) ? new(TokenKind.Symbol, text)
        : double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
            ? new(TokenKind.Number, text, number)
        : GoDuration.ParseSeconds(text) is { } seconds ? new(TokenKind.Duration, text, seconds)
        : throw new FormatException($"{text} is not a duration");

    private static string Unescape(string text) => Escape.Replace(text, static escape => escape.Value[1] switch
            {
                'n' => "\n",
                't' => "\t",
                'r' => "\r",
                var other => $"{other}",
            });

    /// <summary>Matches a blank, a word, a text, a symbol, or a number or duration.</summary>
    [GeneratedRegex(
        """
            \G(?:(?:\s+|\#[^\n]*)
            |(?:[A-Za-z_:][A-Za-z0-9_:]*)
            |(?:"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*')
            |(?:[=!<>]=|[=!]~|[\[\](){},+*/%^<>=-])
            |[0-9.][A-Za-z0-9.]*(?:(?<=[eE])[+-][0-9]*)?)
            """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.Singleline
    )]
    private static partial Regex Part { get; }

    [GeneratedRegex(@"\\.", RegexOptions.Singleline)]
    private static partial Regex Escape { get; }
}
