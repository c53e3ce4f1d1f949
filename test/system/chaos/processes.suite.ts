/**
 * Four worker and two producer processes are killed and frozen at random while they process thousands of jobs on a
 * shared store. The test prints its seed. HOLDFAST_SEED reproduces the choice of victims, but not the timing.
 */
import { join } from 'node:path'
import { connect } from 'holdfast'
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest'
import { openBackend } from '#dist/src/backends/open.js'
import { openClient } from '#dist/src/client/client.js'
import { systemClock, systemTimers } from '#dist/src/core/clock.js'
import { ServerClock } from '../../support/clock/server-clock.ts'
import { retryUntil } from '../../support/event.ts'
import { ageExpiredLeases } from '../../support/expired-lease.ts'
import { seed } from '../../support/seeds.ts'
import { ServerFolder } from '../../support/servers/server-process.ts'
import { silent } from '../../support/silent.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { storeOptions } from '../../support/store-options.ts'
import { Member, type Place, producer, trouble, workerMember } from './crew.ts'
import { deadWithoutRun, duplicatesOf, everyJob, nextNumber, readLedger, violations } from './ledgers/ledger.ts'

const LEASE_MS = 1_000
const WORKER = { lease: LEASE_MS, reap: 200, poll: 100, concurrency: 8, workMs: 4 }
/**
 * Time allowed after the last fault for leases to expire, the reaper to recover them, and the remaining jobs to run.
 */
const DRAIN_MS = 15_000
/** Minimum number of kills, and of freezes. */
const FAULTS_MIN = 3

const NAMESPACE = 'chaos'

/** The store that a chaos run uses. */
export interface ChaosStore {
  readonly url: string
  /** Recounts the stored data and returns any inconsistencies. */
  miscounts(namespace: string): Promise<readonly string[]>
  stop(): Promise<void>
}

export interface Chaos {
  readonly jobs: number
  /** A server must start with `env`, which gives it the clock of the test. */
  readonly field: (env: ServerClock['env']) => Promise<ChaosStore>
}

let chaosStore: ChaosStore
let clock: ServerClock
let folder: ServerFolder
const members: Member[] = []

function startMembers(place: Place, jobsEach: number): readonly Member[] {
  for (const name of ['w1', 'w2', 'w3', 'w4']) members.push(workerMember(name, place, WORKER))
  for (const name of ['p1', 'p2']) {
    const start = () => {
      const from = members.some((each) => each.name === name) ? nextNumber(readLedger(place.ledger), name, jobsEach) : 0
      return producer(name, place, { from, to: jobsEach, batch: 40, everyMs: 25 })
    }
    members.push(new Member(name, start))
  }
  return members
}

export function processesSuite({ jobs, field: make }: Chaos): void {
  beforeAll(async () => {
    clock = await ServerClock.make()
    chaosStore = await make(clock.env)
    folder = await ServerFolder.make('chaos')
  })
  afterEach(() => Promise.all(members.splice(0).map(({ child }) => child.kill())))
  afterAll(async () => {
    await chaosStore?.stop()
    await folder?.remove()
    await clock?.remove()
  })

  it(`completes ${jobs} jobs under SIGKILL, SIGSTOP past the lease and restarts`, () => play(jobs))

  it('dead-letters no job that neither ran nor held a slot when its process was killed', crashAmongLastAttempts)
}

async function maintainWithNewClient({ url, namespace }: Place): Promise<void> {
  const platform = storeOptions(namespace, { clock: { ...systemClock, now: () => clock.now() } })
  const backend = await openBackend(url, platform)
  const hf = await openClient({ ...platform, backend, timers: systemTimers, options: { namespace, logger: silent } })
  await hf.maintain().finally(() => hf.close())
}

/**
 * Workers with instant handlers die in the middle of a backlog. The first worker is prefetching when the one-attempt
 * jobs begin. The second worker dies among those jobs.
 */
