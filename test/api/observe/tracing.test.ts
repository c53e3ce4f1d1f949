/** One trace covers a request and its jobs across processes. Without a provider, tracing is inactive. */
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { Child } from '../../support/child.ts'
import { temporaryFolder } from '../../support/cli.ts'

interface ExportedSpan {
  readonly name: string
  readonly kind: number
  readonly attributes: Readonly<Record<string, unknown>>
  readonly status: { readonly code: number; readonly message?: string }
  readonly events: readonly string[]
  readonly traceId: string
  readonly spanId: string
  readonly parentId: string | null
}

const folder = temporaryFolder()

async function spansOf(child: Child): Promise<readonly ExportedSpan[]> {
  child.send('stop')
  await child.line('stopped')
  return child.lines.filter((line) => line.startsWith('span ')).map((line) => JSON.parse(line.slice(5)) as ExportedSpan)
}

it('a request, its job, a retry, and chained jobs in a thread and in another process are one trace', async () => {
  const args = [`sqlite:${join(folder, 'traced.db')}`, 'shop']
  const [front, back] = ['front', 'back'].map((role) => new Child('traced.mjs', [...args, role])) as [Child, Child]
  onTestFinished(async () => void (await Promise.all([front.kill(), back.kill()])))
  await back.line('ready')
  const [, port] = (await front.line('port')).split(' ')
  const id = await (await fetch(`http://127.0.0.1:${port}/orders`, { method: 'POST' })).text()
  await back.line('sent')
  const spans = [...(await spansOf(front)), ...(await spansOf(back))]

  expect(new Set(spans.map(({ traceId }) => traceId)).size).toBe(1)
  const nameOf = new Map(spans.map(({ spanId, name }) => [spanId, name]))
  const tree = spans.map(({ name, parentId }) => `${nameOf.get(parentId ?? '') ?? '-'} > ${name}`)
  expect(tree.sort()).toEqual([
    '- > POST /orders',
    'POST /orders > enqueue order.place',
    'enqueue mail.send > process mail.send',
    'enqueue order.invoice > process order.invoice',
    'enqueue order.place > process order.place',
    'enqueue order.place > process order.place',
    'process order.invoice > enqueue mail.send',
    'process order.place > enqueue order.invoice',
    // Both calls are in the first attempt. The second attempt uses the stored result.
    'process order.place > step price',
    'process order.place > step price',
    'step price > GET /price',
  ])
  expect(spans.filter(({ name }) => name === 'step price')).toMatchObject([
    { status: { code: 2, message: 'no price' } },
    { status: { code: 0 }, attributes: { 'holdfast.step.name': 'price:17', 'holdfast.step.attempt': 2 } },
  ])
  const [failed, placed] = spans.filter(({ name }) => name === 'process order.place')
  expect(failed).toMatchObject({
    kind: 4,
    status: { code: 2, message: 'stock is locked' },
    attributes: { 'error.type': 'STOCK_LOCKED', 'holdfast.job.attempt': 1, 'holdfast.job.state': 'retry_wait' },
  })
  expect(placed).toMatchObject({ status: { code: 0 }, events: ['placed'] })
  expect(spans.find(({ name }) => name === 'enqueue order.place')).toMatchObject({
    kind: 3,
    attributes: {
      'messaging.system': 'holdfast',
      'messaging.operation.type': 'send',
      'messaging.destination.name': 'orders',
      'messaging.message.id': id,
    },
  })
})

it('without a provider, OpenTelemetry is not loaded and jobs have no trace context', () => {
  const script = `
    import { createRequire } from 'node:module'
    import { connect } from '${import.meta.resolve('#dist/src/index.js')}'
    const hf = await connect('memory:')
    const job = await hf.get((await hf.enqueue('greet', 1)).id)
    const isLoaded = Object.keys(createRequire(import.meta.url).cache).some((file) => file.includes('opentelemetry'))
    console.log(isLoaded, job.metadata, job.traceId)
    await hf.close()`
  const printed = execFileSync(process.execPath, ['--input-type=module', '-e', script], { encoding: 'utf8' })
  expect(printed).toBe('false null null\n')
})
