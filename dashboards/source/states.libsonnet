// How the tiles of one cluster and the table of the fleet show the same values.
local p = import 'panels.libsonnet';

local day = 86400;

{
  // Whole numbers are the impact in clustermgr_incident. The others come from the query stateWithoutIncident.
  cluster: [
    p.filled,
    p.width(110),
    p.set('custom.align', 'left'),
    p.thresholds(p.steps(p.unknown)),
    p.mappings([p.values([
      [0, 'healthy', 'green'],
      [0.25, 'test page', 'green'],
      [0.5, 'pending', p.ticket],
      [0.75, 'ticket', p.ticket],
      [1, 'no impact', p.ticket],
      [2, 'degraded', p.ticket],
      [2.5, 'paging', p.page],
      [3, 'at risk', p.page],
      [3.5, 'not known', p.page],
      [4, 'partial outage', p.page],
      [5, 'outage', p.page],
      [6, 'data at risk', p.page],
    ])]),
  ],
  canWrite: [
    p.values([[0, 'no', p.page], [1, 'yes', p.normal]]),
    p.range(0.001, 0.999, p.page, 'in part', index=2),
  ],
  leaders: [
    p.values([[-1, 'no answer', p.page], [0, 'none', p.page], [1, 'yes', p.normal]]),
    p.range(2, null, p.page, 'several', index=3),
  ],
  diskRepair: [p.values([[-1, 'off, disks wait', p.page], [0, 'off', p.ticket], [1, 'on', p.normal]])],
  spaceLasts: [p.values([[365 * day, 'over a year', p.normal]])],
  spaceLastsThresholds: p.steps(p.page, [[2 * day, p.ticket], [14 * day, p.normal]]),
}
