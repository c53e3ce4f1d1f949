// Plans for faults that a seed does not choose, or not with these durations. They run the same workload and rules.
import { CLIENTS, WORKERS } from './plan.mjs'

const LAG = [{ kind: 'lagging', atS: 6, forS: 8 }]
/** The primary of a Cluster that has the queue of the sub-jobs. */
const SUB_JOB_SHARD = 1

export const FIXED_PLANS = {
  // The backlog includes topic jobs, whose partitions have lost all their owners.
  'long-partition': {
    setups: ['redis', 'postgres'],
    faults: [
      { kind: 'partition', atS: 5, forS: 45, clients: [...WORKERS, 'producer0'] },
      { kind: 'partition', atS: 10, forS: 15, clients: ['producer1'] },
    ],
  },
  'bad-link': {
    setups: ['redis', 'postgres'],
    faults: [
      { kind: 'packet-loss', atS: 0, forS: 30, clients: CLIENTS },
      { kind: 'lost-replies', atS: 5, forS: 15, clients: ['worker0', 'producer0'] },
      { kind: 'partition', atS: 10, forS: 15, clients: ['worker1'] },
    ],
  },
  'lagging-replica': { setups: ['sentinel', 'postgres-async'], faults: LAG },
  // A workflow spans several primaries, and only one of them forgets its part.
  ...Object.fromEntries(
    [0, 1, 2].map((shard) => [`lagging-shard${shard}`, { setups: ['cluster'], faults: LAG, storeOptions: { shard } }]),
  ),
  // No worker sees the failover. In the Cluster, the primary of the sub-jobs forgets them, and their callers remain.
  'power-cut': {
    setups: ['cluster', 'postgres-async'],
    faults: [...LAG, { kind: 'vanished-fleet', atS: 13, forS: 20 }],
    storeOptions: { shard: SUB_JOB_SHARD },
  },
  'vanished-fleet': { setups: ['postgres'], faults: [{ kind: 'vanished-fleet', atS: 5, forS: 2 }] },
  'name-moves': { setups: ['redis-replica'], faults: [{ kind: 'vanished', atS: 8 }] },
  'primary-becomes-replica': { setups: ['redis-replica'], faults: [{ kind: 'planned', atS: 8 }] },
  'isolated-primary': {
    setups: ['cluster-wait'],
    faults: [{ kind: 'split-brain', atS: 8, forS: 5, clients: ['worker0', 'producer0'] }],
  },
}
