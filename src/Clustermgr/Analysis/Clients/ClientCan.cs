namespace Clustermgr.Analysis.Clients;

public enum ClientCan
{
    Yes,

    /// <summary>Success depends on the member that a client queries, its IDC, or the blob size.</summary>
    Sometimes,

    No,
}
