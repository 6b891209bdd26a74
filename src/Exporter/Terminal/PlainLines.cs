using Clustermgr.Formatting;

namespace ClustermgrExporter.Terminal;

/// <summary>Builds plain text for a terminal. Non-printable characters are escaped, so that text from a cluster cannot
/// inject control sequences or extra lines.</summary>
internal sealed class PlainLines
{
    private readonly StringBuilder _text = new();

    public PlainLines Add(params IEnumerable<string> lines)
    {
        _text.AppendJoin("", lines.Select(line => $"{Printable.From(line)}\n"));
        return this;
    }

    public PlainLines AddTable(ImmutableArray<ImmutableArray<string>> rows)
    {
        ReportPrinter.Add(_text, rows);
        return this;
    }

    public override string ToString() => _text.ToString();
}
