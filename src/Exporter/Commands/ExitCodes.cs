namespace ClustermgrExporter.Commands;

internal static class ExitCodes
{
    /// <summary>Success. For status: the cluster is healthy. For a write: the effect was verified.</summary>
    public const int Done = Clustermgr.Admin.AdminResult.Done;

    /// <summary>The server could not start, or a file is invalid.</summary>
    public const int Failed = 1;

    /// <summary>The status command found a problem in a cluster.</summary>
    public const int Findings = 1;

    public const int Refused = Clustermgr.Admin.AdminResult.Refused;

    /// <summary>The command line is invalid; nothing was started.</summary>
    public const int Usage = 2;

    /// <summary>The cluster did not respond, or a file is invalid. Used by commands whose exit code 1 describes the
    /// cluster.</summary>
    public const int Undetermined = Clustermgr.Admin.AdminResult.Undetermined;

    /// <summary>A write was sent, but its effect was not observed.</summary>
    public const int Unseen = Clustermgr.Admin.AdminResult.Unseen;

    public const string ChangeHelp =
        "Exit code: 0 took effect, 1 refused or not sent, 2 unknown state (nothing was sent), 3 sent, but no effect "
        + "seen.";

    /// <summary>Returns the help line on the exit codes of a read command, with its reason for exit code 2.</summary>
    public static string DescribeList(string reason) =>
        $"Exit code: 0 success, 2 unknown ({reason}, or the command line or the file is invalid).";
}
