/** Checks that an operator can find, name, cancel and erase one tenant, and is not paged for its quota. */
import { defineJob, defineLimit, type Holdfast, handle, inThread, RateLimited, retry } from 'holdfast'
import { pino } from 'pino'
import { describe, expect, it } from 'vitest'
import { eventually, rejection } from '../../../support/event.ts'
import { valueIn } from '../../../support/observe/exposition.ts'
import type { SuiteContext } from '../../../support/suites/harness.ts'

const MINUTE = 60_000
const HOUR = 60 * MINUTE
const CHILDREN = new URL('../../../support/handlers/tenant-children.mjs', import.meta.url)
const sync = defineJob<string>('sync', { concurrencyKey: (tenant) => tenant, retry: retry.none() })
const failFor = (failing: string) =>
  handle(sync, (tenant) => (tenant === failing ? Promise.reject(new Error('no')) : null))

const enqueueFor = (hf: Holdfast, tenants: readonly string[]) =>
  hf.enqueueMany(tenants.map((input) => ({ job: sync, input })))

async function keysOf(hf: Holdfast, filter = {}): Promise<readonly (string | null)[]> {
  return (await hf.list(filter)).jobs.map(({ concurrencyKey }) => concurrencyKey).sort()
}

export function tenantSuite({ harness }: SuiteContext): void {
  describe('tenants', () => {
    it.each([false, true])('cancels one tenant, and refuses an ambiguous key (fair: %s)', async (fair) => {
      const hf = await harness().connect()
      await hf.setPolicy('default', { fair })
      await hf.pause('default', { key: '42' })
      await enqueueFor(hf, ['42', '42'])
      for (const options of [{ idempotencyKey: '42' }, { unique: 42 }, { debounce: { key: 42, wait: '1h' } } as const])
        await hf.enqueue('other', null, { ...options, concurrencyKey: '7' })
      // A worker without their handlers sets the ready jobs aside.
      await hf.runUntilEmpty({ handlers: [handle(defineJob('unrelated'), () => null)] })

      for (const dryRun of [true, false]) {
        const { code, message } = await rejection(hf.cancelMany({ key: '42' }, { dryRun }))
        expect([code, message]).toEqual(['INVALID_ARGUMENT', expect.stringContaining('use the filter concurrencyKey')])
      }
      expect(await hf.count({ state: 'cancelled' })).toBe(0)
      expect([await hf.count({ key: '42' }), await hf.count({ concurrencyKey: '42' })]).toEqual([5, 2])
      expect(await hf.cancelMany({ concurrencyKey: '42' })).toMatchObject({ done: 2 })
      expect(await keysOf(hf, { state: 'cancelled' })).toEqual(['42', '42'])
      expect(await hf.cancelMany({ key: '42' })).toMatchObject({ done: 3 })
    })

    it('purges the jobs of one tenant by state and age', async () => {
      const hf = await harness().connect()
      await enqueueFor(hf, ['a', 'b', 'bad'])
      await hf.runUntilEmpty({ handlers: [failFor('bad')] })
      await harness().advance(2 * HOUR)
      await enqueueFor(hf, ['a'])
      await hf.runUntilEmpty({ handlers: [failFor('a')] })
      await enqueueFor(hf, ['a', 'b'])
      const state = ['completed', 'dlq'] as const
      for (const concurrencyKey of [undefined, null, ''])
        expect(await rejection(hf.purge('default', { state, concurrencyKey } as never))).toMatchObject({
          details: { field: 'concurrencyKey' },
        })
      expect(await hf.purge('default', { state, concurrencyKey: 'a', olderThan: '1h' })).toBe(1)
      expect(await hf.purge('default', { state: [...state, 'queued'], concurrencyKey: 'a' })).toBe(2)
      expect(await keysOf(hf)).toEqual(['b', 'b', 'bad'])
    })

    it('purges a tenant across pages, and spares a job that another tenant needs', async () => {
      const hf = await harness().connect()
      const [parent] = await enqueueFor(hf, Array(205).fill('a'))
      const child = await hf.enqueue(sync, 'b', { after: parent, queue: 'later' })
      await hf.runUntilEmpty({ handlers: [failFor('nobody')], queues: ['default'], concurrency: 100 })
      const purge = () => hf.purge('default', { state: 'completed', concurrencyKey: 'a' })
      expect(await purge()).toBe(204)
      await hf.cancel(child.id)
      expect(await purge()).toBe(1)
    })

    it('only warns of a tenant that waits for its quota, even without a worker', async () => {
      const hf = await harness().connect()
      await enqueueFor(hf, ['no-quota'])
      await hf.runUntilEmpty({ handlers: [handle(sync, () => Promise.reject(new RateLimited('1d')))] })
      const quota = defineLimit('quota', [{ limit: 1, per: '1s' }])
      await hf.pauseLimit(quota, { for: '1d', key: 'no-quota' })
      await hf.enqueue(defineJob('take', { queue: 'takes' }), null)
      await hf.runUntilEmpty({
        handlers: [handle(defineJob('take', { queue: 'takes' }), (_, ctx) => ctx.take(quota, { key: 'no-quota' }))],
      })
      await harness().advance(2 * HOUR)
      const findings = async () => (await hf.findings()).map(({ level, kind }) => `${level} ${kind}`)
      expect(await findings()).toEqual(expect.arrayContaining(['warn key_paused', 'warn limit_paused']))
      expect((await findings()).filter((each) => each.startsWith('bad'))).toEqual([])
      await hf.resume('default', { key: 'no-quota' })
      await hf.pause('default', { key: 'no-quota' })
      expect(await findings()).toContain('bad key_paused')
    })

    it.each([
      [false, 'b'],
      [false, null],
      [true, 'b'],
      [true, null],
    ])('leaves a paused tenant out of the wait gauge (fair: %s, other key: %s)', async (fair, concurrencyKey) => {
      const hf = await harness().connect()
      const waitMinutes = async (): Promise<number> => {
        const scraper = await harness().connect()
        const text = await eventually(async () => {
          const all = await scraper.metrics()
          return all.includes('holdfast_workers{') && all
        }, 'the store metrics are available')
        return Math.floor((valueIn(text, 'holdfast_queue_oldest_ready_seconds', { queue: 'default' }) ?? -1) / 600) * 10
      }
      await hf.setPolicy('default', { fair })
      await hf.pause('default', { key: 'a' })
      await enqueueFor(hf, ['a'])
      await harness().advance(HOUR)
      expect(await waitMinutes()).toBe(0)
      await hf.enqueue(sync, 'b', { concurrencyKey })
      await harness().advance(31 * MINUTE)
      expect(await waitMinutes()).toBe(30)
    })

    it('names a failing tenant in events, logs and findings, and obeys redact', async () => {
      const lines: Record<string, unknown>[] = []
      const logger = pino({ level: 'warn' }, { write: (line: string) => void lines.push(JSON.parse(line)) })
      const hf = await harness().connect({ logger })
      const worker = await harness().worker(hf, { handlers: [failFor('acme')] })
      const events: string[] = []
      for (const event of ['active', 'dead'] as const)
        worker.on(event, ({ concurrencyKey }) => void events.push(`${event} ${concurrencyKey}`))
      await hf.enqueue(sync, 'acme')
      await hf.enqueue(sync, 'acme', { queue: 'unserved', deadline: '1m' })
      await eventually(async () => events.length === 2, 'the first job is dead')
      await harness().advance(2 * MINUTE)
      await hf.maintain()
      const named = () => lines.filter((line) => line.concurrency_key === 'acme').map(({ dlq_code }) => dlq_code)
      await eventually(async () => events.length === 3 && named().length === 2, 'the second job has expired')
      expect(events).toEqual(['active acme', 'dead acme', 'dead acme'])
      expect(named()).toContain('DEADLINE_EXCEEDED')
      const texts = (await hf.findings()).filter(({ kind }) => kind === 'failing' || kind === 'dead_letters')
      expect(texts.map(({ text }) => text)).toEqual(
        Array(2).fill(expect.stringContaining('concurrency key acme has 1')),
      )
      expect(await hf.metrics()).not.toContain('acme')

      const overview = async (options: object): Promise<string> => {
        const dashboard = hf.dashboard({ authorize: () => 'read', ...options })
        return (await dashboard(new Request('http://localhost/api/overview'))).text()
      }
      const redact = (value: unknown, { part }: { part: string }) => (part === 'key' ? 'tenant-x' : value)
      const redacted = await eventually(async () => {
        const text = await overview({ redact })
        return text.includes('concurrency key tenant-x') && text
      }, 'the overview names the redacted key')
      expect(redacted).not.toContain('acme')
      expect(await overview({ authorize: () => ({ queues: ['other'] }) })).not.toContain('acme')
    })

    it('does not name a key that a failing hook has inherited from a hidden job', async () => {
      const hf = await harness().connect()
      const notify = defineJob('notify', { queue: 'hooks', retry: retry.none() })
      const { id } = await hf.enqueue(defineJob('order', { onCancelled: notify }), null, { concurrencyKey: 'acme' })
      await hf.cancel(id)
      await hf.runUntilEmpty({ handlers: [handle(notify, () => Promise.reject(new Error('no')))] })
      const namedKey = (options: object): Promise<string> => {
        const dashboard = hf.dashboard({ authorize: () => 'read', ...options })
        return eventually(async () => {
          const text = await (await dashboard(new Request('http://localhost/api/overview'))).text()
          return /concurrency key (\S+) has/.exec(text)?.[1] ?? false
        }, 'the overview has the finding')
      }
      const redact = (value: unknown, { type }: { type: string }) => (type === 'order' ? 'masked' : value)
      expect(await namedKey({})).toBe('acme')
      expect(await namedKey({ redact })).not.toBe('acme')
      expect(await namedKey({ authorize: () => ({ queues: ['hooks'] }) })).not.toBe('acme')
    })

    it.each(['inline', 'thread', 'process'] as const)('ctx.enqueueMany enqueues once in a step (%s)', async (where) => {
      const hf = await harness().connect()
      const parent = defineJob<number, { refusals: unknown; results: { id: string }[]; none: unknown }>('parent', {
        retry: retry.immediate(2),
      })
      const handler =
        where === 'inline'
          ? handle(parent, (await import(CHILDREN.href)).default)
          : inThread(parent, CHILDREN, { isolation: where })
      const count = where === 'thread' ? 501 : 3
      const job = await hf.enqueue(parent, count, { concurrencyKey: 'acme' })
      await hf.runUntilEmpty({ handlers: [handler] })
      const { refusals, results, none } = await job.result()
      expect(refusals).toEqual([
        ['VALIDATION_FAILED', 1],
        ['INVALID_ARGUMENT', 1],
      ])
      expect([new Set(results.map(({ id }) => id)).size, none]).toEqual([count, []])
      expect([await hf.count({ queue: 'children' }), await hf.count({ concurrencyKey: 'acme' })]).toEqual([
        count,
        count + 1,
      ])
      const second = await hf.get(results[1]?.id ?? '')
      expect([second?.input, Math.round(((second?.deadlineAt ?? 0) - (second?.runAt ?? 0)) / HOUR)]).toEqual([1, 24])
    })
  })
}
