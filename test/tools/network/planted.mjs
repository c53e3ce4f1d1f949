// Planted bugs that the network cases must report. Each is planted in a copy of the build.
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { MUTANTS } from '../mutants/catalog.mjs'
import { copyBuild, findMarkers, plant, root } from '../mutants/plant.mjs'
import { buildWithBug, BUGS as STRESS_BUGS } from '../stress/planted.mjs'

export const PLANTED_FOLDER = join(root, '.mutants', 'network')

/** `bug` is a guard of the mutants' catalog or a bug of the stress matrix. `rule` must report it in the named case. */
export const PLANTED = [
  { bug: 'sentinel-follows-failover', name: 'planned-failover', setup: 'sentinel', rule: 'expected' },
  { bug: 'sentinel-follows-failover', name: 'split-brain', setup: 'sentinel', rule: 'expected' },
  { bug: 'sentinel-follows-failover', name: 'blocked-during-failover', setup: 'sentinel', rule: 'expected' },
  { bug: 'timeout-resets-socket', name: 'late-request', setup: 'redis', rule: 'expected' },
  { bug: 'timeout-resets-socket', name: 'late-request', setup: 'postgres-tls', rule: 'expected' },
  { bug: 'reaper-runs-periodically', name: 'vanished-owner', setup: 'redis', rule: 'expected' },
  { bug: 'redis-write-waits-for-replicas', name: 'isolated-primary', setup: 'cluster-wait', rule: 'lost' },
  { bug: 'worker-start-checks-callers', name: 'power-cut', setup: 'cluster', rule: 'stuck' },
  { bug: 'postgres-reaper-ends-step-sessions', name: 'vanished-fleet', setup: 'postgres', rule: 'stuck' },
  { bug: 'postgres-reaper-ends-step-sessions', name: 'vanished-during-statement', setup: 'postgres', rule: 'expected' },
  // The window of a failover must not excuse the faults outside it.
  { bug: 'order', name: 'name-moves', setup: 'redis-replica', rule: 'order' },
]

/** Returns the URL of the main module of a build with the bug. */
export function buildWith(bug) {
  const folder = join(PLANTED_FOLDER, bug)
  if (bug in STRESS_BUGS) return buildWithBug(bug, folder)
  const mutant = MUTANTS.find(({ guard }) => guard === bug)
  if (mutant === undefined) throw new Error(`Cannot plant the bug '${bug}': the mutants' catalog has no such guard.`)
  copyBuild(folder)
  plant(mutant, folder, findMarkers())
  return pathToFileURL(join(folder, 'src/index.js')).href
}
