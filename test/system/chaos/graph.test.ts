/**
 * Runs a random job graph with some failing jobs across three queues, while workers and producers are killed and
 * frozen. Each job must end in the state that its failure policy and its parents' outcomes imply. No job may start
 * before its parents finish, or keep waiting without a reason.
 *
 * HOLDFAST_SEED reproduces the graph and the victims. HOLDFAST_CHAOS_JOBS sets the number of jobs.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { connect, type Holdfast, type JobRecord } from 'holdfast'
import { expect, it } from 'vitest'
import { Child } from '../../support/child.ts'
import { retryUntil } from '../../support/event.ts'
import { seed } from '../../support/seeds.ts'
import { ServerFolder } from '../../support/servers/server-process.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { TEST_TIMEOUT_MS, UNDER_FAULTS } from '../../support/wait.ts'
import { Member, type Place, trouble, workerMember } from './crew.ts'
import { storesToRun } from './fixed-stores.ts'
import { type Plan, planFamilies, planLate, QUEUES } from './graph-plan.ts'
import { everyJob, nextNumber, readLedger } from './ledgers/ledger.ts'
import type { ChaosStore } from './processes.suite.ts'
import { Promises } from './promises.ts'
import { CHAOS_STORES } from './stores.ts'

// Guarantees: G3.

const LEASE_MS = 1_000
const NAMESPACE = 'graph'
const JOBS = Number(process.env.HOLDFAST_CHAOS_JOBS ?? 1_000)
/** Number of kills, and of freezes. The faults last about as long as the producers run. */
const FAULTS = Math.ceil(JOBS / 250)
/**
 * Bounds for the interval between faults. The interval follows process startup time, so that replacements get to work.
 */
const FAULT_EVERY_MS = { least: 1_000, most: 4_000 }
const FAMILY_EVERY_MS = 400
const WORKER = { lease: LEASE_MS, reap: 200, poll: 100, concurrency: 8, workMs: 4 }

it.each(storesToRun(CHAOS_STORES))(
  `%s: ${JOBS} dependent jobs reach their expected states under SIGKILL and SIGSTOP past the lease`,
  async (_store, make) => {
    const chaosStore = await make()
    const folder = await ServerFolder.make('graph')
    const crew: Member[] = []
    const hf = await connect(chaosStore.url, { namespace: NAMESPACE })
    try {
      await play(hf, { chaosStore, crew, folder: folder.path })
    } finally {
      await Promise.all(crew.map(({ child }) => child.kill()))
      await hf.close()
      await chaosStore.stop()
      await folder.remove()
    }
  },
  TEST_TIMEOUT_MS + 60 * JOBS,
)

interface Scene {
  readonly chaosStore: ChaosStore
  readonly crew: Member[]
  readonly folder: string
}

/** Producers start once all processes are ready. After that, a replacement producer continues immediately. */
class Producers {
  readonly members: Member[] = []
  readonly #place: Place
  #hasStarted = false

  constructor(place: Place) {
    this.#place = place
  }

  add(name: string, plan: Plan): void {
    const { url, namespace, ledger } = this.#place
    const path = `${ledger}-${name}`
    writeFileSync(path, JSON.stringify(plan))
    const start = (): Child => {
      const from = nextNumber(readLedger(ledger), name, JOBS)
      const child = new Child('family.mjs', [url, namespace, ledger, name, path, String(from)])
      if (this.#hasStarted) child.send('go')
      return child
    }
    this.members.push(new Member(name, start))
  }

  begin(): void {
    this.#hasStarted = true
    for (const { child } of this.members) child.send('go')
  }
}

async function play(hf: Holdfast, { chaosStore, crew, folder }: Scene): Promise<void> {
  console.log(`seed ${seed}`)
  const random = new SeededRandom(seed)
  const place = { url: chaosStore.url, namespace: NAMESPACE, ledger: join(folder, 'ledger') }
  writeFileSync(place.ledger, '')
  // No single worker serves all queues.
  for (const queue of QUEUES)
    crew.push(workerMember(`not-${queue}`, place, { ...WORKER, queues: QUEUES.filter((each) => each !== queue) }))
  const late = Math.floor(JOBS / 5)
  const first = Math.floor((JOBS - late) / 2)
  const producers = new Producers(place)
  producers.add('p1', planFamilies(first, random.fork(), FAMILY_EVERY_MS))
  producers.add('p2', planFamilies(JOBS - late - first, random.fork(), FAMILY_EVERY_MS))
  producers.add('late', planLate(late, random.fork()))
  crew.push(...producers.members)
  const startedAt = performance.now()
  for (const { child } of crew) await child.line('ready')
  const startMs = (performance.now() - startedAt) / crew.length
  const everyMs = Math.min(FAULT_EVERY_MS.most, Math.max(FAULT_EVERY_MS.least, startMs))
  producers.begin()
  const { kills, freezes } = await trouble(crew, { random, leaseMs: LEASE_MS, least: FAULTS, everyMs })
  for (const { child } of producers.members)
    await child.line('done', { ...UNDER_FAULTS, progress: async () => (await hf.stats()).total })
  const jobs = await settled(hf, place.ledger)
  const counts = Object.entries((await hf.stats()).counts).flatMap(([state, count]) =>
    count > 0 ? [`${count} ${state}`] : [],
  )
  console.log(`${kills} kills, ${freezes} freezes, ${counts.join(', ')}`)
  const promises = new Promises(readFileSync(place.ledger, 'utf8'), jobs)
  expect(promises.unkept().slice(0, 20)).toEqual([])
  expect(promises.broken().slice(0, 20)).toEqual([])
  expect((await chaosStore.miscounts(NAMESPACE)).slice(0, 20)).toEqual([])
  expect(jobs.length).toBe(JOBS)
  expect(new Set(jobs.map(({ state }) => state))).toEqual(new Set(['completed', 'dlq', 'cancelled', 'waiting']))
}

/** Returns all jobs once each is in its expected state. Each step towards that state starts a new wait. */
async function settled(hf: Holdfast, ledger: string): Promise<readonly JobRecord[]> {
  let [unfinished, left] = [Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY]
  for (;;) {
    const jobs = await retryUntil(async () => {
      const { counts, total } = await hf.stats()
      const { completed, dlq, cancelled, waiting } = counts
      const before = unfinished
      unfinished = Math.min(before, total - completed - dlq - cancelled)
      if (unfinished < before) return []
      if (unfinished > waiting) throw new Error(JSON.stringify(counts))
      const all = await everyJob(hf)
      const unkept = new Promises(readFileSync(ledger, 'utf8'), all).unkept()
      if (unkept.length === 0) return all
      if (unkept.length >= left) throw new Error(`${unkept.length} are not: ${unkept.slice(0, 5).join('; ')}`)
      left = unkept.length
      return []
    }, 'more jobs are where they belong')
    if (jobs.length > 0) return jobs
  }
}
