/** Bugs found by seeds, each reduced to a minimal sequence. */
import { pino } from 'pino'
import { expect, test } from 'vitest'
import { StoreCaller } from '#dist/src/actors/kernel/store-call.js'
import type { Backend, HintSubscription } from '#dist/src/backends/backend.js'
import { MEMORY_CAPABILITIES } from '#dist/src/backends/memory/backend.js'
import type { MessageType, Reply, Request } from '#dist/src/backends/protocol/index.js'
import { localSubscription, neverChanges, noLeaseTracking } from '#dist/src/backends/shared/local.js'
import { connectWith } from '#dist/src/client/client.js'
import { HoldfastError } from '#dist/src/core/errors.js'
import { handle } from '#dist/src/definitions/handler.js'
import { defineJob } from '#dist/src/definitions/job-definition.js'
import { SeededRandom } from '../../support/simulation/random.ts'
import { type VirtualProcess, World } from '../../support/simulation/virtual-time.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'
import { SimulatedStore } from './faulty-backend.ts'

const TASK = defineJob('t')

type Answer = 'unknown' | 'notDone' | 'ok'

/** Returns scripted replies and records the requests. */
class ScriptedBackend implements Backend {
  readonly name = 'scripted'
  readonly capabilities = MEMORY_CAPABILITIES
  readonly transactional = null
  readonly limits = { enqueueJobs: 10, acksPerCall: 10, claimJobs: 10 }
  readonly onChange = neverChanges
  readonly keepLeases = noLeaseTracking
  readonly requests: unknown[] = []
  private readonly answers: Answer[]

  constructor(answers: readonly Answer[]) {
    this.answers = [...answers]
  }

  call<T extends MessageType>(_type: T, request: Request<T>): Promise<Reply<T>> {
    this.requests.push(request)
    const outcome = this.answers.shift() ?? 'notDone'
    if (outcome === 'ok') return Promise.resolve({ ackResults: [], claimResults: [] } as unknown as Reply<T>)
    return Promise.reject(new HoldfastError('STORE_UNAVAILABLE', outcome, { details: { outcome } }))
  }

  subscribe(): HintSubscription {
    return localSubscription(() => {})
  }

  onJobsFinished(): () => void {
    return () => {}
  }

  close(): Promise<void> {
    return Promise.resolve()
  }
}

async function outcomeOf(answers: readonly Answer[]) {
  const world = new World()
  const process = world.process('p')
  const backend = new ScriptedBackend(answers)
  const caller = new StoreCaller({
    backend,
    clock: process,
    timers: process,
    random: new SeededRandom(1),
    callDeadlineMs: 1_000,
  })
  const turn = { acks: [], claims: [], resend: false }
  let outcome: unknown = 'pending'
  caller
    .call('job.ackAndClaim', turn, 1_000, (same, mayBeDone) => ({ ...same, resend: mayBeDone }))
    .then(
      () => (outcome = 'ok'),
      (error: HoldfastError) => (outcome = error.details.outcome),
    )
  await world.run(5_000)
  return { outcome, resends: backend.requests.map((request) => (request as typeof turn).resend) }
}

test('a call has an unknown outcome if any of its tries had one, even if the last was rejected', async () => {
  expect((await outcomeOf(['unknown'])).outcome).toBe('unknown')
  expect((await outcomeOf(['notDone', 'unknown', 'notDone'])).outcome).toBe('unknown')
  expect((await outcomeOf([])).outcome).toBe('notDone')
})

test('an ack-and-claim is marked as a resend only after a try with an unknown outcome, and stays marked', async () => {
  expect(await outcomeOf(['notDone', 'notDone', 'ok'])).toEqual({ outcome: 'ok', resends: [false, false, false] })
  expect(await outcomeOf(['notDone', 'unknown', 'notDone', 'ok'])).toEqual({
    outcome: 'ok',
    resends: [false, false, true, true],
  })
})

test("a worker marks a claim as a resend only after a lost reply, and then runs that claim's job", async () => {
  const resends: boolean[] = []
  const { world, client } = virtualClient((store) => ({
    call: async (type, request) => {
      const reply = await store.call(type, request)
      if (type !== 'job.ackAndClaim') return reply
      resends.push((request as Request<'job.ackAndClaim'>).resend)
      if (resends.length > 1) return reply
      throw new HoldfastError('STORE_UNAVAILABLE', 'the reply was lost', { details: { outcome: 'unknown' } })
    },
  }))
  await settledAt(world, client.enqueue(TASK, 1))
  const attempts: number[] = []
  void client.worker({ lease: '1h', handlers: [handle(TASK, (_input, { attempt }) => attempts.push(attempt))] })
  await world.run(world.time + 5_000)
  expect(attempts).toEqual([1])
  expect(resends.slice(0, 3)).toEqual([false, true, false])
})

/** A store whose latency the test sets for each call. */
class DistantBackend extends ScriptedBackend {
  private readonly store: SimulatedStore
  private readonly process: VirtualProcess
  private readonly distance: (type: MessageType, request: unknown) => { there: number; back: number }

