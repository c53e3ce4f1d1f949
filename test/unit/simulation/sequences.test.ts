/**
 * Simulates sequences and entities with crashes, pauses and a network that delays, loses and duplicates requests.
 * Completed jobs are deleted immediately, so a late copy of an enqueue often finds no job with its id.
 */
import { expect, test } from 'vitest'
import type { MessageType, Reply, Request } from '#dist/src/backends/protocol/index.js'
import { connectWith } from '#dist/src/client/client.js'
import { isTerminal, type JobDefinition } from '#dist/src/core/job.js'
import { defineJob, type Holdfast, handle, PermanentError, retry } from '#dist/src/index.js'
import { BankAudit, bank } from '../../support/bank-audit.ts'
import { expectReached } from '../../support/minimums.ts'
import { seeds } from '../../support/seeds.ts'
import { silent } from '../../support/silent.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { World } from '../../support/simulation/virtual-time.ts'
import { TEST_TIMEOUT_MS } from '../../support/wait.ts'
import { type Incarnation, runCrowd } from './crowd.ts'
import { type Counts, type Faults, FaultyBackend, NO_FAULTS, SimulatedStore } from './faulty-backend.ts'

// Guarantees: Y1, Y2, Y3, Y4.

const FAULTY_MS = 90_000
const SEEDS = seeds(4)
const FAULTS: Faults = {
  ...{ delayMs: 20, late: 0.02, lateMs: 8_000, loseRequest: 0.01, refuse: 0.02 },
  ...{ cutReply: 0.05, loseReply: 0.01, duplicate: 0.15, dropHints: 0.2 },
}

const ordered = defineJob<string>('ordered', { sequence: (key) => key, retry: retry.fixed(100, 200), maxCrashes: 100 })

/** Records the order in which jobs join their sequences, and checks each claim and completion against it. */
class WatchedStore extends SimulatedStore {
  readonly problems: string[] = []
  private readonly idsBySequence = new Map<string, Set<string>>()
  private readonly completed = new Set<string>()
  private readonly firstTokens = new Map<string, string>()

  override execute<T extends MessageType>(type: T, request: Request<T>, from: { origin: string; copy: number }) {
    if (type === 'job.ackAndClaim') this.sendStaleCopies(request as Request<'job.ackAndClaim'>)
    const reply = super.execute(type, request, from)
    if (type === 'job.enqueue') this.recordJobs((request as Request<'job.enqueue'>).jobs)
    if ('claimResults' in reply) {
      this.recordAcks(request as Request<'job.ackAndClaim'>, reply)
      for (const { id, sequence, token } of reply.claimResults.flatMap(({ jobs }) => jobs)) {
        this.checkClaim(id, sequence)
        if (!this.firstTokens.has(id)) this.firstTokens.set(id, token)
      }
    }
    return reply
  }

  /** Network faults rarely deliver the completion of an earlier attempt while its job runs again, so this does. */
  private sendStaleCopies({ acks }: Request<'job.ackAndClaim'>): void {
    for (const ack of acks) {
      const token = this.firstTokens.get(ack.id) ?? ack.token
      if (ack.kind !== 'complete' || token === ack.token) continue
      const copy = { acks: [{ ...ack, token }], claims: [], resend: false }
      const { ackResults } = this.execute('job.ackAndClaim', copy, { origin: 'earlier attempt', copy: 0 })
      if (ackResults[0] === 'applied') this.problems.push(`an earlier attempt completed ${ack.id}`)
    }
  }

  private recordJobs(jobs: readonly JobDefinition[]): void {
    for (const { id, sequence } of jobs) {
      if (this.completed.has(id)) this.count('enqueue of a deleted job')
      if (sequence !== undefined) this.idsBySequence.set(sequence, new Set(this.idsBySequence.get(sequence)).add(id))
    }
  }

  private recordAcks({ acks }: Request<'job.ackAndClaim'>, { ackResults }: Reply<'job.ackAndClaim'>): void {
    for (const [index, ack] of acks.entries()) {
      if (ack.kind === 'release' && ack.yieldTo && ackResults[index] === 'applied') this.recordYield(ack.yieldTo)
      if (ack.kind !== 'complete') continue
      if (ack.effects !== undefined) this.count(`effects ${ackResults[index]}`)
      if (ackResults[index] !== 'applied') continue
      this.completed.add(ack.id)
      this.recordJobs(ack.effects?.jobs ?? [])
    }
  }

