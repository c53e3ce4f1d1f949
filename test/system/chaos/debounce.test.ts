/**
 * Four processes send debounced enqueues over shared keys while worker processes are killed at random. For every key
 * the last input must run, no two jobs may overlap, and no key may be left in the store.
 *
 * HOLDFAST_CHAOS_FULL=1 sends 100,000 enqueues over 500 keys. HOLDFAST_SEED reproduces the keys and the victims, but
 * not the timing.
 */
import { statSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { connect, defineJob, type Holdfast } from 'holdfast'
import { expect, it, onTestFinished } from 'vitest'
import { Child } from '../../support/child.ts'
import { retryUntil } from '../../support/event.ts'
import { seed } from '../../support/seeds.ts'
import { ServerFolder } from '../../support/servers/server-process.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { TEST_TIMEOUT_MS, UNDER_FAULTS } from '../../support/wait.ts'
import { Member } from './crew.ts'
import { storesToRun } from './fixed-stores.ts'
import { checkLedger } from './ledgers/debounce-ledger.ts'
import { CHAOS_STORES } from './stores.ts'

const { enqueues, keys, callers, timeoutMs } =
  process.env.HOLDFAST_CHAOS_FULL === '1'
    ? { enqueues: 100_000, keys: 500, callers: 25, timeoutMs: 900_000 }
    : { enqueues: 1_000, keys: 25, callers: 5, timeoutMs: TEST_TIMEOUT_MS }
const NAMESPACE = 'debounce'
const PRODUCERS = ['p1', 'p2', 'p3', 'p4']
const WORKER = { lease: 1_000, reap: 200, poll: 100, concurrency: 16 }
/** Average interval between kills. */
const PACE_MS = 300

it.each(storesToRun(CHAOS_STORES))(
  `%s: the last of ${enqueues} debounced inputs runs for each of ${keys} keys while workers are killed`,
  async (_store, make) => {
    console.log(`seed ${seed}`)
    const chaosStore = await make()
    onTestFinished(() => chaosStore.stop())
    const folder = await ServerFolder.make('debounce')
    onTestFinished(() => folder.remove())
    const hf = await connect(chaosStore.url, { namespace: NAMESPACE })
    onTestFinished(() => hf.close())
    const ledger = join(folder.path, 'ledger')
    const kills = await play(
      hf,
      ledger,
      (role) => new Child('debouncer.mjs', [chaosStore.url, NAMESPACE, ledger, JSON.stringify(role)]),
    )

    const { violations, ...totals } = checkLedger(ledger)
    console.log(JSON.stringify({ kills, ...totals }))
    expect(violations.slice(0, 20)).toEqual([])
    expect(totals).toMatchObject({ keys, accepted: enqueues })
    expect(totals.duringRun).toBeGreaterThan(0)
    expect((await hf.stats()).total).toBe(totals.jobs)
    expect(await chaosStore.storedKeys(NAMESPACE)).toBe(0)
    expect((await chaosStore.miscounts(NAMESPACE)).slice(0, 20)).toEqual([])
    // Every key can be taken again.
    const job = defineJob<null>('reindex')
    const requests = Array.from({ length: keys }, (_, key) => ({ job, input: null, options: { unique: `key-${key}` } }))
    expect((await hf.enqueueMany(requests)).filter(({ deduplicated }) => deduplicated)).toEqual([])
    expect(await chaosStore.storedKeys(NAMESPACE)).toBeGreaterThanOrEqual(keys)
  },
  timeoutMs,
)

/** Kills workers until the producers are done, then waits until every job has completed. Returns the number of kills. */
async function play(hf: Holdfast, ledger: string, start: (role: object) => Child): Promise<number> {
  const random = new SeededRandom(seed)
  const workers = ['w1', 'w2', 'w3'].map((name) => new Member(name, () => start({ worker: WORKER })))
  const producers: Child[] = []
  try {
    await Promise.all(workers.map(({ child }) => child.line('ready')))
    for (const name of PRODUCERS) {
      const own = Array.from({ length: enqueues / PRODUCERS.length }, () => random.integer(0, keys - 1))
      producers.push(start({ producer: { name, keys: own, callers, pauseMs: 15 } }))
    }
    let isDone = false
    const producing = Promise.all(
      producers.map((child) => child.line('done', { ...UNDER_FAULTS, progress: () => statSync(ledger).size })),
    ).finally(() => {
      isDone = true
    })
    let kills = 0
    const killing = async (): Promise<void> => {
      for (; !isDone; kills += 1) {
        const victim = workers[random.integer(0, workers.length - 1)] as Member
        // A process that is still starting runs no jobs, so killing it would test nothing.
        await victim.child.line('ready')
        // This delay paces the kills. It does not wait for a condition.
        await setTimeout(PACE_MS * (0.5 + random.next()))
        await victim.replace()
      }
    }
    const killed = killing()
    await Promise.allSettled([producing, killed])
    await Promise.all([producing, killed])
    await retryUntil(async (see) => {
      const { counts, total } = await hf.stats()
      return see(counts.completed) === total
    }, 'the end of all jobs')
    return kills
  } finally {
    await Promise.all([...producers, ...workers.map(({ child }) => child)].map((child) => child.kill()))
  }
}
