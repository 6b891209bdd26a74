namespace ClustermgrExporter.RuleEngine.PromQl;

/// <param name="Number">The value of a number token, or the seconds of a duration token.</param>
internal readonly record struct Token(TokenKind Kind, string Text, double Number = 0);
