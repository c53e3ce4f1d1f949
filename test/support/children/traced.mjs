// A program with the OpenTelemetry SDK that prints its spans. `front` serves HTTP requests with a job that enqueues
// another, and `back` runs that second job.
import { createServer } from 'node:http'
import { context, propagation, SpanKind, trace } from '@opentelemetry/api'
import { AsyncLocalStorageContextManager } from '@opentelemetry/context-async-hooks'
import { W3CTraceContextPropagator } from '@opentelemetry/core'
import { BasicTracerProvider, InMemorySpanExporter, SimpleSpanProcessor } from '@opentelemetry/sdk-trace-base'

const exporter = new InMemorySpanExporter()
trace.setGlobalTracerProvider(new BasicTracerProvider({ spanProcessors: [new SimpleSpanProcessor(exporter)] }))
context.setGlobalContextManager(new AsyncLocalStorageContextManager().enable())
propagation.setGlobalPropagator(new W3CTraceContextPropagator())

const { args, connect, holdfast, say, receivedLine } = await import('./store.mjs')
const { defineJob, handle, inThread, retry } = holdfast
const order = defineJob('order.place', { queue: 'orders', retry: retry.immediate(2) })
const invoice = defineJob('order.invoice', { queue: 'orders' })
const mail = defineJob('mail.send', { queue: 'mail' })

const hf = await connect()
if (args[0] === 'front') {
  await hf.worker({
    handlers: [
      handle(order, async (input, ctx) => {
        await ctx.step(
          'price:17',
          ({ attempt }) => {
            if (attempt === 1) throw new Error('no price')
            trace.getTracer('http').startSpan('GET /price').end()
          },
          { retry: retry.immediate(2) },
        )
        if (ctx.attempt === 1) throw Object.assign(new Error('stock is locked'), { code: 'STOCK_LOCKED' })
        trace.getActiveSpan().addEvent('placed')
        await ctx.enqueue(invoice, input)
      }),
      inThread(invoice, new URL('../handlers/chains.mjs', import.meta.url)),
    ],
  })
  const server = createServer(async (_request, response) => {
    // As instrumentations of HTTP do it.
    const span = trace.getTracer('http').startSpan('POST /orders', { kind: SpanKind.SERVER })
    const job = await context.with(trace.setSpan(context.active(), span), () => hf.enqueue(order, { customer: 'c-17' }))
    span.end()
    response.end(job.id)
  })
  server.listen(0, '127.0.0.1', () => say('port', server.address().port))
} else {
  const worker = await hf.worker({ handlers: [handle(mail, (_input, ctx) => ctx.traceId)] })
  worker.once('completed', () => say('sent'))
  say('ready')
}
await receivedLine('stop')
await hf.close()
for (const span of exporter.getFinishedSpans()) {
  const { name, kind, attributes, status, events, parentSpanContext } = span
  const { traceId, spanId } = span.spanContext()
  const parentId = parentSpanContext?.spanId ?? null
  const fields = {
    name,
    kind,
    attributes,
    status,
    events: events.map((event) => event.name),
    traceId,
    spanId,
    parentId,
  }
  say('span', JSON.stringify(fields))
}
say('stopped')
process.exit()
