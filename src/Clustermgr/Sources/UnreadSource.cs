namespace Clustermgr.Sources;

/// <summary>A kind of request whose last attempt has failed. Every collector reports here, so that no verdict and no
/// guard takes a missing answer for a good one.</summary>
/// <param name="Group">The label "endpoint" of the ticket StaleData.</param>
/// <param name="Request">What an operator would request to see the failure, such as /disk/droppinglist.</param>
/// <param name="At">The last attempt; null if only an earlier process has made one.</param>
public sealed record UnreadSource(string Group, string Request, string Reason, DateTimeOffset Since, DateTimeOffset? At)
{
    public const string Blobnodes = "blobnodes",
        Access = "access",
        Probes = "probes";

    public string Text => $"{Request} cannot be read ({Reason})";

    /// <summary>Whether a role counts as unread. A single process may block only the exporter.</summary>
    public static bool AreMany(int failing, int asked) => failing > 1 || (failing == 1 && asked == 1);
}
