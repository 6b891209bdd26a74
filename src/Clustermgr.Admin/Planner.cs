using Clustermgr.Sources.Switches;

namespace Clustermgr.Admin;

/// <summary>Plans a write and checks it against a cluster that was just polled.</summary>
/// <param name="probe">The task switch whose linearizable read verified the quorum.</param>
public delegate Task<Plan> Planner(ClusterView view, SwitchReading probe, CancellationToken ct);
