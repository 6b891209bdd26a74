using Clustermgr.Configuration;

namespace Clustermgr.Sources.Access;

/// <param name="Total">The requests that were counted for this cluster since the exporter started.</param>
public sealed record AccessRecords(ImmutableArray<AccessRecord> All, Traffic Total = default)
{
    public const int MaxServices = 256;

    public static readonly AccessRecords None = new([]);

    public bool IsAnyFailing => All.Any(access => access.FailingSince is not null);

    public static AccessRecords Create(ClusterConfig cluster) =>
        new([
            .. cluster
                .Access.Select(url => new AccessRecord(url, IsCanary: false))
                .Concat((cluster.Canary?.Access ?? []).Select(address => new AccessRecord(address.Url, IsCanary: true)))
                .DistinctBy(access => access.Name),
        ]);

    /// <summary>Keeps what is known of the services that a new configuration still lists.</summary>
    public AccessRecords CarryOverTo(AccessRecords initial) =>
        this with
        {
            All =
            [
                .. initial.All.Select(access =>
                    All.FirstOrDefault(known => (known.Url, known.IsCanary) == (access.Url, access.IsCanary)) ?? access
                ),
            ],
        };
}
