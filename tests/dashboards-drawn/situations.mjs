// Defines the simulated clusters, the faults that are injected into them, and the pictures to draw.

export const Clusters = [
  { name: 'healthy', scenario: 'healthy' },
  { name: 'quorum-lost', scenario: 'healthy' },
  { name: 'repair', scenario: 'healthy', canary: true, config: ['    tasks: { disk_repair: enabled }'] },
  { name: 'space', scenario: 'healthy' },
  { name: 'blind', scenario: 'healthy' },
  { name: 'hung-disk', scenario: 'healthy' },
  { name: 'dead-exporter', scenario: 'healthy', hasOwnExporter: true },
];

/** The faults to inject, in two phases. Each entry of `lines` is [seconds into the phase, cluster, demo command], and a
 *  phase lasts until all its `until` queries hold. A repair has 37 jobs, one every two seconds, and is drawn while in
 *  progress. */
export const Story = [
  {
    lines: [
      [0, 'space', 'fill 8000'],
      [10, 'hung-disk', 'io 5 hung'],
      [15, 'quorum-lost', 'kill 1'],
      [15, 'quorum-lost', 'kill 2'],
      [15, 'blind', 'kill 1'],
      [15, 'blind', 'kill 2'],
      [15, 'blind', 'kill 3'],
      [20, 'healthy', 'transfer 2'],
      [21, 'healthy', 'transfer 3'],
      [30, 'repair', 'switch balance Enable'],
      [45, 'dead-exporter', 'stop the exporter'],
    ],
    until: [
      ['the hung disk pages', 'count(ALERTS{alertname="ClustermgrDiskHung",cluster="hung-disk"})'],
      ['the dead exporter pages', 'count(ALERTS{alertname="ClustermgrExporterAbsent",alertstate="firing"})'],
      [
        'quorum-lost and blind page',
        'count(count by (cluster) (ALERTS{alertstate="firing",severity="critical",cluster=~"quorum-lost|blind"})) == 2',
      ],
      [
        'members that are down are tickets',
        'count(ALERTS{ticket="MemberDown",alertstate="firing",cluster="quorum-lost"}) == 2',
      ],
      [
        'the space runs out',
        'count(ALERTS{alertname="ClustermgrWritableSpaceCritical",alertstate="firing",cluster="space"})',
      ],
      [
        'the switch of no effect is a ticket',
        'count(ALERTS{ticket="TaskSwitchIneffective",alertstate="firing",cluster="repair"})',
      ],
      ['what the lost quorum listed is stale', 'absent(clustermgr_service_instances{cluster="quorum-lost"})'],
    ],
  },
  {
    lines: [
      [0, 'repair', 'disk 5 broken'],
      [10, 'repair', 'disk 7 dropping'],
      // Break enough disks that some are still waiting for repair when the pictures are drawn.
      [15, 'repair', 'disk 20 broken'],
      [15, 'repair', 'disk 21 broken'],
      [20, 'repair', 'disk 30 broken'],
      [20, 'repair', 'disk 31 broken'],
    ],
    until: [
      ['two disks are worked on', 'count(clustermgr_disk_migration_jobs{cluster="repair",state="done"} > 4) == 2'],
      [
        'disks wait in two IDCs',
        'count(clustermgr_disks{cluster="repair",node_type="blobnode",state="broken"} > 0) == 2',
      ],
      [
        'a broken disk is a page',
        'count(ALERTS{alertname="ClustermgrDiskBroken",alertstate="firing",cluster="repair"})',
      ],
    ],
  },
];

const asOpened = (cluster, shows) => ({ name: `cluster-${cluster}`, dashboard: 'cluster', cluster, mode: 'dark', scale: 0.75, shows });

/** The pictures to draw, each with its dashboard and selected cluster. Without a cluster, all are selected. The text of
 *  a picture must match `shows`, and with `isComplete` none of its panels may be empty. */
export const Pictures = [
  { ...asOpened('healthy', /Nothing is broken.*No alert is firing/s), isComplete: true },
  asOpened('quorum-lost', /ClustermgrQuorumDown.*ClustermgrMemberDown\s+127/s),
  asOpened('hung-disk', /ClustermgrDiskHung\s+disk 5.*Disks that are not normal.*\nhung\s+5\n/s),
  asOpened('dead-exporter', /No exporter reports this cluster.*ClustermgrExporterAbsent/s),
  { name: 'cluster-repair', dashboard: 'cluster', cluster: 'repair', mode: 'dark', expand: true, scale: 0.5 },
  { name: 'cluster-repair-light', dashboard: 'cluster', cluster: 'repair', mode: 'light', expand: true, scale: 0.5 },
  { name: 'cluster-space', dashboard: 'cluster', cluster: 'space', mode: 'dark', expand: true, scale: 0.6 },
  { name: 'fleet', dashboard: 'fleet', mode: 'dark', expand: true, scale: 0.6, shows: /quorum-lost.*\nrepair\n/s },
  { name: 'exporter', dashboard: 'exporter', mode: 'dark', expand: true, scale: 0.6 },
];
