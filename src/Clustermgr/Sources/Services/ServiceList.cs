namespace Clustermgr.Sources.Services;

/// <summary>All rows of /service/list (registered, dead ones included) or /service/get (the live ones).</summary>
public sealed record ServiceList(ImmutableArray<ServiceInstance> Instances)
{
    /// <summary>The number of strings truncated because of size limits.</summary>
    public int Cuts { get; init; }
}
