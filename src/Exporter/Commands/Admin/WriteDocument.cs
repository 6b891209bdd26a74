namespace ClustermgrExporter.Commands.Admin;

/// <summary>The result of one change, as -o json prints it.</summary>
/// <param name="Version">Incremented when a field is removed or changes its meaning.</param>
/// <param name="Verb">"task enable".</param>
/// <param name="Cluster">Null when no cluster could be asked.</param>
/// <param name="Outcome">done (and seen), unchanged (it is so already, nothing was sent), planned (--dry-run), refused,
/// cannotTell (nothing was sent) or unseen (sent, and not seen to take effect).</param>
/// <param name="Said">The lines printed for people: what was found, sent and observed.</param>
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
    /// <summary>Prints it to stdout. If that fails, the exit code still reports the write.</summary>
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

/// <summary>Records lines, and prints them to stderr at once: a plan is seen before it is sent.</summary>
internal sealed class LineRecorder(TextWriter shown) : TextWriter
{
    private readonly StringBuilder _text = new();

    public override Encoding Encoding => shown.Encoding;

    public string[] Lines =>
        _text.ToString().ReplaceLineEndings("\n").Split('\n', StringSplitOptions.RemoveEmptyEntries);

    public override void Write(char value) => Write(value.ToString());

    public override void Write(string? value)
    {
        _text.Append(value);
        shown.Write(value);
    }
}
