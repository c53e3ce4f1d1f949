/** The OpenTelemetry context in which handlers and calls to the store run. */
import { context, propagation, trace } from '@opentelemetry/api'
import { AsyncLocalStorageContextManager } from '@opentelemetry/context-async-hooks'
import {
  CompositePropagator,
  isTracingSuppressed,
  suppressTracing,
  W3CBaggagePropagator,
  W3CTraceContextPropagator,
} from '@opentelemetry/core'
import { BasicTracerProvider } from '@opentelemetry/sdk-trace-base'
import { connect, defineJob, type Holdfast, handle, inThread, retry } from 'holdfast'
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest'
import { MemoryBackend } from '#dist/src/backends/memory/backend.js'
import { eventually } from '../../support/event.ts'
import { silent } from '../../support/silent.ts'

beforeAll(() => {
  trace.setGlobalTracerProvider(new BasicTracerProvider())
  context.setGlobalContextManager(new AsyncLocalStorageContextManager().enable())
  propagation.setGlobalPropagator(
    new CompositePropagator({ propagators: [new W3CTraceContextPropagator(), new W3CBaggagePropagator()] }),
  )
})
afterAll(() => {
  for (const api of [trace, context, propagation]) api.disable()
})

async function open(): Promise<Holdfast> {
  const hf = await connect('memory:', { logger: silent })
  onTestFinished(() => hf.close())
  return hf
}

const tenant = (): string | null => propagation.getActiveBaggage()?.getEntry('tenant')?.value ?? null
const asTenant = <T>(value: string, run: () => T): T =>
  context.with(propagation.setBaggage(context.active(), propagation.createBaggage({ tenant: { value } })), run)

it('passes baggage to the handler, its steps, retries, replays and the jobs that it enqueues', async () => {
  const hf = await open()
  const order = defineJob('order.place', { retry: retry.immediate(2) })
  const invoice = defineJob('order.invoice')
  const seen = new Set<string>()
  const handlers = [
    handle(order, async (_, ctx) => {
      seen.add(`attempt ${ctx.attempt}: ${tenant()}`)
      await ctx.step('plain', () => void seen.add(`step: ${tenant()}`))
      await asTenant('changed', () => ctx.step('changed', () => void seen.add(`changed step: ${tenant()}`)))
      await ctx.enqueue(invoice, {})
      throw new Error('out of stock')
    }),
    inThread(invoice, new URL('../../support/handlers/chains.mjs', import.meta.url)),
    handle(defineJob('mail.send', { queue: 'mail' }), () => void seen.add(`after thread: ${tenant()}`)),
    handle(defineJob('unrelated'), () => void seen.add(`unrelated: ${tenant()}`)),
  ]
  const expected = ['after thread: acme', 'attempt 1: acme', 'attempt 2: acme', 'changed step: changed', 'step: acme']
  const { id } = await asTenant('acme', () => hf.enqueue(order, {}))
  await hf.enqueue('unrelated', {})
  await hf.runUntilEmpty({ handlers, concurrency: 1 })
  expect([...seen].sort()).toEqual([...expected, 'unrelated: null'])

  seen.clear()
  await asTenant('operator', () => hf.replay(id, { resume: false }))
  await hf.runUntilEmpty({ handlers, concurrency: 1 })
  expect([...seen].sort()).toEqual(expected)
})

it('keeps the baggage of the request that started a worker or a consumer from all handlers', async () => {
  const hf = await open()
  const [part, undo] = [defineJob('part'), defineJob('undo')]
  const caller = defineJob('caller', { retry: retry.none(), onDead: undo })
  const seen: unknown[] = []
  const see = (): void => void seen.push(tenant())
  const handlers = [
    handle(caller, async (_, ctx) => {
      see()
      await ctx.step('step', see)
      await ctx.invokeMany('parts', part, [1, 2, 3], { concurrency: 1 })
      throw new Error('out of stock')
    }),
    handle(part, see),
    handle(undo, () => void seen.push(tenant(), 'undone')),
  ]
  await asTenant('first', () => hf.worker({ handlers }))
  await asTenant('first', () => hf.stream('events').consume('group', () => void seen.push(tenant(), 'consumed')))
  await hf.enqueue(caller, null)
  await hf.stream('events').publish('happened', null)
  await eventually(() => seen.includes('undone') && seen.includes('consumed'), 'the hook and the event')
  expect(new Set(seen)).toEqual(new Set([null, 'undone', 'consumed']))
})

