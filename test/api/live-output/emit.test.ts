/** Tests the behaviour of `ctx.emit` that does not depend on the store: isolation modes, limits and slow writes. */
import { connect, defineJob, type Holdfast, HoldfastError, handle, handleBatch, type JobContext } from 'holdfast'
import { rehearse } from 'holdfast/testing'
import { describe, expect, onTestFinished, test } from 'vitest'
import type { JobUpdate, MessageType, Request } from '#dist/src/backends/protocol/index.js'
import { connectWith } from '#dist/src/client/client.js'
import { delay } from '#dist/src/core/clock.js'
import { gate } from '../../support/event.ts'
import {
  attemptsAndValues,
  beforeCalls,
  collect,
  collectValues,
  emits,
  range,
  runWorkflow,
  sceneHandler,
  WORKFLOW_OUTPUT,
} from '../../support/live-output.ts'
import { silent } from '../../support/silent.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

// Guarantees: O12.

const HALF_MEBIBYTE = 'x'.repeat(512 * 1024 - 3)

async function open(): Promise<Holdfast> {
  const hf = await connect('memory:', { logger: silent, payloadBytesMax: 2 ** 20 })
  onTestFinished(() => hf.close({ deadline: 0 }))
  return hf
}

describe.each(['inline', 'thread', 'process'] as const)('%s', (isolation) => {
  test('stores a copy of every value, and dead-letters the job if a value is rejected', async () => {
    const hf = await open()
    await hf.worker({ handlers: [await sceneHandler(isolation)], concurrency: 1 })
    const run = async (input: object) => {
      const job = await hf.enqueue(emits, input)
      const values = await collectValues(job.watch())
      return { values, failures: (await hf.attempts(job.id)).map(({ failure }) => failure) }
    }
    const rejected = (text: string) => [{ code: 'BAD_EMIT', message: expect.stringContaining(text) }]
    const values = [undefined, new URL('https://example.com/'), new Set([1n])]
    expect(await run({ scene: 'values', values })).toEqual({ values, failures: [null] })
    expect((await run({ scene: 'burst', count: 30_000 })).values).toEqual(range(30_000))
    expect((await run({ scene: 'mutated' })).values).toEqual([{ count: 1 }, { count: 2 }])
    expect(await run({ scene: 'unserializable' })).toEqual({ values: ['before'], failures: rejected('value.callback') })
    expect(await run({ scene: 'oversized' })).toEqual({ values: ['before'], failures: rejected('1048576') })
    const overflow = await run({ scene: 'overflow' })
    expect([overflow.values.length, overflow.failures]).toEqual([32, rejected('16777216 bytes')])
  })

  test('does not repeat values when a suspended job resumes', async () => {
    const hf = await open()
    expect(await attemptsAndValues(hf, await runWorkflow(hf, isolation))).toEqual(WORKFLOW_OUTPUT)
  })

  if (isolation !== 'inline')
    test('delivers values while the handler blocks', async () => {
      const hf = await open()
      await hf.worker({ handlers: [await sceneHandler(isolation)], concurrency: 1, killGrace: 0 })
      const watch = (await hf.enqueue(emits, { scene: 'blocking' })).watch()
      expect(await Promise.all([watch.next(), watch.next()])).toMatchObject([
        { value: { value: 'first' } },
        { value: { value: 'second' } },
      ])
    })
})

/** Starts one job in virtual time. `onCall` runs before each store call. */
async function start(
  run: (context: JobContext) => unknown,
  onCall: (type: MessageType, request: unknown) => unknown = () => undefined,
) {
  const virtual = virtualClient((store) => ({ call: beforeCalls(onCall)(store).call }), { payloadBytesMax: 2 ** 20 })
  const { client, world } = virtual
  const settle = async <T>(work: Promise<T>): Promise<T> => {
    await settledAt(world, work)
    return work
  }
  const { id } = await settle(client.enqueue(emits, null))
  const worker = await settle(client.worker({ handlers: [handle(emits, (_, context) => run(context))] }))
  return { ...virtual, id, worker, settle, output: () => settle(attemptsAndValues(client, id)) }
}

