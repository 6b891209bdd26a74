using Clustermgr.Client;

namespace ClustermgrExporter.Access;

/// <param name="Answer">The result as of the ten-second request timeout.</param>
/// <param name="Reason">A more specific error that may arrive later; empty if there is none.</param>
/// <param name="InconclusiveReason">Why the write is inconclusive for this cluster; empty if it is valid.</param>
internal sealed record BlobWrite(Answer<StoredBlob> Answer, Task<string> Reason, string InconclusiveReason = "")
{
    /// <summary>The rejected path (/alloc or /putat, which ordinary clients do not need); empty if there is
    /// none.</summary>
    public string RefusedPath { get; init; } = "";
}
