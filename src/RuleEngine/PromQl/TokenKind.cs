namespace ClustermgrExporter.RuleEngine.PromQl;

internal enum TokenKind
{
    End,
    Word,
    Number,
    Duration,
    Text,
    Symbol,
}
