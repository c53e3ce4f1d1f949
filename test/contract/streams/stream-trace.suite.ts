/** Events carry the publisher's OpenTelemetry context to the consumer. */
import { context, propagation, trace } from '@opentelemetry/api'
import { AsyncLocalStorageContextManager } from '@opentelemetry/context-async-hooks'
import { CompositePropagator, W3CBaggagePropagator, W3CTraceContextPropagator } from '@opentelemetry/core'
import { BasicTracerProvider, InMemorySpanExporter, SimpleSpanProcessor } from '@opentelemetry/sdk-trace-base'
import { connect, defineJob, inThread, retry } from 'holdfast'
import { expect, it, onTestFinished } from 'vitest'
import { eventually } from '../../support/event.ts'
import { silent } from '../../support/silent.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

function startTracing(): InMemorySpanExporter {
  const exporter = new InMemorySpanExporter()
  trace.setGlobalTracerProvider(new BasicTracerProvider({ spanProcessors: [new SimpleSpanProcessor(exporter)] }))
  context.setGlobalContextManager(new AsyncLocalStorageContextManager().enable())
  const propagators = [new W3CTraceContextPropagator(), new W3CBaggagePropagator()]
  propagation.setGlobalPropagator(new CompositePropagator({ propagators }))
  onTestFinished(() => {
    for (const api of [trace, context, propagation]) api.disable()
  })
  return exporter
}

const asTenant = <T>(value: string, run: () => T): T =>
  context.with(propagation.setBaggage(context.active(), propagation.createBaggage({ tenant: { value } })), run)

export function streamTraceSuite({ capabilities, harness }: SuiteContext): void {
  it('continues the trace and the baggage of the publisher in the consumer', async () => {
    const exporter = startTracing()
    const { url, namespace, transact } = harness().store
    const hf = await connect(url ?? 'memory:', { logger: silent, ...(namespace !== undefined && { namespace }) })
    try {
      const orders = hf.stream('orders')
      const event = { type: 'created', value: 1 }
      await asTenant('one', () => orders.publish('created', 1))
      await asTenant('many', () => orders.publishMany([event, event]))
      const job = defineJob('publisher')
      await asTenant('thread', () => hf.enqueue(job, null))
      await hf.runUntilEmpty({
        handlers: [inThread(job, new URL('../../support/handlers/publish.mjs', import.meta.url))],
      })
      const expected = ['one', 'many', 'many', 'thread']
      if (capabilities.transactionalEnqueue) {
        await transact?.(async (transaction) => {
          await asTenant('tx', () => hf.publishTx(transaction, 'orders', 'created', 1))
          await asTenant('manyTx', () => hf.publishManyTx(transaction, 'orders', [event, event]))
        })
        expected.push('tx', 'manyTx', 'manyTx')
      }
      const spans = (name: string) => exporter.getFinishedSpans().filter((span) => span.name === name)
      const published = spans('publish orders').map((span) => span.spanContext().spanId)

      const tenants: unknown[] = []
      await orders.consume('single', () => tenants.push(propagation.getActiveBaggage()?.getEntry('tenant')?.value))
      await eventually((see) => see(spans('process orders').length) === expected.length, 'a span for each event')
      expect(tenants).toEqual(expected)
      expect([...new Set(spans('process orders').map((span) => span.parentSpanContext?.spanId))]).toEqual(published)

      exporter.reset()
      await orders.consume('batch', () => Promise.reject(new Error('no stock')), {
        batch: 100,
        retry: retry.immediate(1),
      })
      await eventually(() => spans('process orders').length === 1, 'the span of the batch')
      const [batch] = spans('process orders')
      expect(batch).toMatchObject({
        status: { message: 'no stock' },
        attributes: { 'messaging.consumer.group.name': 'batch' },
      })
      expect([batch?.parentSpanContext, batch?.links.map((link) => link.context.spanId)]).toEqual([
        undefined,
        published,
      ])
    } finally {
      await hf.close()
    }
  })

  it('stores no trace context if the application does not trace', async () => {
    const [hf, store] = [await harness().connect(), await harness().raw()]
    await hf.stream('orders').publish('created', 1)
    const { pages } = await store.call('stream.read', {
      reads: [{ stream: 'orders', partition: 0, after: 0, limit: 1 }],
    })
    expect(pages[0]?.events.map((event) => 'trace' in event)).toEqual([false])
  })
}