async function crashAmongLastAttempts(): Promise<void> {
  const place = { url: chaosStore.url, namespace: 'last-attempts', ledger: join(folder.path, 'last-attempts') }
  const hf = await connect(chaosStore.url, { namespace: place.namespace })
  const jobsOf = (length: number, maxAttempts: number, input: object = {}) =>
    Array.from({ length }, () => ({ job: 'task', input, options: { maxAttempts } }))
  const poison = { crashesFirst: true }
  const requests = [
    ...[...jobsOf(300, 7), ...jobsOf(1, 7, poison), ...jobsOf(2 * WORKER.concurrency, 7)],
    ...[...jobsOf(100, 1), ...jobsOf(1, 1, poison), ...jobsOf(100, 1)],
  ]
  await hf.enqueueMany(requests)
  const start = (id: string): Member => {
    // SQLite takes its time from the process that calls it.
    const member = workerMember(id, place, { ...WORKER, id, workMs: 0 }, clock.env)
    members.push(member)
    return member
  }
  // The poison job uses one slot of each worker that dies.
  const idleSlots = new Map(['first', 'second'].map((id) => [id, WORKER.concurrency - 1]))
  const haveAllEnded = async (): Promise<boolean> => {
    const { completed, dlq } = (await hf.stats()).counts
    return completed + dlq === requests.length
  }
  const progress = async () => (await hf.stats()).counts
  for (const id of idleSlots.keys()) {
    let hasExited = false
    void start(id).child.exited.then(() => {
      hasExited = true
    })
    // The worker survives if its poison job was wrongly dead-lettered. The invariant below then names that job.
    await retryUntil(async () => hasExited || (await haveAllEnded()), 'the worker has died', { progress })
    // The next worker must find the jobs in their original order, so that it reaches the second poison job.
    const running = (await everyJob(hf)).flatMap((job) => (job.state === 'running' ? job.id : []))
    await ageExpiredLeases(hf, clock, running)
    await retryUntil(async () => {
      await maintainWithNewClient(place)
      return (await hf.stats()).counts.running === 0
    }, 'the leases are recovered')
  }
  start('last')
  await retryUntil(async () => {
    if (await haveAllEnded()) return true
    const workers = members.map(({ child }) => ({ wasKilled: child.wasKilled, errors: child.errors }))
    throw new Error(JSON.stringify({ counts: (await hf.stats()).counts, workers }))
  }, 'all jobs have ended')
  const [jobs, ledger] = [await everyJob(hf), readLedger(place.ledger)]
  expect(deadWithoutRun(jobs, ledger, idleSlots).slice(0, 20)).toEqual([])
  expect(jobs.filter(({ id, maxAttempts }) => (ledger.runs.get(id)?.length ?? 0) > maxAttempts)).toEqual([])
  expect(jobs.filter(({ id, state }) => state === 'dlq' && ledger.runs.has(id))).not.toEqual([])
  await hf.close()
}

async function play(total: number): Promise<void> {
  console.log(`seed ${seed}`)
  const random = new SeededRandom(seed)
  const place = { url: chaosStore.url, namespace: NAMESPACE, ledger: join(folder.path, 'ledger') }
  const hf = await connect(chaosStore.url, { namespace: NAMESPACE })
  const crew = startMembers(place, total / 2)
  await Promise.all(crew.map(({ child }) => child.line('ready')))
  const completed = async (): Promise<number> => (await hf.stats()).counts.completed
  const isEnough = async (): Promise<boolean> => (await completed()) >= 0.8 * total
  const { kills, freezes } = await trouble(crew, { random, leaseMs: LEASE_MS, least: FAULTS_MIN, isEnough })
  // The replacement of a killed producer enqueues the remaining jobs.
  for (const each of crew.slice(4)) await each.child.line('done')
  const healedAt = performance.now()
  await retryUntil(async (see) => see(await completed()) === total, 'all jobs have ended')
  const drainMs = Math.round(performance.now() - healedAt)
  const ledger = readLedger(place.ledger)
  const [found, { counts }] = [await violations(hf, ledger, LEASE_MS), await hf.stats()]
  console.log(`${kills} kills, ${freezes} freezes, ${duplicatesOf(ledger)} repeated runs, drained in ${drainMs} ms`)
  expect(found.slice(0, 20)).toEqual([])
  expect((await chaosStore.miscounts(NAMESPACE)).slice(0, 20)).toEqual([])
  expect(counts).toMatchObject({ completed: total, running: 0, queued: 0, scheduled: 0, retry_wait: 0, dlq: 0 })
  expect(ledger.accepted.size).toBe(total)
  expect(drainMs).toBeLessThan(DRAIN_MS)
  expect(kills).toBeGreaterThanOrEqual(FAULTS_MIN)
  expect(freezes).toBeGreaterThanOrEqual(FAULTS_MIN)
  await hf.close()
}
