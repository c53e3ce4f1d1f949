/**
 * Entities under real faults. Accounts transfer money and set timers while their worker processes are killed and the
 * store crashes. Completed jobs are deleted immediately, so the store cannot recognise a resend by its job id.
 *
 * HOLDFAST_CHAOS_FULL=1 sends 100,000 messages to 1,000 accounts. HOLDFAST_SEED reproduces the messages and the faults,
 * but not the timing.
 */
import { setTimeout } from 'node:timers/promises'
import { connect, defineEntity, type Holdfast, handleEntity } from 'holdfast'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { BankAudit } from '../../support/bank-audit.ts'
import { Child } from '../../support/child.ts'
import { gate, retryUntil, within } from '../../support/event.ts'
import { seed } from '../../support/seeds.ts'
import { silent } from '../../support/silent.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { TEST_TIMEOUT_MS } from '../../support/wait.ts'
import { storesToRun } from './fixed-stores.ts'
import { CHAOS_STORES, clusterStore, type InspectedStore } from './stores.ts'

// Guarantees: Y1, Y4, Y5.

const IS_FULL = process.env.HOLDFAST_CHAOS_FULL === '1'
const { accounts, messages, batchSize, acksPerKill, restarts, timeoutMs } = IS_FULL
  ? { accounts: 1_000, messages: 100_000, batchSize: 500, acksPerKill: 6_000, restarts: 4, timeoutMs: 1_800_000 }
  : { accounts: 20, messages: 240, batchSize: 30, acksPerKill: 110, restarts: 1, timeoutMs: TEST_TIMEOUT_MS }
const NAMESPACE = 'bank'
const PROCESSES = 2
/** The small run saves the CPU time of starting a lease thread in every process. */
const WORKER_OPTIONS = IS_FULL ? {} : { maxBlocked: 0 }
/** The deadline outlasts a restart, so every send must succeed. */
const CONNECT_OPTIONS = { keepCompleted: 0, callDeadline: 120_000 }
const CHILD_ENV = { HOLDFAST_CHILD_OPTIONS: JSON.stringify(CONNECT_OPTIONS) }
/** The tables and keys that outlive the jobs: states, enqueue receipts, and the names of queues with an outbox. */
const LASTING_DATA = /entit|receipt|effect_queues/

async function openClient({ url }: InspectedStore, namespace: string): Promise<Holdfast> {
  const hf = await connect(url, { ...CONNECT_OPTIONS, namespace, logger: silent })
  onTestFinished(() => hf.close())
  return hf
}

/** A worker process that kills itself after a number of acks and is replaced. That spreads the kills at any speed. */
class CrashingWorker {
  kills = 0
  #child: Child | null = null
  readonly #url: string
  readonly #random: SeededRandom

  constructor(url: string, random: SeededRandom) {
    this.#url = url
    this.#random = random
  }

