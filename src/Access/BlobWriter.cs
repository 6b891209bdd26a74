using Clustermgr.Client;
using Clustermgr.Sources.Services;

namespace ClustermgrExporter.Access;

/// <summary>Writes blobs to one cluster through one access service, as clients do.</summary>
/// <param name="size">The configured blob size, in bytes.</param>
/// <param name="left">Records each blob before it is written, so that it is deleted even after a failure.</param>
internal sealed class BlobWriter(AccessClient client, int size, LeftBlobs left, TimeProvider time)
{
    /// <summary>The minimum size of a unit. A smaller blob leaves some data units empty, and reads would not test
    /// those.</summary>
    private const int MinUnitSize = 2 << 10;

    private static readonly Task<string> NoReason = Task.FromResult("");

    private bool _hasWritten;

    /// <summary>Why the last successful write was inconclusive. Reused for failed writes, which do not show the target
    /// cluster.</summary>
    private string _inconclusiveReason = "";

    /// <summary>False if the access service allows only /put, which picks the code mode by blob size.</summary>
    public bool CanChooseMode { get; private set; } = true;

    /// <param name="cluster">The cluster ID; 0 if it is not known yet.</param>
    /// <param name="mode">Null to let the access service choose the code mode.</param>
    public async Task<BlobWrite> WriteAsync(ulong cluster, CodeMode? mode, CancellationToken ct)
    {
        var write = await TryAsync(cluster, mode, ct);
        _inconclusiveReason = write is { Answer.Value: null, InconclusiveReason: "" }
            ? _inconclusiveReason
            : write.InconclusiveReason;
        return write with { InconclusiveReason = _inconclusiveReason };
    }

    /// <summary>Avoids secure random numbers, which need OpenSSL.</summary>
    private static byte[] CreateData(int length)
    {
        var data = new byte[length];
        Random.Shared.NextBytes(data);
        return data;
    }

    private async Task<BlobWrite> TryAsync(ulong cluster, CodeMode? mode, CancellationToken ct)
    {
        var data = CreateData(Math.Max(size, (mode?.Data ?? 0) * MinUnitSize));
        var allocation = await client.AllocateAsync(data, 0, mode?.Number ?? 0, ct);
        CanChooseMode = allocation.Value != StoredBlob.None && allocation.Value != StoredBlob.Refused;
        if (!CanChooseMode)
        {
            return await WriteWithPutAsync(cluster, allocation.Value == StoredBlob.None ? "" : "/alloc", ct);
        }
        if (allocation.Value is { } found && cluster != 0 && found.ClusterId != cluster)
        {
            // Allocating in an explicit cluster skips the check that clients may write there, so check the status.
            var status = (await client.GetStatusAsync(ct)).Value;
            if (!_hasWritten && status?.Find(cluster) is null && status is not null)
            {
                return new(
                    Fail(allocation, "the blob was allocated in another cluster"),
                    NoReason,
                    $"it serves cluster {found.ClusterId}, and not {cluster}"
                );
            }
            allocation = status?.Explain(cluster) is { Length: > 0 } reason
                ? Fail(allocation, reason)
                : await client.AllocateAsync(data, cluster, found.CodeMode, ct);
        }
        return allocation.Value is { } blob
            ? await WriteAsync(blob, allocation.Took, cluster, ct)
            : new(allocation, ExplainAsync(allocation, cluster, ct));
    }

    private async Task<BlobWrite> WriteAsync(StoredBlob blob, TimeSpan spent, ulong cluster, CancellationToken ct)
    {
        left.Add(blob);
        var limit = AccessClient.RequestTimeout;
        var writing = client.PutAtAsync(blob, ct);
        await Task.WhenAny(writing, Task.Delay(limit - spent, time, ct));
        if (!writing.IsCompleted)
        {
            ct.ThrowIfCancellationRequested();
            var late = $"no answer within {limit.TotalSeconds} s";
            return new(new(Outcome.Timeout, null, late, time.GetUtcNow(), limit), AwaitErrorAsync(writing));
        }
        var answer = await writing;
        if (answer.Value == StoredBlob.Refused)
        {
            CanChooseMode = false;
            return await WriteWithPutAsync(cluster, "/putat", ct);
        }
        _hasWritten |= answer.Value is not null;
        return new(answer with { Took = spent + answer.Took }, NoReason);
    }

    /// <summary>Writes with /put, the fallback that reveals the blob's location only after the write.</summary>
    /// <param name="refusedPath">The rejected path that forced the fallback; empty if the service is too old.</param>
    private async Task<BlobWrite> WriteWithPutAsync(ulong cluster, string refusedPath, CancellationToken ct)
    {
        var answer = await client.PutAsync(CreateData(size), ct);
        if (answer.Value is { } blob)
        {
            left.Add(blob);
        }
        var status = (await client.GetStatusAsync(ct)).Value;
        var clusters = status?.Clusters.Select(known => known.Id) ?? [];
        var isElsewhere =
            clusters.Count() > 1
            || (
                cluster != 0
                && (answer.Value is { } written ? written.ClusterId != cluster : clusters.Any(id => id != cluster))
            );
        return new(
            answer,
            answer.Value is null ? Task.FromResult(Explain(answer, status, cluster)) : NoReason,
            isElsewhere
                ? "it serves several clusters, and "
                    + (refusedPath.Length > 0 ? $"refuses {refusedPath}" : "is too old to select a cluster")
                : ""
        )
        {
            RefusedPath = refusedPath,
        };
    }

    private static Answer<StoredBlob> Fail(Answer<StoredBlob> allocation, string reason) =>
        allocation with
        {
            Outcome = Outcome.HttpError,
            Value = null,
            Detail = reason,
        };

    private static async Task<string> AwaitErrorAsync(Task<Answer<StoredBlob>> writing) => (await writing).Detail;

    /// <summary>Looks up the cause in the status: with no writable cluster, the access service returns only "Unexpected
    /// Error".</summary>
    private async Task<string> ExplainAsync(Answer<StoredBlob> failed, ulong cluster, CancellationToken ct) =>
        Explain(failed, (await client.GetStatusAsync(ct)).Value, cluster);

    private static string Explain(Answer<StoredBlob> failed, AccessStatus? status, ulong cluster) =>
        status?.Explain(cluster) is { Length: > 0 } reason && !failed.Detail.Contains(reason, StringComparison.Ordinal)
            ? $"{failed.Detail}: {reason}"
            : "";
}
