namespace ClustermgrExporter.Commands.Admin;

/// <param name="Version">Incremented when a field is removed or changes its meaning.</param>
/// <param name="Verb">The command, such as "task enable".</param>
/// <param name="Cluster">The cluster's name; null if the command failed before it contacted a cluster.</param>
/// <param name="Outcome">done (effect verified), unchanged (nothing to do), planned (--dry-run), refused, cannotTell
/// (state unknown, nothing sent) or unseen (sent, but no effect observed).</param>
/// <param name="Said">The lines of the human-readable output.</param>
internal sealed record WriteDocument(
    int Version,
    string Verb,
    string? Cluster,
    string Outcome,
    int ExitCode,
    string[] Said,
    string[] Errors
)
{
    /// <summary>Prints the document to stdout. A failure to print does not change the exit code of the write.</summary>
    public void Print(AdminSession session)
    {
        try
        {
            session.Out.Write(CommandJson.Format(this));
        }
        catch (OutputLostException e)
        {
            session.Error.WriteLine(e.Hint);
        }
    }
}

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