  /** Only the message of a timer may move ahead. */
  private recordYield(ids: readonly string[]): void {
    for (const { id, sequence, metadata } of this.read('job.get', { ids: ids.toReversed() }).jobs) {
      if (!metadata.$holdfast.entity.timer) this.problems.push(`${id} moved ahead, but is not a timer`)
      this.idsBySequence.set(sequence, new Set([id, ...this.idsBySequence.get(sequence)]))
      this.count('timer moved ahead')
    }
  }

  private checkClaim(id: string, sequence: string | undefined): void {
    if (this.completed.has(id)) this.problems.push(`${id} was claimed after it had completed`)
    if (sequence === undefined) return
    const ids = [...(this.idsBySequence.get(sequence) ?? [])]
    const { states } = this.read('job.states', { ids })
    const head = ids[states.findIndex((state) => state !== null && !isTerminal(state))]
    if (head !== id) this.problems.push(`${id} overtook ${head} in the sequence ${sequence}`)
  }
}

function openClient({ process, backend }: Omit<Incarnation, 'thread'>, random: SeededRandom): Holdfast {
  const options = { logger: silent, callDeadline: 2_000, keepCompleted: 0 }
  return connectWith({ backend, clock: process, timers: process, random: random.fork(), options })
}

/** Each process works, sends messages to the bank, and enqueues sequenced jobs of which some fail or are cancelled. */
function startProcess(incarnation: Incarnation, store: WatchedStore, audit: BankAudit, random: SeededRandom): void {
  const { process } = incarnation
  const hf = openClient(incarnation, random)
  const unreliableWork = async (): Promise<void> => {
    await new Promise<void>((resolve) => void process.set(resolve, random.integer(0, 300)))
    if (random.chance(0.1)) throw new Error('temporary failure')
  }
  const orderedHandler = handle(ordered, async (_, ctx) => {
    await unreliableWork()
    if (random.chance(0.1)) throw new PermanentError('permanent failure')
    if (random.chance(0.2)) await ctx.sleep('suspension', 1_500)
  })
  const enqueueOrdered = async (): Promise<void> => {
    const { id, state } = await hf.enqueue(ordered, random.pick(['a', 'b']), { priority: random.integer(0, 2) })
    if (random.chance(0.2)) store.count(`${state} job ${await hf.cancel(id)}`)
  }
  const produce = (): void => {
    if (store.world.time > FAULTY_MS) return
    const sending = random.chance(0.25) ? enqueueOrdered() : audit.send(hf, process.name)
    sending.catch(() => store.count('failed call'))
    process.set(produce, random.pick([0, 10, 1_000, 3_000]))
  }
  const handlers = [orderedHandler, ...bank.handlers(unreliableWork)]
  const work = (): void => void hf.worker({ handlers, poll: 500, lease: 3_000 }).catch(() => process.set(work, 1_000))
  work()
  produce()
}

async function simulate(seed: number): Promise<Counts> {
  const random = new SeededRandom(seed)
  const world = new World({ tieBreak: random.fork(), budget: 600_000 })
  const store = new WatchedStore(world)
  const audit = new BankAudit(6, random.fork())
  const begin = (incarnation: Incarnation): void => startProcess(incarnation, store, audit, random)
  await runCrowd({ world, store, random, faults: FAULTS, faultyMs: FAULTY_MS, calmMs: 60_000, begin })

  const process = world.process('auditor')
  const backend = new FaultyBackend(process, store, { faults: NO_FAULTS, random, hasCostlyCalls: false })
  const hf = openClient({ process, backend }, random)
  const [{ violations, totals }, { counts, total }] = await Promise.all([
    audit.check(hf),
    hf.stats(),
    world.run(world.time + 1_000),
  ])
  expect([...store.failures, ...store.problems, ...violations], `HOLDFAST_SEED=${seed}`).toEqual([])
  expect(total - counts.dlq - counts.cancelled, `unfinished jobs with HOLDFAST_SEED=${seed}`).toBe(0)
  return new Map([...store.counts, ...Object.entries(totals)])
}

const MINIMUMS = {
  'enqueue of a deleted job': 5,
  'effects leaseLost': 20,
  'effects gone': 50,
  'waiting job cancelled': 5,
  'timer moved ahead': 5,
  crossQueue: 20,
  timersFired: 50,
  timersWithdrawn: 20,
}

test('sequenced jobs, messages and timers take effect once and in order', {
  timeout: TEST_TIMEOUT_MS + SEEDS.length * 30_000,
}, async () => {
  const reached: Counts = new Map()
  for (const seed of SEEDS) {
    const counts = await simulate(seed)
    for (const event of Object.keys(MINIMUMS)) reached.set(event, (reached.get(event) ?? 0) + (counts.get(event) ?? 0))
  }
  expectReached(reached, MINIMUMS)
})
