using Clustermgr.Sources.Services;

namespace Clustermgr.Sources.Hosts;

public record HostRecord(string Service, string Url, string Idc)
{
    /// <summary>When clustermgr first reported the host's heartbeat as expired; null while it is live.</summary>
    public DateTimeOffset? ExpiredSince { get; init; }

    /// <summary>Whether the exporter ever saw the host live. If not, it may have been retired long ago.</summary>
    public bool WasLive { get; init; }

    public ProbeHistory Probes { get; init; } = ProbeHistory.None;

    public string Name => Url.Split("://")[^1];

    public bool IsBlobnode => Service == ServiceRecord.Blobnode;
}