it('stores no trace id if the enqueue was not traced', async () => {
  const hf = await open()
  const { id } = await context.with(suppressTracing(context.active()), () => hf.enqueue('mail.send', null))
  expect((await hf.get(id))?.traceId).toBeNull()
})

it('passes the trace id and baggage of a cancelled job to its hook', async () => {
  const hf = await open()
  const refund = defineJob('order.refund')
  const { id } = await asTenant('acme', () => hf.enqueue(defineJob('order.place', { onCancelled: refund }), {}))
  await asTenant('operator', () => hf.cancel(id))
  const seen: unknown[] = []
  const handler = handle(refund, (_, ctx) => void seen.push(tenant(), ctx.traceId))
  await hf.runUntilEmpty({ handlers: [handler] })
  expect(seen).toEqual(['acme', (await hf.get(id))?.traceId])
})

it('passes the context of a caller to its sub-jobs, also after the caller has resumed', async () => {
  const hf = await open()
  const [caller, part] = [defineJob('caller'), defineJob('part')]
  const handlers = [
    handle(caller, async (_, ctx) => [
      await ctx.invoke('first', part, null),
      await ctx.invokeMany('second', part, [1, 2], { concurrency: 1 }),
    ]),
    handle(part, tenant),
  ]
  const job = await asTenant('acme', () => hf.enqueue(caller, null))
  await hf.runUntilEmpty({ handlers })
  expect(await job.result()).toEqual(['acme', ['acme', 'acme']])
})

it('suppresses tracing for background calls to the store, but not for enqueues and handlers', async () => {
  const calls: { readonly type: string; readonly isTraced: boolean }[] = []
  const { call } = MemoryBackend.prototype
  const spy = vi.spyOn(MemoryBackend.prototype, 'call').mockImplementation(function (this: unknown, type, request) {
    calls.push({ type, isTraced: !isTracingSuppressed(context.active()) })
    return call.call(this, type, request)
  })
  onTestFinished(() => spy.mockRestore())
  const hf = await open()
  const probe = defineJob('probe')
  await trace.getTracer('app').startActiveSpan('startup', async (span) => {
    await hf.worker({ handlers: [handle(probe, () => isTracingSuppressed(context.active()))], poll: 10 })
    span.end()
  })
  calls.length = 0
  await eventually(() => calls.some(({ type }) => type === 'job.ackAndClaim'), 'a poll')
  expect(calls.filter(({ isTraced }) => isTraced)).toEqual([])

  const { id } = await hf.enqueue(probe, null)
  expect(await hf.result(id)).toBe(false)
  expect(calls).toContainEqual({ type: 'job.enqueue', isTraced: true })
})

it('runs sub-jobs in the trace and with the baggage of their caller, also after it has resumed', async () => {
  const hf = await open()
  const [order, price] = [defineJob('order.place'), defineJob('order.price')]
  const { id } = await asTenant('acme', () => hf.enqueue(order, {}))
  const seen: unknown[] = []
  const handlers = [
    handle(order, async (_, ctx) => {
      await ctx.invoke('first', price, {})
      await ctx.invokeMany('rest', price, [{}, {}])
    }),
    handle(price, (_, ctx) => void seen.push([tenant(), ctx.traceId, trace.getActiveSpan()?.spanContext().traceId])),
  ]
  await hf.runUntilEmpty({ handlers, concurrency: 1 })
  const traceId = (await hf.get(id))?.traceId
  expect(seen).toEqual(Array.from({ length: 3 }, () => ['acme', traceId, traceId]))
})
