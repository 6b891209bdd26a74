namespace Clustermgr.Analysis.Paging;

public enum SubjectKind
{
    /// <summary>The whole cluster. In a vote, every subject of the page.</summary>
    Cluster,

    /// <summary>A member, a process, a host, a disk, a rack or an IDC.</summary>
    Named,

    /// <summary>The impact on clients, as requests or a canary measure it. No exporter that sees clients work by
    /// inference overrules it.</summary>
    Requests,

    /// <summary>The requests through one access service. That service's name alone means that it is dead.</summary>
    RequestsThroughOne,

    /// <summary>The impact on clients, as it is inferred from the cluster.</summary>
    Clients,

    /// <summary>All subjects beyond the limit of one kind of page.</summary>
    Others,
}

/// <summary>What a page is about. Its label is its identity, in alerts, in votes and in stored state.</summary>
public sealed record PageSubject(string Label)
{
    private const string Through = "requests through ";

    public static readonly PageSubject Cluster = new(""),
        Requests = new("requests"),
        Clients = new("clients"),
        Others = new("others");

    public SubjectKind Kind =>
        this == Cluster ? SubjectKind.Cluster
        : this == Requests ? SubjectKind.Requests
        : this == Clients ? SubjectKind.Clients
        : this == Others ? SubjectKind.Others
        : Label.StartsWith(Through, StringComparison.Ordinal) ? SubjectKind.RequestsThroughOne
        : SubjectKind.Named;

    public override string ToString() => Label;

    internal static PageSubject ForRequestsThrough(string access) => new(Through + access);
}