  start(): void {
    const afterAcks = acksPerKill * (0.5 + this.#random.next())
    const plan = { afterAcks, delayMs: this.#random.pick([0, 1, 2, 5, 20]), worker: WORKER_OPTIONS }
    const child = new Child('bank-worker.mjs', [this.#url, NAMESPACE, JSON.stringify(plan)], CHILD_ENV)
    this.#child = child
    void child.exited.then(() => {
      if (this.#child !== child) return
      if (!child.wasKilled) throw new Error(`a worker exited: ${child.errors}`)
      this.kills += 1
      this.start()
    })
  }

  async stop(): Promise<void> {
    const child = this.#child
    this.#child = null
    await child?.kill()
  }
}

/** Sends all messages, and restarts the store at even intervals. Returns the client that is open at the end. */
async function produce(store: InspectedStore, audit: BankAudit, workers: readonly CrashingWorker[]): Promise<Holdfast> {
  const random = new SeededRandom(seed)
  let hf = await openClient(store, NAMESPACE)
  let sent = 0
  const sendBatch = (): Promise<unknown> => {
    sent += batchSize
    return Promise.all(Array.from({ length: batchSize }, () => audit.send(hf, 'producer')))
  }
  const restartServers = async (): Promise<void> => {
    const inFlight = sendBatch()
    // This delay picks the moment of the fault. It does not wait for a condition.
    await setTimeout(random.integer(0, 20))
    await Promise.all(store.servers.map((server) => server.kill()))
    await Promise.all([inFlight, sendBatch(), ...store.servers.map((server) => server.restart())])
  }
  /** SQLite has no server. It runs crash recovery when the last processes that had the file open were killed. */
  const reopenFile = async (): Promise<void> => {
    await hf.close()
    await Promise.all(workers.map((worker) => worker.stop()))
    for (const worker of workers) worker.start()
    hf = await openClient(store, NAMESPACE)
  }
  for (let period = 1; period <= restarts + 1; period++) {
    while (sent < (messages * period) / (restarts + 1)) {
      await untilBacklogAtMost(hf, 4 * batchSize)
      await sendBatch()
    }
    if (period <= restarts) await (store.servers.length > 0 ? restartServers() : reopenFile())
  }
  return hf
}

const untilBacklogAtMost = (hf: Holdfast, jobs: number): Promise<true> =>
  retryUntil(async () => {
    const { counts, total } = await hf.stats()
    if (total > jobs) throw new Error(JSON.stringify(counts))
    return true
  }, `a backlog of at most ${jobs} jobs`)

/** The job counts are not enough, because they miss a transfer that is on its way between two queues. */
const untilNoJobData = (hf: Holdfast, store: InspectedStore): Promise<true> =>
  retryUntil(async () => {
    await hf.maintain()
    const remaining = (await store.storedJobData(NAMESPACE)).filter((name) => !LASTING_DATA.test(name))
    if (remaining.length > 0) throw new Error(remaining.slice(0, 20).join(', '))
    return untilBacklogAtMost(hf, 0)
  }, 'a store without job data')

const STORES = { ...CHAOS_STORES, cluster: () => clusterStore({ appendOnly: true, appendFsync: 'always' }) }

describe.each(storesToRun(STORES))('entities on %s', { timeout: timeoutMs }, (name, startStore) => {
  let store: InspectedStore
  beforeAll(async () => {
    store = await startStore()
  })
  afterAll(() => store.stop())

  it('handle each message and timer once and in order while workers are killed and the store restarts', async () => {
    console.log(`seed ${seed}`)
    const random = new SeededRandom(seed)
    const audit = new BankAudit(accounts, random.fork())
    const workers = Array.from({ length: PROCESSES }, () => new CrashingWorker(store.url, random.fork()))
    for (const worker of workers) {
      worker.start()
      onTestFinished(() => worker.stop())
    }

    const hf = await produce(store, audit, workers)
    await untilBacklogAtMost(hf, 0)
    await untilNoJobData(hf, store)
    for (const worker of workers) await worker.stop()

    const { violations, totals } = await audit.check(hf)
    const kills = workers.reduce((total, worker) => total + worker.kills, 0)
    console.log(JSON.stringify({ store: name, kills, restarts, ...totals }))
    expect(violations.slice(0, 20)).toEqual([])
    expect(totals.accepted).toBe(messages)
    for (const [event, count] of Object.entries({ kills, ...totals })) expect(count, event).toBeGreaterThan(0)
    expect((await store.miscounts(NAMESPACE)).slice(0, 20)).toEqual([])
  })

  it('refuse the state, sends and timers of a worker that was frozen past its lease', async () => {
    const hf = await openClient(store, 'frozen')
    const guestBook = defineEntity<string[], { sign: null }>('guest-book', { initial: () => [] })
    const ref = hf.entity(guestBook, 'lobby')
    await ref.send('sign', null)
    const frozen = new Child('frozen-entity-worker.mjs', [store.url, 'frozen'], CHILD_ENV)
    onTestFinished(() => frozen.kill())
    await frozen.line('freezing')

    const [takenOver, mayFinish] = [gate(), gate()]
    onTestFinished(() => mayFinish.open())
    const successor = handleEntity(guestBook, {
      sign: async (_, ctx) => {
        takenOver.open()
        await mayFinish.passed
        ctx.state.push('successor')
      },
    })
    await hf.worker({ handlers: [successor], reap: 200, poll: 100, maxBlocked: 0 })
    await within(takenOver.passed, 'the takeover of the message')

    // The job is running again, so only its fencing token tells the two workers apart.
    frozen.signal('SIGCONT')
    expect(await frozen.line('ack')).toBe('ack leaseLost')
    expect(await ref.state()).toBeUndefined()
    expect(await hf.stats()).toMatchObject({ total: 1, counts: { running: 1 } })

    mayFinish.open()
    await untilBacklogAtMost(hf, 0)
    expect(await ref.state()).toEqual(['successor'])
    expect((await hf.entities(guestBook)).keys).toEqual(['lobby'])
  })
})
