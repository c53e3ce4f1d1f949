/**
 * Changes the numbers of rate limits, pauses, restarts workers and moves the store at random. The check uses only the
 * start times that the stores have recorded, and the limit that was set at each time.
 */
import { defineJob, type Holdfast, handle } from 'holdfast'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { runInProcess } from '../../support/cli.ts'
import { seeds } from '../../support/seeds.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { CHAOS_STORES, clusterStore, type InspectedStore } from '../chaos/stores.ts'
import { withClient } from './clients.ts'

// Guarantees: Q4, Q12.

interface Rate {
  readonly limit: number
  readonly per: number
  readonly burst: number
}

/** The time in which workers ran under one rate. The starts before `countsFrom` were older than an earlier period. */
interface Run extends Rate {
  readonly from: number
  readonly to: number
  readonly countsFrom: number
  /** When the period last became shorter. Starts that the longer one had merged count from the last of them. */
  readonly shortenedAt: number
  readonly isPaused: boolean
}

const HOUR = 3_600_000
const ROUNDS_PER_STORE = 3
const LIMIT_MAX = 8
const key = 'acme'
const SCOPES: Readonly<Record<string, (hf: Holdfast, queue: string, rate: Rate) => Promise<unknown>>> = {
  queue: (hf, queue, rate) => hf.setPolicy(queue, { rate }),
  keys: (hf, queue, rate) => hf.setPolicy(queue, { ratePerKey: rate }),
  override: (hf, queue, rate) => hf.setKeyPolicy(queue, key, { rate }),
}

const stores: InspectedStore[] = []
beforeAll(async () => {
  stores.push(...(await Promise.all([...Object.values(CHAOS_STORES), clusterStore].map((start) => start()))))
})
afterAll(() => Promise.all(stores.map((store) => store.stop())))

function expectQuota(queue: string, starts: readonly number[], runs: readonly Run[]): void {
  const count = (after: number, until: number): number => starts.filter((at) => at > after && at <= until).length
  for (const run of runs) {
    const story = JSON.stringify({ queue, run, starts })
    for (const at of starts.filter((each) => each >= run.from && each <= run.to))
      expect(count(Math.max(at - run.per, run.countsFrom), at), story).toBeLessThanOrEqual(run.limit)
    // A limit that starts nothing would pass the check above.
    const periodStart = run.from - 1.03 * run.per
    const blocksFrom = run.shortenedAt > periodStart ? 0 : periodStart
    if (!run.isPaused) expect(count(blocksFrom, run.to), story).toBeGreaterThanOrEqual(run.burst)
  }
}

test.each(seeds(10))('no period has more starts than its limit, seed %i', async (seed) => {
  const random = new SeededRandom(seed)
  const namespace = `quotas-${seed}`
  const first = random.integer(0, stores.length - 1)
  const urls = [...stores.slice(first), ...stores.slice(0, first)].map(({ url }) => url)
  if (random.chance(0.5)) urls.reverse()
  const queues = Object.entries(SCOPES).map(([queue, set]) => ({
    queue,
    set,
    job: defineJob(queue, { queue, concurrencyKey: () => key }),
    rate: null as Rate | null,
    countsFrom: 0,
    shortenedAt: 0,
    isPaused: false,
    runs: [] as Run[],
    ids: [] as string[],
  }))
  const handlers = queues.map(({ job }) => handle(job, () => {}))

  async function changeAtRandom(hf: Holdfast, each: (typeof queues)[number]): Promise<void> {
    if (each.rate === null || random.chance(0.5)) {
      const limit = random.integer(1, LIMIT_MAX)
      const rate = { limit, per: random.pick([400, HOUR, 24 * HOUR]), burst: random.pick([limit, limit, 1]) }
      await each.set(hf, each.queue, rate)
      if (each.rate !== null) each.countsFrom = Math.max(each.countsFrom, Date.now() - each.rate.per)
      if (each.rate !== null && rate.per < each.rate.per) each.shortenedAt = Date.now()
      each.rate = rate
    }
    each.isPaused = random.chance(0.25)
    await hf[each.isPaused ? 'pause' : 'resume'](each.queue, each.queue === 'queue' ? {} : { key })
    const jobs = await hf.enqueueMany(Array.from({ length: LIMIT_MAX }, () => ({ job: each.job, input: null })))
    each.ids.push(...jobs.map(({ id }) => id))
  }

  async function runRound(hf: Holdfast): Promise<void> {
    for (const each of queues) await changeAtRandom(hf, each)
    const from = Date.now()
    await Promise.all([1, 3].map((concurrency) => hf.runUntilEmpty({ handlers, concurrency })))
    for (const { rate, runs, countsFrom, shortenedAt, isPaused } of queues)
      if (rate !== null) runs.push({ ...rate, from, to: Date.now(), countsFrom, shortenedAt, isPaused })
  }

  let url = urls[0] as string
  for (const next of urls) {
    if (next !== url) {
      const moved = await runInProcess([
        'move',
        '--url',
        url,
        '--to',
        next,
        '--namespace',
        namespace,
        '--allow-non-durable',
      ])
      expect(moved.code, moved.stderr).toBe(0)
    }
    url = next
    for (let round = 0; round < ROUNDS_PER_STORE; round += 1) await withClient(url, runRound, { namespace })
  }
  for (const { queue, ids, runs } of queues) {
    const jobs = await withClient(url, (hf) => Promise.all(ids.map((id) => hf.get(id))), { namespace })
    const starts = jobs.flatMap((job) => job?.startedAt ?? [])
    expectQuota(queue, starts, runs)
  }
})
