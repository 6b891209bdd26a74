using System.Security.Cryptography;

namespace ClustermgrExporter.Access;

/// <summary>What came of one write.</summary>
/// <param name="Answer">After ten seconds at most.</param>
/// <param name="Reason">The error, if more of it is learned later; "" for nothing.</param>
/// <param name="Flaw">Why it proves nothing of the cluster; "" if it does.</param>
internal sealed record BlobWrite(Answer<StoredBlob> Answer, Task<string> Reason, string Flaw = "")
{
    /// <summary>The path that was refused, and that a client does not need; "" for none.</summary>
    public string RefusedPath { get; init; } = "";
}

/// <summary>Writes blobs to one cluster through one access service, as clients do.</summary>
/// <param name="size">As configured, in bytes.</param>
/// <param name="left">Receives each blob before it is written: whatever happens, it can be deleted.</param>
internal sealed class BlobWriter(AccessClient client, int size, LeftBlobs left, TimeProvider time)
{
    /// <summary>Each unit of a blob takes as much at least. Smaller blobs leave data units empty, and those count as
    /// read.</summary>
    private const int MinUnitSize = 2 << 10;

    private static readonly Task<string> Nothing = Task.FromResult("");

    /// <summary>Whether it ever wrote to the cluster.</summary>
    private bool _hasWritten;

    /// <summary>That of the last write that worked: a failure does not tell where the blob would have gone.</summary>
    private string _flaw = "";

    /// <summary>Whether a blob gets the code mode that it is written with; false where the access service chooses one
    /// by its size.</summary>
    public bool CanChooseMode { get; private set; } = true;

    /// <param name="cluster">0 while it is not known.</param>
    /// <param name="mode">Null for the one that the access service chooses.</param>
    public async Task<BlobWrite> WriteAsync(ulong cluster, CodeMode? mode, CancellationToken ct)
    {
        var write = await TryAsync(cluster, mode, ct);
        _flaw = write is { Answer.Value: null, Flaw: "" } ? _flaw : write.Flaw;
        return write with { Flaw = _flaw };
    }

    private async Task<BlobWrite> TryAsync(ulong cluster, CodeMode? mode, CancellationToken ct)
    {
        var data = RandomNumberGenerator.GetBytes(Math.Max(size, (mode?.Data ?? 0) * MinUnitSize));
        var place = await client.AllocateAsync(data, 0, mode?.Number ?? 0, ct);
        CanChooseMode = place.Value != StoredBlob.None && place.Value != StoredBlob.Refused;
        if (!CanChooseMode)
        {
            return await WriteAtOnceAsync(cluster, place.Value == StoredBlob.None ? "" : "/alloc", ct);
        }
        if (place.Value is { } found && cluster != 0 && found.ClusterId != cluster)
        {
            // Who names a cluster is not told whether clients may write there: that is in the status.
            var status = (await client.GetStatusAsync(ct)).Value;
            if (!_hasWritten && status?.Find(cluster) is null && status is not null)
            {
                return new(
                    Fail(place, "a blob went elsewhere"),
                    Nothing,
                    $"it serves cluster {found.ClusterId}, and not {cluster}"
                );
            }
            place = status?.Explain(cluster) is { Length: > 0 } why
                ? Fail(place, why)
                : await client.AllocateAsync(data, cluster, found.CodeMode, ct);
        }
        return place.Value is { } blob
            ? await WriteAsync(blob, place.Took, cluster, ct)
            : new(place, ExplainAsync(place, cluster, ct));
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
            return new(new(Outcome.Timeout, null, late, time.GetUtcNow(), limit), LearnAsync(writing));
        }
        var answer = await writing;
        if (answer.Value == StoredBlob.Refused)
        {
            CanChooseMode = false;
            return await WriteAtOnceAsync(cluster, "/putat", ct);
        }
        _hasWritten |= answer.Value is not null;
        return new(answer with { Took = spent + answer.Took }, Nothing);
    }

    /// <summary>An older access service tells only afterwards where the blob is.</summary>
    /// <param name="refusedPath">Why it is done in this way; "" for an older access service.</param>
    private async Task<BlobWrite> WriteAtOnceAsync(ulong cluster, string refusedPath, CancellationToken ct)
    {
        var answer = await client.PutAsync(RandomNumberGenerator.GetBytes(size), ct);
        if (answer.Value is { } blob)
        {
            left.Add(blob);
        }
        var status = (await client.GetStatusAsync(ct)).Value;
        var clusters = status?.Clusters.Select(one => one.Id) ?? [];
        var isElsewhere =
            clusters.Count() > 1
            || (
                cluster != 0
                && (answer.Value is { } written ? written.ClusterId != cluster : clusters.Any(id => id != cluster))
            );
        return new(
            answer,
            answer.Value is null ? Task.FromResult(Explain(answer, status, cluster)) : Nothing,
            isElsewhere
                ? "it serves several clusters, and "
                    + (refusedPath.Length > 0 ? $"refuses {refusedPath}" : "is too old to be told which")
                : ""
        )
        {
            RefusedPath = refusedPath,
        };
    }

    private static Answer<StoredBlob> Fail(Answer<StoredBlob> place, string why) =>
        place with
        {
            Outcome = Outcome.HttpError,
            Value = null,
            Detail = why,
        };

    private static async Task<string> LearnAsync(Task<Answer<StoredBlob>> writing) => (await writing).Detail;

    /// <summary>"Unexpected Error" is all that clients are told where the access service offers them no cluster.
    /// </summary>
    private async Task<string> ExplainAsync(Answer<StoredBlob> failed, ulong cluster, CancellationToken ct) =>
        Explain(failed, (await client.GetStatusAsync(ct)).Value, cluster);

    private static string Explain(Answer<StoredBlob> failed, AccessStatus? status, ulong cluster) =>
        status?.Explain(cluster) is { Length: > 0 } why && !failed.Detail.Contains(why, StringComparison.Ordinal)
            ? $"{failed.Detail}: {why}"
            : "";
}
