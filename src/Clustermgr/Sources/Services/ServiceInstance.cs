namespace Clustermgr.Sources.Services;

public sealed record ServiceInstance(string Name, string Host, string Idc)
{
    public ulong? ClusterId { get; init; }
}
