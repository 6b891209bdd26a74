namespace Clustermgr.Admin;

/// <param name="Wait">How long to wait for a write to take effect in the cluster.</param>
public sealed record WriteOptions(bool Yes, bool DryRun, bool Force, TimeSpan Wait);
