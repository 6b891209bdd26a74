using Clustermgr.Admin;
using ClustermgrExporter.Terminal;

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
