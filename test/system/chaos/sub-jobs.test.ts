/**
 * Callers fan out with `ctx.invokeMany` on four slots while their worker processes are killed at random. Completed jobs
 * are deleted immediately. Every sub-job must be created once, every sum must be right, and no job data may remain.
 *
 * HOLDFAST_CHAOS_FULL=1 runs 200 callers with 50 sub-jobs each. HOLDFAST_SEED reproduces how each process is killed,
 * but not the timing.
 */
import { once } from 'node:events'
import { join } from 'node:path'
import { connect, defineJob, type Holdfast } from 'holdfast'
import { expect, it, onTestFinished } from 'vitest'
import { Child } from '../../support/child.ts'
import { retryUntil } from '../../support/event.ts'
import { seed } from '../../support/seeds.ts'
import { ServerFolder } from '../../support/servers/server-process.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { type See, TEST_TIMEOUT_MS, UNDER_FAULTS } from '../../support/wait.ts'
import { storesToRun } from './fixed-stores.ts'
import { checkLedger } from './ledgers/sub-job-ledger.ts'
import { CHAOS_STORES, clusterStore } from './stores.ts'

const { callers, count, killsPerProcess, timeoutMs } =
  process.env.HOLDFAST_CHAOS_FULL === '1'
    ? { callers: 200, count: 50, killsPerProcess: 20, timeoutMs: 900_000 }
    : { callers: 9, count: 10, killsPerProcess: 2, timeoutMs: TEST_TIMEOUT_MS }
const NAMESPACE = 'subjobs'
const PROCESSES = 2
const WORKER = { lease: 1_000, reap: 200, poll: 100, concurrency: 2 }
const CONNECT_OPTIONS = { keepCompleted: 0 }
const INVOKE_OPTIONS = [{}, { concurrency: 3 }, { settle: true }]
/** The store calls that start a group of sub-jobs, run its triggers and resume its caller. */
const FATAL_CALLS = ['job.enqueue', 'dependency.create', 'dependency.notify', 'job.signal']
/** The average number of handler runs before a kill. Unlike a time, it spreads the kills over the run at any speed. */
const RUNS_PER_KILL = Math.ceil((callers * (count + 2)) / (PROCESSES * killsPerProcess))

/** When a worker kills itself: a delay after a number of handler runs, or at a store call, whichever comes first. */
interface KillPlan {
  readonly afterRuns: number
  readonly delayMs: number
  readonly fatalCall?: { readonly type: string; readonly number: number; readonly isAfterReply: boolean }
}

it.each(storesToRun({ ...CHAOS_STORES, cluster: clusterStore }))(
  `%s: ${callers} callers create each of their ${count} sub-jobs once while workers are killed`,
  async (_store, make) => {
    console.log(`seed ${seed}`)
    const chaosStore = await make()
    onTestFinished(() => chaosStore.stop())
    const folder = await ServerFolder.make('subjobs')
    onTestFinished(() => folder.remove())
    const hf = await connect(chaosStore.url, { namespace: NAMESPACE, ...CONNECT_OPTIONS })
    onTestFinished(() => hf.close())
    const ledger = join(folder.path, 'ledger')
    const startWorker = (plan?: KillPlan) =>
      new Child('invoker.mjs', [chaosStore.url, NAMESPACE, ledger, JSON.stringify({ worker: WORKER, ...plan })], {
        HOLDFAST_CHILD_OPTIONS: JSON.stringify(CONNECT_OPTIONS),
      })

    const job = defineJob<object>('sum')
    await hf.enqueueMany(
      Array.from({ length: callers }, (_, index) => ({
        job,
        input: { factor: index + 1, count, options: INVOKE_OPTIONS[index % INVOKE_OPTIONS.length] },
        options: { maxAttempts: 1_000, maxCrashes: 1_000 },
      })),
    )
    expect(await chaosStore.storedJobData(NAMESPACE)).not.toEqual([])
    const kills = await runWithKills(hf, startWorker)

    const { violations, ...totals } = checkLedger(ledger, count)
    console.log(JSON.stringify({ kills, ...totals }))
    expect(kills).toBeGreaterThan(0)
    expect(violations.slice(0, 20)).toEqual([])
    expect(totals).toMatchObject({ callers, inputs: callers * count, ids: callers * count })
    // The last workers may have been killed before they ran the triggers that release the pinned jobs.
    const survivor = startWorker()
    onTestFinished(() => survivor.kill())
    await retryUntil(async () => {
      await hf.maintain()
      const remaining = await chaosStore.storedJobData(NAMESPACE)
      if (remaining.length > 0) throw new Error(remaining.slice(0, 20).join(', '))
      return true
    }, 'a store without job data')
    await survivor.kill()
    expect((await chaosStore.miscounts(NAMESPACE)).slice(0, 20)).toEqual([])
  },
  timeoutMs,
)

/** Replaces workers until every job has completed. Returns the number of kills. */
async function runWithKills(hf: Holdfast, startWorker: (plan?: KillPlan) => Child): Promise<number> {
  const random = new SeededRandom(seed)
  const stop = new AbortController()
  const stopped = once(stop.signal, 'abort')
  let kills = 0
  const replaceWorkers = async (own: SeededRandom): Promise<void> => {
    for (let generation = 0; !stop.signal.aborted; generation += 1) {
      const child = startWorker(generation < killsPerProcess ? planKill(generation, own) : undefined)
      await Promise.race([stopped, child.exited])
      await child.kill()
      if (generation >= killsPerProcess && !stop.signal.aborted) throw new Error(`a worker exited: ${child.errors}`)
      if (!stop.signal.aborted) kills += 1
    }
  }
  const tasks = [...Array.from({ length: PROCESSES }, () => replaceWorkers(random.fork())), untilCompleted(hf, stop)]
  await Promise.allSettled(tasks.map((task) => task.finally(() => stop.abort())))
  await Promise.all(tasks)
  return kills
}

function planKill(generation: number, random: SeededRandom): KillPlan {
  const plan = { afterRuns: Math.ceil(RUNS_PER_KILL * (0.5 + 1.5 * random.next())), delayMs: random.integer(0, 20) }
  if (generation % 2 === 1) return plan
  // The first worker dies between the enqueue of a group and the checkpoint that records it.
  if (generation === 0)
    return { ...plan, fatalCall: { type: 'job.enqueue', number: random.integer(1, 2), isAfterReply: true } }
  const type = FATAL_CALLS[random.integer(0, FATAL_CALLS.length - 1)] as string
  return { ...plan, fatalCall: { type, number: random.integer(1, 8), isAfterReply: random.next() < 0.5 } }
}

/** Fails if the job counts stop changing, which is how a caller that is never resumed shows. */
async function untilCompleted(hf: Holdfast, { signal }: AbortController): Promise<void> {
  const isDone = async (see: See) => {
    const { counts, total } = await hf.stats()
    return see(counts).completed === total
  }
  await retryUntil((see) => signal.aborted || isDone(see), 'all jobs complete', UNDER_FAULTS)
}
