namespace Clustermgr.Sources.Services;

public sealed record OfflineInstance(string Service, string Idc, string Host)
{
    /// <summary>When the exporter first saw the instance offline in the current outage.</summary>
    public DateTimeOffset Since { get; init; }
}
