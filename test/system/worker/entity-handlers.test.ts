/** Tests that entity handlers behave alike inline, in threads and in processes. */
import { AsyncLocalStorage } from 'node:async_hooks'
import { defineEntity, defineJob, handle, inThread, type Middleware } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { HOUR, MINUTE } from '../../support/deduplication.ts'
import { ask, changesIn, double, entityModule, memoryHarness, notes, notesHandler } from '../../support/entities.ts'
import { codeOf, eventually, rejection } from '../../support/event.ts'

const MISTAKES = {
  'oversized state': ['PAYLOAD_TOO_LARGE', 'state'],
  'function in the state': ['INVALID_PAYLOAD', 'state[2]'],
  'undefined state': ['INVALID_ARGUMENT', 'deleteState'],
  'oversized message': ['PAYLOAD_TOO_LARGE', 'message'],
  'oversized total': ['PAYLOAD_TOO_LARGE', 'total'],
  'empty key': ['INVALID_ARGUMENT', 'key'],
  'reserved type': ['INVALID_ARGUMENT', 'reserved'],
  'reserved timer': ['INVALID_ARGUMENT', 'reserved'],
  'invalid time': ['INVALID_DURATION', 'due'],
  'too many sends': ['INVALID_ARGUMENT', '1000 messages'],
  'too many timers': ['INVALID_ARGUMENT', '1000 timers'],
  'change in a step': ['BAD_STEP', 'ctx.state'],
  'send in a step': ['BAD_STEP', 'ctx.send'],
} as const

describe.each(['inline', 'thread', 'process'] as const)('%s', (isolation) => {
  async function start(middleware: Middleware[] = []) {
    const harness = await memoryHarness()
    const hf = await harness.connect({ middleware, payloadBytesMax: 2 ** 20 })
    const handler = isolation === 'inline' ? notesHandler : inThread(notes, entityModule('notes.mjs'), { isolation })
    const handlers = [handler, handle(double, (input) => input * 2)]
    await harness.worker(hf, { handlers, concurrency: 1, killGrace: '10s' })
    return { harness, hf, ref: hf.entity(notes, 'k') }
  }

  it('changes nothing after a timeout or an invalid call, which is not retried', async () => {
    const { hf, ref } = await start()
    await ask(ref, 'add', 'before')
    for (const [name, [code, text]] of Object.entries(MISTAKES)) {
      const job = await ref.send('mistake', name)
      expect(await codeOf(job.result()), name).toBe('JOB_DEAD')
      const failure = { code, message: expect.stringContaining(text) }
      expect(await hf.attempts(job.id), name).toMatchObject([{ failure }])
    }
    const slow = await ref.send('hang', null, { timeout: 20 })
    await ask(ref, 'add', 'after')
    expect(await hf.get(slow.id)).toMatchObject({ state: 'dlq', lastFailure: { code: 'TIMEOUT' } })
    expect(await changesIn(hf)).toEqual({ state: ['before', 'after'], timers: [], sent: undefined })
  })

  it('keeps the types of values, survives an unserializable reply, and has a ctx that can be spread', async () => {
    const { hf, ref } = await start()
    const url = new URL('https://example.com/')
    const value = new Map<unknown, unknown>([[1n, [new Date(5), Buffer.from('a'), url]]])
    await ask(ref, 'add', value)
    const odd = await ref.send('oddReply', null)
    expect(await odd.result()).toEqual({ url })
    expect(await hf.logs(odd.id)).toMatchObject([{ fields: { why: 'output.method: a function' } }])
    const spread = await ref.send('spread', null)
    await spread.result()
    expect(await changesIn(hf)).toEqual({ state: [value, 'stored', 'k'], timers: [], sent: [spread.id] })
  })

  it('resumes from the same state, and passes the async context of middleware to sends and timers', async () => {
    const tenants = new AsyncLocalStorage<unknown>()
    const seen: unknown[][] = []
    const { harness, hf, ref } = await start([
      {
        enqueue: (job) => void Object.assign(job.metadata, { tenant: tenants.getStore() }),
        async run({ input, metadata }, next) {
          const reply = await tenants.run(metadata?.tenant, next)
          if (typeof input === 'string') seen.push([input, metadata?.tenant, reply])
        },
      },
    ])
    const job = await tenants.run('acme', () => ref.send('workflow', null))
    await eventually(async (see) => see((await hf.get(job.id))?.state) === 'scheduled', 'the sleep')
    await harness.advance(11 * MINUTE)
    await job.result()
    expect(await changesIn(hf)).toEqual({ state: ['workflow', 2], timers: ['workflow'], sent: ['workflow'] })
    await harness.advance(2 * HOUR)
    await eventually(() => seen.length === 2, 'the timer')
    expect(seen).toEqual([
      ['workflow', 'acme', 1],
      ['timer workflow', 'acme', 3],
    ])
  })
})

it.each([
  ['counter.cjs', 'thread'],
  ['compiled.cjs', 'process'],
] as const)('runs the CommonJS module %s in a %s', async (file, isolation) => {
  const counter = defineEntity('counter', { initial: () => 0 })
  const hf = await (await memoryHarness()).connect()
  await hf.worker({ handlers: [inThread(counter, entityModule(file), { isolation })], concurrency: 1 })
  const ref = hf.entity(counter, 'k')
  expect([await ask(ref, 'add', 3), await ref.state()]).toEqual([[3], 6])
})

const { initial } = notes

it.each([
  ['export default handleEntity', notes, '../noop.mjs', 'process'],
  ['was given a job definition', defineJob('notes'), 'notes.mjs', 'thread'],
  ["the entity 'other'", defineEntity('other', { initial }), 'notes.mjs', 'thread'],
  ['the worker has version 2', defineEntity('notes', { initial, version: 2 }), 'notes.mjs', 'thread'],
  ["the queue 'moved'", defineEntity('notes', { initial, queue: 'moved' }), 'notes.mjs', 'thread'],
] as const)('refuses to start a worker with the wrong module: %s', async (text, definition, file, isolation) => {
  const hf = await (await memoryHarness()).connect()
  const handlers = [inThread(definition, entityModule(file), { isolation })]
  const { code, message } = await rejection(hf.worker({ handlers, concurrency: 1 }))
  expect([code, message]).toEqual(['HANDLER_MODULE_INVALID', expect.stringContaining(text)])
})