  constructor(store: SimulatedStore, process: VirtualProcess, distance: DistantBackend['distance']) {
    super([])
    this.store = store
    this.process = process
    this.distance = distance
  }

  override call<T extends MessageType>(type: T, request: Request<T>): Promise<Reply<T>> {
    const { there, back } = this.distance(type, request)
    return new Promise((resolve) => {
      this.store.world.after(there, () => {
        const reply = this.store.execute(type, request, { origin: this.process.name, copy: 0 })
        this.process.set(() => resolve(reply), back)
      })
    })
  }
}

function connectAt(distance: (type: MessageType, request: unknown) => { there: number; back: number }) {
  const world = new World()
  const store = new SimulatedStore(world)
  const process = world.process('p')
  const broken: string[] = []
  const client = connectWith({
    backend: new DistantBackend(store, process, distance),
    clock: process,
    timers: process,
    random: new SeededRandom(1),
    options: { logger: pino({ level: 'error' }, { write: (line) => broken.push(line) }) },
  })
  return { world, store, client, broken, process }
}

const isSettling = (request: unknown): boolean => (request as Request<'job.ackAndClaim'>).acks.length > 0

test('a job claimed by a stopping worker is released once, even if it is cancelled meanwhile', async () => {
  const { world, store, client, broken } = connectAt((type, request) =>
    type !== 'job.ackAndClaim'
      ? { there: 1, back: 1 }
      : isSettling(request)
        ? { there: 900, back: 1 }
        : { there: 20, back: 20 },
  )
  const job = client.enqueue('t', 1)
  await world.run(5)
  const { id } = await job
  let runs = 0
  const worker = client.worker({ queues: ['default'], lease: 300, handlers: [handle(TASK, () => (runs += 1))] })
  // The claim executes at 25 ms, and its reply is in flight when the worker stops.
  await world.run(30)
  void (await worker).stop()
  await world.run(50)
  void client.cancel(id)
  await world.run(5_000)
  const acks = store.facts.filter((fact) => fact.kind === 'settle')
  expect(acks.map(({ how, ackResult }) => `${how} ${ackResult}`)).toEqual(['release cancelled'])
  expect(broken).toEqual([])
  expect(runs).toBe(0)
})

test("a claim that arrives after its resend does not exceed the worker's slots", async () => {
  let claims = 0
  const { world, store, client } = connectAt((type) => {
    if (type !== 'job.ackAndClaim') return { there: 1, back: 1 }
    claims += 1
    // The first claim is delayed past the call timeout. The resend overtakes it but loses its reply. The third try
    // returns the jobs of both.
    if (claims === 1) return { there: 15_000, back: 1 }
    return claims === 2 ? { there: 1, back: 200_000 } : { there: 1, back: 1 }
  })
  const jobs = client.enqueueMany([1, 2, 3, 4].map((input) => ({ job: 't', input })))
  await world.run(5)
  await jobs
  let most = 0
  const worker = await client.worker({
    queues: ['default'],
    concurrency: 2,
    handlers: [
      handle(TASK, async () => {
        most = Math.max(most, worker.activeJobs)
        await new Promise(() => {})
      }),
    ],
  })
  await world.run(60_000)
  const releases = store.facts.filter(
    (fact) => fact.kind === 'settle' && fact.how === 'release' && fact.ackResult === 'applied',
  )
  expect(releases.length).toBe(2)
  expect(most).toBe(2)
})

test('ack-and-claim calls from workers of one client are merged, and each worker gets its own results', async () => {
  const { world, store, client, broken, process } = connectAt(() => ({ there: 10, back: 10 }))
  const runs = new Map<unknown, number>()
  const lost: unknown[] = []
  for (let number = 0; number < 4; number += 1) {
    const worker = await client.worker({
      id: `w${number}`,
      concurrency: 1,
      handlers: [
        handle(TASK, async (input) => {
          runs.set(input, (runs.get(input) ?? 0) + 1)
          await new Promise<void>((resolve) => {
            process.set(resolve, 100)
          })
        }),
      ],
    })
    worker.on('lost', (event) => lost.push(event))
  }
  const inputs = Array.from({ length: 12 }, (_, input) => input)
  void client.enqueueMany(inputs.map((input) => ({ job: 't', input })))
  await world.run(120_000)
  expect(store.counts.get('merged settlements')).toBeGreaterThan(0)
  expect(store.counts.get('merged claims')).toBeGreaterThan(0)
  expect([...runs].sort(([a], [b]) => Number(a) - Number(b))).toEqual(inputs.map((input) => [input, 1]))
  const completed = store.facts.filter(
    (fact) => fact.kind === 'settle' && fact.how === 'complete' && fact.ackResult === 'applied',
  )
  expect(completed.length).toBe(12)
  expect(lost).toEqual([])
  expect(broken).toEqual([])
})