function updatesIn(type: MessageType, request: unknown): readonly JobUpdate[] {
  if (type === 'job.update') return (request as Request<'job.update'>).updates
  if (type !== 'job.ackAndClaim') return []
  return (request as Request<'job.ackAndClaim'>).acks.flatMap(({ update }) => update ?? [])
}

const unavailable = (): HoldfastError =>
  new HoldfastError('STORE_UNAVAILABLE', 'the store is down', { details: { outcome: 'notDone' } })

test('sends the write in flight again with the ack, which may arrive first', async () => {
  const isWriting = gate()
  const { output } = await start(
    async ({ emit }) => {
      emit('a')
      await isWriting.passed
      emit('b')
    },
    (type) => {
      if (type !== 'job.update') return undefined
      isWriting.open()
      return gate().passed
    },
  )
  expect(await output()).toEqual(['1:a', '1:b'])
})

test('makes a handler wait only while its buffer is full, and loses nothing in an outage', async () => {
  let [isDown, emitted] = [true, 0]
  const { world, output } = await start(
    async ({ emit }) => {
      for (; emitted < 1_000; emitted += 1) await emit('x'.repeat(1_021))
    },
    (type) => type === 'job.update' && isDown && Promise.reject(unavailable()),
  )
  await world.run(world.time + 25_000, () => false)
  expect(emitted).toBe(256)
  isDown = false
  expect(await output()).toHaveLength(1_000)
})

test('bounds the size of writes, and stores the values of a step no later than its checkpoint', async () => {
  const writes: { readonly type: string; readonly ends: readonly number[]; readonly hasSteps: boolean }[] = []
  const { output } = await start(
    ({ emit, step }) => step('large', () => void range(3).map(() => emit(HALF_MEBIBYTE))),
    (type, request) => {
      for (const { emitted = [], steps } of updatesIn(type, request))
        writes.push({ type, ends: emitted.map(({ end }) => end), hasSteps: steps !== undefined })
    },
  )
  await output()
  expect(writes).toEqual([1, 2, 3].map((end) => ({ type: 'job.update', ends: [end], hasSteps: end === 3 })))
})

test('applies the size limit to all attempts together, even if the handler has already returned', async () => {
  const { client, id, output, settle } = await start(({ emit, attempt }) => {
    for (const _ of range(20)) emit(HALF_MEBIBYTE)
    if (attempt === 1) throw new Error('failed')
  })
  expect(await output()).toHaveLength(32)
  expect(await settle(client.get(id))).toMatchObject({ state: 'dlq', attempts: 2, lastFailure: { code: 'BAD_EMIT' } })
})

test('fails the attempt if the store refuses its output', async () => {
  let writes = 0
  const { client, id, output, settle } = await start(
    ({ emit }) => void emit(HALF_MEBIBYTE),
    (type) => type === 'job.update' && ++writes === 1 && Promise.reject(new HoldfastError('STORE_DENIED', 'denied')),
  )
  expect(await output()).toEqual([`2:${HALF_MEBIBYTE}`])
  expect(await settle(client.attempts(id))).toMatchObject([{ failure: { code: 'STORE_DENIED' } }, { failure: null }])
})

test('stops a worker by its deadline while output cannot be stored', async () => {
  const hasEmitted = gate()
  const { client, id, worker, settle } = await start(
    ({ emit }) => hasEmitted.open(void emit(HALF_MEBIBYTE)),
    (type) => type === 'job.update' && Promise.reject(unavailable()),
  )
  await settle(hasEmitted.passed)
  await settle(worker.stop({ deadline: '1s' }))
  expect((await settle(client.get(id)))?.state).toBe('running')
})

test('starts a new attempt when a resumed job fails, and repeats the values outside finished steps', async () => {
  let runs = 0
  const { output } = await start(async ({ emit, sleep, step }) => {
    runs += 1
    emit('start')
    await step('one', () => emit('in step'))
    await sleep('pause', '5s')
    emit('resumed')
    if (runs === 2) throw new Error('failed')
  })
  expect(await output()).toEqual(['1:start', '1:in step', '1:resumed', '2:start', '2:resumed'])
})

