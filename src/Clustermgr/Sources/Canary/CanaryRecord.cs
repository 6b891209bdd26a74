using Clustermgr.Configuration;
using Clustermgr.Sources.Services;

namespace Clustermgr.Sources.Canary;

public sealed record CanaryRecord(string Access) : ISourceRecord
{
    public ImmutableArray<CanaryTries> Tries { get; init; } = [];

    public CanaryHistory Delete { get; init; } = new();

    /// <summary>Why the results are inconclusive for this cluster, such as blobs going to another cluster. Empty if the
    /// results are valid.</summary>
    public string InconclusiveReason { get; init; } = "";

    /// <summary>Whether the access service refuses connections or is hung.</summary>
    public bool IsUnresponsive { get; init; }

    /// <summary>When the access service last became unresponsive or recovered.</summary>
    public DateTimeOffset? UnresponsiveAt { get; init; }

    /// <summary>An API path that the access service, or a gateway in front of it, rejects; empty if there is
    /// none.</summary>
    public string RefusedPath { get; init; } = "";

    public CertificateValidity? Certificate { get; init; }

    public CanaryRecord With(CodeMode? mode, Func<CanaryTries, CanaryTries> update)
    {
        // Results from before the code modes were known go to the first mode tried, which is the default mode.
        var known = Tries.FirstOrDefault(tries => tries.CodeMode is null || tries.CodeMode == mode);
        return this with
        {
            Tries = known is null
                ? Tries.Add(update(new(Access, mode)))
                : Tries.Replace(known, update(known with { CodeMode = mode })),
        };
    }

    /// <summary>Removes the results of code modes that are no longer enabled.</summary>
    public CanaryRecord Without(CodeModePolicies policies) =>
        policies.Enabled.IsEmpty
            ? this
            : this with
            {
                Tries = Tries.RemoveAll(tries => tries.CodeMode is { } mode && !policies.Known.Contains(mode)),
            };

    static ClusterSnapshot ISourceRecord.DropStale(ClusterSnapshot snapshot) => snapshot;

    static ClusterSnapshot ISourceRecord.CarryOver(ClusterSnapshot snapshot, ClusterSnapshot initial) =>
        snapshot with
        {
            Canaries =
            [
                .. initial.Canaries.Select(canary =>
                    snapshot.Canaries.FirstOrDefault(known => known.Access == canary.Access) ?? canary
                ),
            ],
        };
}

public static class CanaryUpdates
{
    extension(ClusterSnapshot before)
    {
        /// <param name="mode">The blob's code mode; null if the access service chose it.</param>
        /// <param name="isLeaderless">Without a raft leader, failed writes are not blamed on the access
        /// service.</param>
        public ClusterSnapshot ApplyCanary(
            string access,
            CodeMode? mode,
            CanaryStep step,
            CanaryAttempt attempt,
            bool isLeaderless
        )
        {
            // Failures count only if the exporter reaches the cluster. A sidecar whose member is down cannot know
            // whether there is a quorum, so it ignores even error responses.
            var isReached =
                (attempt.IsAnswered && before.Settings.Role is not LoneSidecar)
                || before.Members.Any(member => member.Up);
            return (before with { At = attempt.At }).UpdateCanary(access, canary => step switch
                {
                    CanaryStep.Put => canary.With(mode, tries =>
                        tries with
                        {
                            Put = tries.Put.Add(attempt, isReached && !isLeaderless),
                        }
                    ),
                    CanaryStep.Get => canary.With(mode, tries =>
                        tries with
                        {
                            Get = tries.Get.Add(attempt, isReached),
                        }
                    ),
                    _ => canary with { Delete = canary.Delete.Add(attempt, isReached) },
                });
        }

        public ClusterSnapshot UpdateCanary(string access, Func<CanaryRecord, CanaryRecord> update) =>
            before with
            {
                Canaries = [.. before.Canaries.Select(canary => canary.Access == access ? update(canary) : canary)],
            };
    }
}
