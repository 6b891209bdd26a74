namespace Clustermgr.Analysis.Clients;

/// <summary>How many clients fail. It is decided without regard to causes, incidents and pages.</summary>
/// <param name="IsMeasured">Whether requests, of clients or of a canary, were seen to fail or to succeed.</param>
public sealed record ClientImpact(ClientCan? Answer, bool IsMeasured)
{
    public bool Fails => Answer > ClientCan.Yes;

    /// <summary>A measurement outranks an inference, and a failure outranks a success.</summary>
    /// <param name="writes">The answer of the canary and the members, without real requests.</param>
    internal static ClientImpact Decide(ClientRequests requests, ClientAnswer? writes, ClientAnswer? reads)
    {
        var canaries = requests.Snapshot.CanaryTries.ToList();
        var hasFailedTries = canaries.Exists(tries =>
            (tries.Put.IsFailing is true || tries.Get.IsFailing is true) && !requests.Dead.Contains(tries.Access)
        );
        ClientCan?[] measured =
        [
            requests.Writes.Answer,
            requests.Reads.Answer,
            hasFailedTries && writes is { Failing.IsEmpty: false } ? writes.Answer : null,
            hasFailedTries && reads is { Failing.IsEmpty: false } ? reads.Answer : null,
        ];
        if (requests.AreAllDead)
        {
            return new(ClientCan.No, IsMeasured: false);
        }

        if (measured.Max() > ClientCan.Yes)
        {
            return new(measured.Max(), IsMeasured: true);
        }

        // A canary names its cluster, so it cannot disprove that a member turns clients away.
        var canaryWorks = canaries.Exists(tries => tries is { Put.IsFailing: false, Get.IsFailing: false });
        if (
            requests.Writes.IsFresh
            || (canaryWorks && writes?.Obstacle is null or WriteObstacle.Proxies or WriteObstacle.Canary)
        )
        {
            return new(ClientCan.Yes, IsMeasured: true);
        }

        return writes switch
        {
            { Answer: not ClientCan.Yes }
            and ({ IsLasting: true } or { Obstacle: WriteObstacle.NoQuorum or WriteObstacle.Proxies }) => new(
                writes.Answer,
                IsMeasured: false
            ),
            _ when requests.Writes.Answer == ClientCan.Yes => new(ClientCan.Yes, IsMeasured: true),
            { IsOnPurpose: true } => new(ClientCan.Yes, IsMeasured: false),
            { Answer: ClientCan.Yes } when canaries.Count == 0 && !requests.CanMeasure => new(
                ClientCan.Yes,
                IsMeasured: false
            ),
            _ => new(null, IsMeasured: false),
        };
    }
}
