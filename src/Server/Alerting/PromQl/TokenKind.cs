namespace ClustermgrExporter.Alerting.PromQl;

internal enum TokenKind
{
    End,
    Word,
    Number,
    Duration,
    Text,
    Symbol,
}
