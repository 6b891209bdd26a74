namespace Clustermgr.Sources.Services;

/// <summary>A registered proxy. clustermgr calls a dead one live for up to three minutes, so that exporters ask it
/// themselves: any HTTP answer is a sign of life.</summary>
public sealed record ProxyRecord(string Host, string Idc)
{
    /// <summary>For how long clustermgr may call a dead one live, with a poll to spare.</summary>
    private static readonly TimeSpan ListedWhenDead = TimeSpan.FromMinutes(4);

    /// <summary>The first and the last time that clustermgr called it live, without a break; null if it does not.
    /// </summary>
    private (DateTimeOffset First, DateTimeOffset Last)? Listed { get; init; }

    /// <summary>How it was last reached; null before it was asked, and if it cannot be asked from here.</summary>
    public Outcome? Outcome { get; private init; }

    /// <summary>Whether it ever answered this exporter. Otherwise a firewall may be between them.</summary>
    public bool HasAnswered { get; private init; }

    /// <summary>Whether some proxy ever did: then it is hardly a firewall that refuses.</summary>
    private bool HasAnyAnswered { get; init; }

    /// <summary>Whether it was ever alive. Otherwise it may have been retired long ago.</summary>
    private bool WasAlive { get; init; }

    /// <summary>Whether it is not listed while heartbeats may be delayed.</summary>
    private bool MayBeLate { get; init; }

    /// <summary>Whether clustermgr has listed it as live for as long as this exporter knows it.</summary>
    private bool WasAlwaysListed { get; init; } = true;

    /// <summary>Whether it counts as alive only because heartbeats may be delayed, or because it may have died just
    /// before this exporter started.</summary>
    private bool IsInDoubt =>
        IsAlive
        && Outcome != Analysis.Outcome.Ok
        && (MayBeLate || (WasAlwaysListed && Listed?.Last - Listed?.First < ListedWhenDead));

    public bool IsAlive =>
        Outcome == Analysis.Outcome.Ok
        || (
            Listed is { } listed
            && !HasAnswered
            && (
                listed.Last - listed.First >= ListedWhenDead || !(Outcome == Analysis.Outcome.Refused && HasAnyAnswered)
            )
        );

    /// <param name="isLive">Whether clustermgr calls it live.</param>
    /// <param name="mayBeLate">Whether heartbeats may be delayed: it may be live although it is not listed.</param>
    public ProxyRecord WithListing(string idc, bool isLive, bool mayBeLate, DateTimeOffset at) =>
        Remember(
            this with
            {
                Idc = idc,
                MayBeLate = mayBeLate && !isLive,
                WasAlwaysListed = WasAlwaysListed && isLive,
                Listed =
                    isLive ? (Listed?.First ?? at, at)
                    : mayBeLate ? (at, at)
                    : null,
            }
        );

    /// <summary>Proxies are not asked any more: clustermgr's list alone counts.</summary>
    public ProxyRecord WithoutAnswers() => this with { Outcome = null, HasAnswered = false, HasAnyAnswered = false };

    /// <param name="hasAnyAnswered">Whether some proxy of the cluster ever answered this exporter.</param>
    public ProxyRecord WithOutcome(Outcome outcome, bool hasAnyAnswered) =>
        Remember(
            this with
            {
                Outcome = outcome,
                HasAnswered = HasAnswered || outcome == Analysis.Outcome.Ok,
                HasAnyAnswered = hasAnyAnswered,
            }
        );

    private static ProxyRecord Remember(ProxyRecord now) =>
        now with
        {
            WasAlive = now.WasAlive || (now.IsAlive && (!now.MayBeLate || now.Outcome == Analysis.Outcome.Ok)),
        };

    /// <summary>The IDCs that have clients or disks in use and no live proxy, in order.</summary>
    public static IEnumerable<string> FindIdcsWithout(ClusterSnapshot snapshot) =>
        FindIdcsWithout(snapshot, proxy => proxy.IsAlive);

    /// <summary>Whether there may be more of them.</summary>
    public static bool IsAnyIdcInDoubt(ClusterSnapshot snapshot) =>
        snapshot.Proxies.Any(proxy => proxy.IsInDoubt)
        && FindIdcsWithout(snapshot, proxy => proxy is { IsAlive: true, IsInDoubt: false }).Any();

    private static IEnumerable<string> FindIdcsWithout(ClusterSnapshot snapshot, Func<ProxyRecord, bool> isAlive)
    {
        var used = snapshot
            .Members.SelectMany(member => member.Reading?.Blobnodes?.Idcs ?? [])
            .Where(idc => idc.Available > 0)
            .Select(idc => idc.Idc)
            .ToHashSet(StringComparer.Ordinal);
        return snapshot
            .Proxies.GroupBy(proxy => proxy.Idc, StringComparer.Ordinal)
            .Where(idc => !idc.Any(isAlive) && (used.Contains(idc.Key) || idc.Any(proxy => proxy.WasAlive)))
            .Select(idc => idc.Key)
            .Order(StringComparer.Ordinal);
    }
}
