/** Simulates real clients and workers in virtual time, with a faulty network, crashes, pauses and clock jumps. */
import { expect, test } from 'vitest'
import { expectReached } from '../../support/minimums.ts'
import { isReplay, seeds } from '../../support/seeds.ts'
import { reachedBy } from './reached.ts'
import { planScenario } from './scenario.ts'
import { type Outcome, System } from './system.ts'

// Guarantees: L1, L10, L14.

const SEEDS = 1_400
const RUN_TWICE_EVERY = 100

/** The minimum count of each rare event in 1,000 seeds. */
const SOMETIMES: Readonly<Record<string, number>> = {
  crash: 100,
  pause: 75,
  block: 75,
  'stand-in': 250,
  stop: 50,
  'own lease': 1_000,
  limited: 200,
  ordered: 200,
  repartition: 50,
  storeJump: 25,
  storeDown: 25,
  'late request': 100,
  'cut job.enqueue': 50,
  'cut job.ackAndClaim': 250,
  'unheard job.ackAndClaim': 100,
  'repeated job.ackAndClaim': 250,
  'repeated lease.renew': 25,
  'refused lease.renew': 50,
  'merged claims': 100,
  'merged settlements': 3,
  'ambiguous enqueue was done': 50,
  'ambiguous enqueue was not done': 50,
  'grant to a repeated claim': 100,
  'complete leaseLost': 25,
  'complete alreadyApplied': 100,
  'retry leaseLost': 25,
  'reap applied': 150,
  'reap leaseLost': 50,
  'renew leaseLost': 100,
  'renew cancelRequested': 25,
  'progress leaseLost': 10,
  'cancel cancelled': 25,
  'cancel requested': 25,
  'promote promoted': 25,
  'release applied': 10,
  'dead-lettered by its deadline': 25,
  'enqueue deduplicated': 50,
  'unique job dropped': 50,
  updated: 100,
  'batch of several jobs': 50,
  'postponed job': 50,
  'postponed key': 50,
  'postponed queue': 50,
  'explained paused': 3,
  'explained behind_head': 5,
  'explained limit': 5,
  'explained key_limit': 5,
}

const simulate = (seed: number): Promise<Outcome> => new System(planScenario(seed)).run()

async function check(seed: number): Promise<Outcome> {
  try {
    const outcome = await simulate(seed)
    const shown = outcome.violations.map((each) => `${each.invariant} ${each.job} at ${each.at}: ${each.message}`)
    expect(shown.slice(0, 5)).toEqual([])
    if (isReplay || seed % RUN_TWICE_EVERY === 0) expect((await simulate(seed)).hash).toBe(outcome.hash)
    return outcome
  } catch (error) {
    console.error(`replay with HOLDFAST_SEED=${seed} npx vitest run test/unit/simulation/simulation.test.ts`)
    throw error
  }
}

test('systems are always safe, live after the last fault, and deterministic for a seed', async () => {
  const range = seeds(SEEDS)
  console.info(`${range.length} seeds from ${range[0]}`)
  const startedAt = performance.now()
  const counts = new Map<string, number>()
  let events = 0
  let virtualMs = 0
  for (const seed of range) {
    const outcome = await check(seed)
    events += outcome.events
    virtualMs += outcome.virtualMs
    for (const [what, count] of [...outcome.counts, ...reachedBy(outcome.run)])
      counts.set(what, (counts.get(what) ?? 0) + count)
  }
  const seconds = ((performance.now() - startedAt) / 1000).toFixed(1)
  console.info(`${events} events, ${Math.round(virtualMs / 1000)} s of virtual time, in ${seconds} s`)
  expectReached(counts, SOMETIMES)
}, 3_600_000)
