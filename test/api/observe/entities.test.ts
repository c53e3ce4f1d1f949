/** Tests the metrics and traces of entities. */
import { context, propagation, trace } from '@opentelemetry/api'
import { AsyncLocalStorageContextManager } from '@opentelemetry/context-async-hooks'
import { W3CTraceContextPropagator } from '@opentelemetry/core'
import { BasicTracerProvider, InMemorySpanExporter, SimpleSpanProcessor } from '@opentelemetry/sdk-trace-base'
import { connect, defineEntity, type Handler, inThread } from 'holdfast'
import { Registry } from 'prom-client'
import { expect, it, onTestFinished } from 'vitest'
import { ask, entityModule, notes, notesHandler, timerJobs } from '../../support/entities.ts'
import { valueIn } from '../../support/observe/exposition.ts'
import { silent } from '../../support/silent.ts'

/** Handles one message, and the send and the timer that it causes. */
async function runMessages(handler: Handler) {
  const hf = await connect('memory:', { logger: silent, metrics: new Registry() })
  onTestFinished(() => hf.close())
  const worker = await hf.worker({ handlers: [handler], concurrency: 1 })
  const ref = hf.entity(notes, 'k')
  await ask(ref, 'fail', { text: 'a', attempts: 0 })
  for (const { id } of await timerJobs(hf)) await hf.retryNow(id)
  for await (const state of ref.watch()) if (state?.length === 2) break
  await worker.stop()
  return hf
}

it('counts messages, timers, state bytes and postponements, with a bounded number of message types', async () => {
  const hf = await runMessages(notesHandler)
  const text = await hf.metrics()
  const labels = { queue: 'default', type: 'notes' }
  expect(valueIn(text, 'holdfast_entity_messages_total', { ...labels, message: 'add', outcome: 'completed' })).toBe(2)
  expect(valueIn(text, 'holdfast_entity_timers_fired_total', labels)).toBe(1)
  expect(valueIn(text, 'holdfast_entity_state_bytes_total', labels)).toBe('["a"]["a"]["a","timer a"]'.length)
  expect(valueIn(text, 'holdfast_jobs_enqueued_total', { ...labels, outcome: 'created' })).toBe(4)
  for (let index = 0; index < 210; index += 1) await hf.entity(notes, 'k').send(`type${index}`, 1, { maxAttempts: 1 })
  await hf.entity(defineEntity('notes', { initial: () => 0, version: 2 }), 'k').send('add', 1)
  await hf.runUntilEmpty({ handlers: [notesHandler] })
  const later = await hf.metrics()
  expect(valueIn(later, 'holdfast_entity_messages_total', { ...labels, message: 'other' })).toBe(12)
  expect(valueIn(later, 'holdfast_entity_postponements_total', labels)).toBe(1)
})

it.each([notesHandler, inThread(notes, entityModule('notes.mjs'))])(
  'continues the trace in a send, and links a timer to its cause ($kind)',
  async (handler) => {
    const exporter = new InMemorySpanExporter()
    trace.setGlobalTracerProvider(new BasicTracerProvider({ spanProcessors: [new SimpleSpanProcessor(exporter)] }))
    context.setGlobalContextManager(new AsyncLocalStorageContextManager().enable())
    propagation.setGlobalPropagator(new W3CTraceContextPropagator())
    onTestFinished(() => {
      for (const api of [trace, context, propagation]) api.disable()
    })
    await runMessages(handler)
    const spans = exporter.getFinishedSpans()
    const label = (id?: { spanId: string }): string => {
      const span = spans.find((each) => each.spanContext().spanId === id?.spanId)
      const parts = ['name', 'key', 'message', 'timer'].flatMap(
        (name) => span?.attributes[`holdfast.entity.${name}`] ?? [],
      )
      return span === undefined ? 'root' : `${span.attributes['messaging.operation.name']} ${parts.join('/')}`
    }
    expect(spans.map((span) => `${label(span.parentSpanContext)} > ${label(span.spanContext())}`).sort()).toEqual([
      'enqueue notes/copy/add > process notes/copy/add',
      'enqueue notes/k/add/a > process notes/k/add/a',
      'enqueue notes/k/fail > process notes/k/fail',
      'process notes/k/fail > enqueue notes/copy/add',
      'process notes/k/fail > enqueue notes/k/add',
      'root > enqueue notes/k/add/a',
      'root > enqueue notes/k/fail',
    ])
    const links = spans.flatMap((span) => span.links.map((link) => [label(span.spanContext()), label(link.context)]))
    expect(links).toEqual([['enqueue notes/k/add/a', 'enqueue notes/k/add']])
  },
)
