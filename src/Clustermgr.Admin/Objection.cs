namespace Clustermgr.Admin;

/// <param name="Forcible">True if --force overrides the objection. False if the write would be ineffective or too
/// damaging.</param>
public sealed record Objection(string Text, bool Forcible = false)
{
    /// <summary>Identifies the objection across polls. Set this if the text contains a number that keeps
    /// changing.</summary>
    public string Key { get; init; } = Text;
}
