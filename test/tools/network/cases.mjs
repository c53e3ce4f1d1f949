// All cases of the network suite. A case has a name, a setup, and a function that runs it on the opened store.
import { DIRECTED_CASES } from './directed/index.mjs'
import { FIXED_PLANS } from './random/fixed-plans.mjs'
import { planOf } from './random/plan.mjs'
import { runPlan } from './random/run-plan.mjs'

/** The setups that run with seeds. Only the first has no failover. */
const SEEDED_SETUPS = [
  'redis',
  'sentinel',
  'sentinel-tls',
  'sentinel-wait',
  'cluster',
  'postgres-async',
  'postgres-async-tls',
  'postgres-sync',
  'pgbouncer',
]

function seededCase(setup, seed) {
  const { faults, shard } = planOf(setup, seed, setup !== 'redis')
  return { name: 'random', setup, seed, faults, storeOptions: { shard }, run: (scene) => runPlan(scene, faults) }
}

export const casesOf = (seeds) => [
  ...seeds.flatMap((seed) => SEEDED_SETUPS.map((setup) => seededCase(setup, seed))),
  ...Object.entries(FIXED_PLANS).flatMap(([name, { setups, faults, storeOptions }]) =>
    setups.map((setup) => ({ name, setup, faults, storeOptions, run: (scene) => runPlan(scene, faults) })),
  ),
  ...Object.entries(DIRECTED_CASES).flatMap(([name, { setups, run }]) => setups.map((setup) => ({ name, setup, run }))),
]
