/** Runs many seeded scenarios on one store. */
import { expect } from 'vitest'
import { expectReached } from '../../../support/minimums.ts'
import { isReplay, seeds } from '../../../support/seeds.ts'
import { reachedBy } from '../../simulation/reached.ts'
import { type ScenarioOutcome, ScenarioRun } from './run.ts'
import type { ScenarioStore } from './store.ts'

const SCENARIOS = 200
const RUN_TWICE_EVERY = 50
export const SCENARIOS_TIMEOUT_MS = 1_200_000

/** The minimum count of each event in 200 scenarios, for every store. */
const SOMETIMES: Readonly<Record<string, number>> = {
  'connections killed': 20,
  'cut off': 20,
  'server restarted': 1,
  'clock went back': 20,
  'epoch above the time': 2,
  'client forgot all': 20,
  'ambiguous was done': 20,
  'ambiguous was not done': 20,
  'notDone job.ackAndClaim': 4,
  'repeated job.ackAndClaim': 20,
  'repeated job.enqueue': 8,
  'resend found a grant': 8,
  'resend claimed anew': 8,
  'complete applied': 200,
  'complete alreadyApplied': 2,
  'complete leaseLost': 2,
  'retry cancelled': 1,
  'reap applied': 20,
  'reap leaseLost': 2,
  'renew renewed': 20,
  'renew cancelRequested': 1,
  'renew leaseLost': 1,
  'cancel cancelled': 20,
  'cancel requested': 8,
  'promote promoted': 2,
  'release applied': 20,
  'dead-lettered by its deadline': 2,
  'enqueue deduplicated': 20,
}

export class Scenarios {
  private readonly store: ScenarioStore
  private readonly file: string
  private readonly sometimes: Readonly<Record<string, number>>

  /** `sometimes` adds minimum event counts for this store. */
  constructor(store: ScenarioStore, file: string, sometimes: Readonly<Record<string, number>>) {
    this.store = store
    this.file = file
    this.sometimes = { ...SOMETIMES, ...sometimes }
  }

  private async check(seed: number): Promise<ScenarioOutcome> {
    try {
      const outcome = await new ScenarioRun(seed, this.store).run()
      const shown = outcome.violations.map((each) => `${each.invariant} ${each.job} at ${each.at}: ${each.message}`)
      expect(shown.slice(0, 5)).toEqual([])
      return outcome
    } catch (error) {
      console.error(`replay with HOLDFAST_SEED=${seed} npx vitest run ${this.file}`)
      throw error
    }
  }

  async run(): Promise<void> {
    const range = seeds(SCENARIOS)
    console.info(`${range.length} scenarios from seed ${range[0]}`)
    const startedAt = performance.now()
    const counts = new Map<string, number>()
    for (const seed of range) {
      const outcome = await this.check(seed)
      if (isReplay) for (const fact of outcome.run.facts) console.info(JSON.stringify(fact))
      if (seed % RUN_TWICE_EVERY === 0) {
        const again = await this.check(seed)
        expect(again.run.facts, `seed ${seed}`).toEqual(outcome.run.facts)
        expect(again.hash, `seed ${seed}`).toBe(outcome.hash)
      }
      for (const [what, count] of [...outcome.counts, ...reachedBy(outcome.run)])
        counts.set(what, (counts.get(what) ?? 0) + count)
    }
    const seconds = (performance.now() - startedAt) / 1000
    console.info(`${seconds.toFixed(1)} s, ${((seconds * 1000) / range.length).toFixed(0)} ms each`)
    expectReached(counts, this.sometimes)
  }
}
