namespace Clustermgr.Analysis.Paging;

public enum SubjectKind
{
    /// <summary>The whole cluster. In a vote, every subject of the page.</summary>
    Cluster,

    /// <summary>A member, a process, a host, a disk, a rack or an IDC.</summary>
    Named,

    /// <summary>The impact on clients, as requests or a canary measure it. A peer that only infers that clients
    /// work cannot cancel this page.</summary>
    Requests,

    /// <summary>The requests through one access service. The page of a dead service is Named instead.</summary>
    RequestsThroughOne,

    /// <summary>The impact on clients, as inferred from the members' responses.</summary>
    Clients,

    /// <summary>All subjects beyond the limit of one kind of page.</summary>
    Others,
}

/// <summary>What a page is about. The label is the subject's identity: in alerts, in votes and in stored
/// state.</summary>
public sealed record PageSubject
{
    private const string Through = "requests through ";

    public static readonly PageSubject Cluster = new(SubjectKind.Cluster, ""),
        Requests = new(SubjectKind.Requests, "requests"),
        Clients = new(SubjectKind.Clients, "clients"),
        Others = new(SubjectKind.Others, "others");

    private static readonly PageSubject[] Fixed = [Cluster, Requests, Clients, Others];

    private PageSubject(SubjectKind kind, string label) => (Kind, Label) = (kind, label);

    public SubjectKind Kind { get; }

    public string Label { get; }

    /// <summary>Reads the label of a stored page, a vote or an alert. An unknown label is a name.</summary>
    public static PageSubject Parse(string label) =>
        Array.Find(Fixed, subject => subject.Label == label)
        ?? new(
            label.StartsWith(Through, StringComparison.Ordinal) ? SubjectKind.RequestsThroughOne : SubjectKind.Named,
            label
        );

    public bool Equals(PageSubject? other) => Label == other?.Label;

    public override int GetHashCode() => Label.GetHashCode(StringComparison.Ordinal);

    public override string ToString() => Label;

    internal static PageSubject Named(string name) => name.Length == 0 ? Cluster : new(SubjectKind.Named, name);

    internal static PageSubject ForRequestsThrough(string access) =>
        new(SubjectKind.RequestsThroughOne, Through + access);
}
