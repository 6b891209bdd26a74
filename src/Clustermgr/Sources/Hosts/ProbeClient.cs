using Refit;

namespace Clustermgr.Sources.Hosts;

public enum ProbeOutcome
{
    /// <summary>Any HTTP answer of the process, also 403 and 404.</summary>
    Answers,
    Refused,

    /// <summary>A new connection was accepted, and no answer came.</summary>
    Hung,

    /// <summary>No connection, a reset, or the error of a proxy in between.</summary>
    Unreachable,
}

/// <param name="Disks">Ids of the disks that a blobnode has loaded; null if the answer does not list them.</param>
public sealed record ProbeResult(ProbeOutcome Outcome, TimeSpan Took = default, IReadOnlySet<ulong>? Disks = null);

/// <summary>Asks a blobnode, proxy or scheduler whether its process works. It sends no token.</summary>
/// <param name="transport">The caller disposes it.</param>
public sealed class ProbeClient(HttpMessageHandler transport, TimeSpan timeout, TimeProvider time)
{
    /// <summary>A disk takes about 420 bytes.</summary>
    private const int MaxBodyBytes = 1 << 20;

    /// <exception cref="OperationCanceledException"><paramref name="ct"/> was cancelled.</exception>
    /// <returns>Null if this process has no socket left, which says nothing about the other one.</returns>
    public async Task<ProbeResult?> ProbeAsync(Uri url, bool isBlobnode, CancellationToken ct)
    {
        var api = HttpApi.Create<IProbeReads>(transport, url);
        var (started, isAccepted) = (time.GetTimestamp(), false);
        try
        {
            var result = await Deadline.RunAsync(AskAsync, timeout, time, ct);
            return result with { Took = time.GetElapsedTime(started) };
        }
        catch (Exception e) when (HttpApi.IsFailure(e))
        {
            ct.ThrowIfCancellationRequested();
            return e.GetBaseException() switch
            {
                TimeoutException when isAccepted => new(ProbeOutcome.Hung),
                SocketException { SocketErrorCode: SocketError.ConnectionRefused } => new(ProbeOutcome.Refused),
                SocketException { SocketErrorCode: SocketError.TooManyOpenSockets } => null,
                _ => new(ProbeOutcome.Unreachable),
            };
        }

        async Task<ProbeResult> AskAsync(CancellationToken stop)
        {
            using var response = await (
                isBlobnode ? api.GetStatAsync(OnConnecting, stop) : api.GetRootAsync(OnConnecting, stop)
            );
            if ((int)response.StatusCode is 407 or (>= 502 and <= 504))
            {
                return new(ProbeOutcome.Unreachable);
            }
            if (!isBlobnode || !response.IsSuccessStatusCode)
            {
                return new(ProbeOutcome.Answers);
            }
            await response.Content.LoadIntoBufferAsync(MaxBodyBytes, stop);
            return new(ProbeOutcome.Answers, Disks: ParseDisks(await response.Content.ReadAsByteArrayAsync(stop)));
        }

        void OnConnecting(bool accepted) => isAccepted = accepted;
    }

    private static HashSet<ulong>? ParseDisks(byte[] body) =>
        JsonBody.Read(
            body,
            disks => disks.EnumerateArray().Select(disk => disk.GetProperty("disk_id").GetUInt64()).ToHashSet()
        );
}

/// <summary>Each probe has its own connection: only a new one tells a hung process from a dead host.</summary>
[Headers("Connection: close")]
public interface IProbeReads
{
    [Get("/stat")]
    Task<HttpResponseMessage> GetStatAsync(
        [Property(ClustermgrTransport.OnConnecting)] Action<bool> onConnecting,
        CancellationToken ct
    );

    /// <summary>404: proxies and schedulers have no page here.</summary>
    [Get("/")]
    Task<HttpResponseMessage> GetRootAsync(
        [Property(ClustermgrTransport.OnConnecting)] Action<bool> onConnecting,
        CancellationToken ct
    );
}
