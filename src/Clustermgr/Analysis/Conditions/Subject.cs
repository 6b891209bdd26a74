namespace Clustermgr.Analysis.Conditions;

/// <summary>The member, host, disk or task that a condition refers to. Unused fields are empty.</summary>
/// <param name="Peer">A node id in the leader's peer list.</param>
/// <param name="Host">The raft address of that peer, or the URL of a blobnode.</param>
/// <param name="Task">A task switch, an endpoint, a service or a node type.</param>
public sealed record Subject(
    string Member = "",
    string Peer = "",
    string Host = "",
    string Idc = "",
    string Task = "",
    string Disk = ""
)
{
    public static readonly Subject Cluster = new();

    /// <summary>Reads the subject from an alert's labels.</summary>
    /// <param name="getLabel">Returns "" for a label that the alert lacks.</param>
    public static Subject FromLabels(Func<string, string> getLabel) =>
        new(
            getLabel("member"),
            getLabel("peer"),
            getLabel("host"),
            getLabel("idc"),
            getLabel("task") is { Length: > 0 } task ? task : getLabel("endpoint"),
            getLabel("disk_id")
        );
}
