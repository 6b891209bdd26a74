namespace Clustermgr.Admin;

public static class AdminResult
{
    /// <summary>The change was made and verified, no change was needed, or the listing was printed.</summary>
    public const int Done = 0;

    /// <summary>A guard, the user or the server refused the write, or it could not be sent. Nothing has
    /// changed.</summary>
    public const int Refused = 1;

    /// <summary>The arguments or the configuration are invalid, or the cluster is unreachable. Nothing was
    /// sent.</summary>
    public const int Undetermined = 2;

    /// <summary>The write was sent, but its effect could not be verified.</summary>
    public const int Unseen = 3;
}
