namespace Clustermgr.Analysis.Members;

/// <summary>A period in which members may have lost or blocked heartbeats.</summary>
/// <param name="Began">DateTimeOffset.MinValue if the fault already existed at the first poll.</param>
public sealed record MemberFault(DateTimeOffset Began, DateTimeOffset LastSeen);
