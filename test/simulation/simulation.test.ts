/** Simulates real clients and workers in virtual time, with a faulty network, crashes, pauses and clock jumps. */
import { expect, test } from 'vitest'
import { expectReached } from '../support/minimums.ts'
import { isReplay, seeds } from '../support/seeds.ts'
import { reachedBy } from './reached.ts'
import { planScenario } from './scenario.ts'
import { type Outcome, System } from './system.ts'

const SEEDS = 2_000
const RUN_TWICE_EVERY = 100

/** The minimum count of each rare event in 2,000 seeds. */
const SOMETIMES: Readonly<Record<string, number>> = {
  crash: 200,
  pause: 150,
  block: 150,
  'stand-in': 500,
  stop: 100,
  'own lease': 2_000,
  limited: 400,
  ordered: 400,
  repartition: 100,
  storeJump: 50,
  storeDown: 50,
  'late request': 200,
  'cut job.enqueue': 100,
  'cut job.ackAndClaim': 500,
  'unheard job.ackAndClaim': 200,
  'repeated job.ackAndClaim': 500,
  'repeated lease.renew': 50,
  'refused lease.renew': 100,
  'merged claims': 200,
  'merged settlements': 5,
  'ambiguous enqueue was done': 100,
  'ambiguous enqueue was not done': 100,
  'grant to a repeated claim': 200,
  'complete leaseLost': 50,
  'complete alreadyApplied': 200,
  'retry leaseLost': 50,
  'reap applied': 300,
  'reap leaseLost': 100,
  'renew leaseLost': 200,
  'renew cancelRequested': 50,
  'progress leaseLost': 20,
  'cancel cancelled': 50,
  'cancel requested': 50,
  'promote promoted': 50,
  'release applied': 20,
  'dead-lettered by its deadline': 50,
  'enqueue deduplicated': 100,
  'unique job dropped': 100,
  updated: 200,
  'batch of several jobs': 100,
  'postponed job': 100,
  'postponed key': 100,
  'postponed queue': 100,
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
    console.error(`replay with HOLDFAST_SEED=${seed} npx vitest run test/simulation/simulation.test.ts`)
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
