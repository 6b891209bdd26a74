using Clustermgr.Configuration;
using Clustermgr.Sources.Services;

namespace Clustermgr.Sources.Access;

public sealed record AccessRecords(ImmutableArray<AccessRecord> All) : ISourceRecord
{
    public const int MaxServices = 256;

    public static readonly AccessRecords None = new([]);

    /// <summary>Whether a DNS name lists services, which may go on listing one that was replaced.</summary>
    public bool AreFromDns { get; init; }

    public static AccessRecords Create(ClusterConfig cluster) =>
        new([
            .. cluster
                .Access.Select(url => new AccessRecord(url, IsCanary: false))
                .Concat((cluster.Canary?.Access ?? []).Select(address => new AccessRecord(address.Url, IsCanary: true)))
                .DistinctBy(access => access.Name),
        ])
        {
            AreFromDns = !cluster.AccessSources.IsEmpty,
        };

    /// <summary>Returns the code mode with the highest put quorum, its own or that of a service. A service ignores a
    /// quorum that is higher than the number of data and parity units.</summary>
    public CodeMode ApplyPutQuorums(CodeMode mode) =>
        All.Select(access => access.Listing?.PutQuorums.GetValueOrDefault(mode.Number))
            .Where(quorum => quorum > mode.PutQuorum && quorum <= mode.Data + mode.Parity)
            .Max()
            is { } highest
            ? mode with
            {
                PutQuorum = highest,
            }
            : mode;

    static ClusterSnapshot ISourceRecord.DropStale(ClusterSnapshot snapshot) => snapshot;

    static ClusterSnapshot ISourceRecord.CarryOver(ClusterSnapshot snapshot, ClusterSnapshot initial) =>
        snapshot with
        {
            Access = initial.Access with
            {
                All =
                [
                    .. initial.Access.All.Select(access =>
                        snapshot.Access.All.FirstOrDefault(known =>
                            (known.Url, known.IsCanary) == (access.Url, access.IsCanary)
                        ) ?? access
                    ),
                ],
            },
        };
}
