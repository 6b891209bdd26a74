using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Hosts;

namespace Clustermgr.Analysis.Hosts;

/// <param name="decided">The hosts that may be unhealthy; all other hosts are healthy.</param>
public sealed class HostStates(HostRecords records, ImmutableArray<HostState> decided)
{
    public ImmutableArray<HostState> Unhealthy { get; } = decided.RemoveAll(host => host.Liveness == Liveness.Healthy);

    /// <summary>All hosts, grouped by service, with live hosts first.</summary>
    public IEnumerable<HostState> All => records.All.Select(GetState);

    /// <summary>URLs of the blobnodes that cannot store data, including retired blobnodes.</summary>
    public ImmutableHashSet<string> UnusableBlobnodes { get; } =
    [
        .. decided
            .Where(host => host.IsBlobnode && (host.Liveness.IsUnavailable || host.Liveness == Liveness.Retired))
            .Select(host => host.Url),
    ];

    public IEnumerable<(HostState Host, DiskChunks Disk)> LostDisks =>
        Unhealthy.SelectMany(host => host.LostDisks, (host, disk) => (host, disk));

    private ILookup<string, HostState> UnhealthyByUrl { get; } =
        decided.Where(host => host.Liveness != Liveness.Healthy).ToLookup(host => host.Url);

    public IEnumerable<HostState> Get(string service) =>
        records.All.Where(host => host.Service == service).Select(GetState);

    public IEnumerable<HostState> Get(Liveness liveness) => Unhealthy.Where(host => host.Liveness == liveness);

    public IEnumerable<HostState> GetUnavailable(string service) =>
        Unhealthy.IsEmpty
            ? []
            : Unhealthy
                .Where(host => host.Service == service && host.Liveness.IsUnavailable)
                .OrderBy(host => host.Idc, StringComparer.Ordinal)
                .ThenBy(host => host.Url, StringComparer.Ordinal);

    public bool IsAnyUnknown(string service) => Get(Liveness.Unknown).Any(host => host.Service == service);

    public HostState? Find(string url) => records.Find(url) is { } host ? GetState(host) : null;

    public Liveness GetLiveness(HostRecord host) => FindUnhealthy(host)?.Liveness ?? Liveness.Healthy;

    private HostState GetState(HostRecord host) => FindUnhealthy(host) ?? new(host, Liveness.Healthy);

    private HostState? FindUnhealthy(HostRecord host) =>
        Unhealthy.IsEmpty ? null : UnhealthyByUrl[host.Url].FirstOrDefault(other => other.Service == host.Service);
}
