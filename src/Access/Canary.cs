using System.Collections.Concurrent;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Client;
using Clustermgr.Collection;
using Clustermgr.Configuration;
using Clustermgr.Sources.Canary;
using Clustermgr.Sources.Services;
using Clustermgr.Timing;

namespace ClustermgrExporter.Access;

/// <summary>Writes a small blob through an access service, reads it back and deletes it, as a client would. Each run
/// tests the next enabled code mode, plus any that failed. The last good blob of each mode is kept, so that reads can
/// be tested while writes fail. The canary deletes only its own blobs. The caller disposes the transport.</summary>
public sealed class Canary(
    CanaryAddress access,
    CanaryConfig config,
    HttpMessageHandler transport,
    ClusterState state,
    SteadyClock clock,
    TimeProvider time
)
{
    private const int MaxAttemptsPerRun = 3;

    private static readonly TimeSpan CleanupTimeout = TimeSpan.FromSeconds(2);

    private readonly AccessClient _client = new(transport, access.Url, config.Secret?.Reveal(), config.Size, time);
    private readonly LeftBlobs _blobs = new(time);
    private readonly ConcurrentDictionary<CodeMode, bool> _worked = [];
    private int _turn;
    private Answer<AccessStatus>? _failedProbe;

    private bool IsUnresponsive =>
        state.Snapshot.Canaries.Any(canary => canary.Access == access.Name && canary.IsUnresponsive);

    private BlobWriter Writer => field ??= new(_client, config.Size, _blobs, time);

    private bool IsRecovering =>
        state
            .Snapshot.CanaryTries.Where(tries => tries.Access == access.Name)
            .SelectMany(tries => (CanaryHistory[])[tries.Put, tries.Get])
            .Where(history => history.IsFailing is true)
            .ToList()
            is [_, ..] failing
        && failing.TrueForAll(history => history.Last?.Error.Length == 0);

    /// <summary>True if a host is down but its heartbeat has not expired. Only some writes fail then, which occasional
    /// canary runs could miss for minutes.</summary>
    private bool IsHostUnreachable =>
        state.Analysis.Services.Hosts.Get(Liveness.HostDown).Any(host => host.ExpiredSince is null)
        && state.Snapshot.CanaryTries.All(tries => tries.Put.IsFailing is not true);

    public async Task TryAsync(CancellationToken ct)
    {
        await Task.WhenAll(ChooseModes().Select(mode => TryAsync(mode, ct)));
        // Extra attempts make the alert fire sooner, and resolve sooner.
        for (var tries = 1; tries < MaxAttemptsPerRun && (IsRecovering || IsHostUnreachable); tries++)
        {
            await Task.Delay(config.Interval / MaxAttemptsPerRun, time, ct);
            await Task.WhenAll(ChooseModes().Select(mode => TryAsync(mode, ct)));
        }
        await _blobs.DeleteAsync(DeleteAsync, isLast: false, ct);
    }

    /// <summary>Checks between runs that the access service responds. Two consecutive failures mark it as
    /// unresponsive.</summary>
    public async Task ProbeAsync(CancellationToken ct)
    {
        var answer = await _client.ProbeAsync(ct);
        Answer<AccessStatus>? failure = answer.Outcome is Outcome.Refused or Outcome.Timeout ? answer : null;
        var isUnresponsive = failure is not null && _failedProbe is not null;
        _failedProbe = failure;
        if (isUnresponsive != IsUnresponsive)
        {
            Update(canary => canary with { IsUnresponsive = isUnresponsive, UnresponsiveAt = state.Snapshot.At });
        }
    }

    public async Task CleanUpAsync()
    {
        using var stop = new CancellationTokenSource(CleanupTimeout, time);
        try
        {
            await _blobs.DeleteAsync(DeleteAsync, isLast: true, stop.Token);
        }
        catch (OperationCanceledException)
        {
            // Cleanup at shutdown is best effort: blobs that are not deleted now are leaked.
        }
    }

    /// <summary>Returns the next code mode in the rotation, plus any that failed. The rotation starts with the mode for
    /// the configured size; a null entry lets the access service choose.</summary>
    private List<CodeMode?> ChooseModes()
    {
        var modes = state.Snapshot.CodeModes;
        var first = modes.Find(config.Size);
        var others = first is null || !Writer.CanChooseMode ? [] : modes.Known.Where(mode => mode != first);
        List<CodeMode?> all = [first, .. others];
        var next = all[_turn++ % all.Count];
        var tries = state
            .Snapshot.Canaries.Where(canary => canary.Access == access.Name)
            .SelectMany(canary => canary.Tries);
        var failedModes = tries
            .Where(result => result.Put.IsInDoubt || result.Get.IsInDoubt)
            .Select(result => result.CodeMode)
            .ToList();
        return all.FindAll(mode => mode == next || failedModes.Contains(mode));
    }

    private async Task TryAsync(CodeMode? mode, CancellationToken ct)
    {
        // Fail immediately if the service is hung: waiting for each timeout would delay the alert.
        if (IsUnresponsive && _failedProbe is { Outcome: Outcome.Timeout } hung)
        {
            Report(CanaryStep.Put, mode, hung);
            Report(CanaryStep.Get, mode, hung);
            return;
        }

        var write = await WriteAsync(mode, ct);
        Update(canary =>
            canary with
            {
                InconclusiveReason = write.InconclusiveReason,
                RefusedPath = write.RefusedPath,
                Certificate = _client.Certificate,
            }
        );
        Report(CanaryStep.Put, mode, write.Answer);
        if ((write.Answer.Value ?? _blobs.FindKept(mode)) is { } blob)
        {
            var read = await _client.GetAsync(blob, ct);
            Report(CanaryStep.Get, mode, read);
            if (read.Value is not null)
            {
                _blobs.Keep(mode, blob);
            }
        }
        if (await write.Reason is { Length: > 0 } reason)
        {
            Update(canary => canary.With(mode, tries => tries with { Put = tries.Put.WithReason(reason) }));
        }
    }

    /// <summary>Proxies and access services know only the code modes that were enabled when they started. If a mode has
    /// never worked, the write is retried with the mode that clients really get for its sizes.</summary>
    private async Task<BlobWrite> WriteAsync(CodeMode? mode, CancellationToken ct)
    {
        var cluster = state.Snapshot.ClusterId ?? 0;
        var write = await Writer.WriteAsync(cluster, mode, ct);
        if (mode is null || _worked.ContainsKey(mode) || !Writer.CanChooseMode)
        {
            return write;
        }
        if (write.Answer.Value is not null)
        {
            _worked[mode] = true;
            Update(canary => canary.With(mode, tries => tries with { Substitute = null }));
        }
        else if (
            write.Answer.Outcome == Outcome.HttpError
            && state.Snapshot.CodeModes.Enabled.FirstOrDefault(policy => policy.Mode == mode) is { } policy
            && await _client.GetCodeModeAsync(Math.Max(1, policy.MinSize), ct) is { } number
            && state.Snapshot.CodeModes.FindMode(number) is { } chosen
            && chosen != mode
        )
        {
            Update(canary => canary.With(mode, tries => tries with { Substitute = chosen }));
            return await Writer.WriteAsync(cluster, chosen, ct);
        }
        return write;
    }

    private async Task<List<StoredBlob>?> DeleteAsync(IReadOnlyCollection<StoredBlob> blobs, CancellationToken ct)
    {
        var answer = await _client.DeleteAsync(blobs, ct);
        var failed = answer.Value?.Count ?? 0;
        Report(
            CanaryStep.Delete,
            null,
            failed == 0
                ? answer
                : answer with
                {
                    Value = null,
                    Detail = "the proxy cannot queue the deletion: Kafka is not responding",
                }
        );
        return answer.Value;
    }

    private void Update(Func<CanaryRecord, CanaryRecord> update) =>
        state.Apply(before => before.UpdateCanary(access.Name, update));

    private void Report<T>(CanaryStep step, CodeMode? mode, Answer<T> answer)
        where T : class
    {
        var attempt = new CanaryAttempt(clock.Now, answer.Took, answer.Value is null ? answer.Detail : "")
        {
            IsAnswered = answer.Outcome is Outcome.Ok or Outcome.HttpError,
            WasLate = answer.WasLate,
        };
        var isLeaderless = state.Analysis.Diagnosis.IsLeaderlessForClients;
        state.Apply(before => before.ApplyCanary(access.Name, mode, step, attempt, isLeaderless));
    }
}