test('does not count a slow read of the output after a crash towards the timeout', async () => {
  let reads = 0
  const slowRead = (type: MessageType): unknown => type === 'job.liveOutput' && ++reads && delay(3_000, process)
  const { client, world, process, store } = virtualClient((inner) => ({ call: beforeCalls(slowRead)(inner).call }))
  const job = defineJob<null>('short', { timeout: '1s' })
  const crashing = world.process('crashing')
  const platform = { clock: crashing, timers: crashing, random: new SeededRandom(2) }
  const other = connectWith({ ...platform, backend: store, options: { logger: silent } })
  const hasCrashed = gate()
  const crash = handle(job, () => new Promise(() => hasCrashed.open(crashing.kill())))
  const run = async () => {
    const { id } = await client.enqueue(job, null)
    await other.worker({ handlers: [crash] })
    await hasCrashed.passed
    await client.worker({ handlers: [handle(job, () => delay(500, process))] })
    await client.result(id)
    return client.get(id)
  }
  const finished = run()
  await settledAt(world, finished)
  expect([await finished, reads]).toMatchObject([{ state: 'completed', attempts: 2 }, 1])
})

test('stores one withdrawal for a burst of late values from a failed step', async () => {
  const [hasFailed, hasEmitted] = [gate(), gate()]
  const { client, id, settle } = await start(async ({ emit, step }) => {
    await step('draft', () => {
      void hasFailed.passed.then(() => hasEmitted.open(void range(100).map((value) => emit(value))))
      throw new Error('failed')
    }).catch(() => hasFailed.open())
    await hasEmitted.passed
    emit('valid')
  })
  const entries = await settle(collect(client.watch(id, { withdrawals: true })))
  expect(entries.map(({ value, withdrawn }) => withdrawn ?? value)).toEqual([...range(100), ['~late/draft'], 'valid'])
})

test('does not pin a job with the default retention', async () => {
  const types = new Set<string>()
  const hasStarted = gate()
  const { client, id, settle, process } = await start(
    ({ emit }) => hasStarted.open(void emit('a')),
    (type) => types.add(type),
  )
  await settle(Promise.all([hasStarted.passed, client.result(id), delay(1_000, process)]))
  expect(['job.liveOutput', 'dependency.create'].filter((type) => types.has(type))).toEqual(['job.liveOutput'])
})

test('rejects ctx.emit in a batch handler by name', async () => {
  const hf = await open()
  const { id } = await hf.enqueue(emits, null)
  await hf.runUntilEmpty({ handlers: [handleBatch(emits, (_, ctx) => (ctx as JobContext).emit(1), { size: 1 })] })
  expect((await hf.get(id))?.lastFailure).toMatchObject({
    code: 'UNSUPPORTED',
    message: expect.stringContaining('ctx.emit'),
  })
})

test.each([{}, { crash: 'everywhere' }] as const)('rehearse returns the emitted values: %o', async (options) => {
  const signals = { first: 1, third: 3 }
  const { emitted } = await rehearse((await sceneHandler()) as never, { scene: 'workflow' }, { ...options, signals })
  expect(emitted.map((value) => `1:${value}`)).toEqual(WORKFLOW_OUTPUT)
})

test('does not repeat values when a caller resumes after its sub-job', async () => {
  const hf = await open()
  const subJob = defineJob<null, string>('sub-job')
  const job = await hf.enqueue(emits, null)
  const caller = handle(emits, async (_, ctx) => {
    ctx.emit('before')
    ctx.emit(await ctx.invoke('call', subJob, null))
  })
  // With one slot, the sub-job runs only after the caller is suspended.
  await hf.worker({ handlers: [caller, handle(subJob, () => 'result')], concurrency: 1 })
  expect(await attemptsAndValues(hf, job.id)).toEqual(['1:before', '1:result'])
})
