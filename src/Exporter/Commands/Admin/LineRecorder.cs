namespace ClustermgrExporter.Commands.Admin;

/// <summary>Records output lines and also forwards them at once, so that the user sees a plan before it is
/// executed.</summary>
internal sealed class LineRecorder(TextWriter target) : TextWriter
{
    private readonly StringBuilder _text = new();

    public override Encoding Encoding => target.Encoding;

    public string[] Lines =>
        _text.ToString().ReplaceLineEndings("\n").Split('\n', StringSplitOptions.RemoveEmptyEntries);

    public override void Write(char value) => Write(value.ToString());

    public override void Write(string? value)
    {
        _text.Append(value);
        target.Write(value);
    }
}
