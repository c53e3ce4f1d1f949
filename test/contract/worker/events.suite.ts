/** Tests the `active` and `stalled` events, and the input that worker events carry. */
import { defineJob, handle, handleBatch, inThread, retry } from 'holdfast'
import { expect, it } from 'vitest'
import { eventsOf, eventually, nextEvent } from '../../support/event.ts'
import { claim } from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const input = { secret: 'marked text', at: new Date(5) }

export function eventsSuite({ harness }: SuiteContext): void {
  it('emits active before each attempt, and gives the input to every listener without exposing it to logs', async () => {
    const hf = await harness().connect()
    const task = defineJob<typeof input>('task', { retry: retry.immediate(2) })
    const { id } = await hf.enqueue(task, input)
    const seen: string[] = []
    const events: { readonly input?: unknown }[] = []
    const handler = handle(task, async (given, ctx) => {
      seen.push(`handler ${ctx.attempt}`)
      given.secret = 'changed'
      if (ctx.attempt === 1) throw new Error('first attempt')
      await ctx.progress(1)
    })
    const worker = await harness().worker(hf, { handlers: [handler], middleware: [{ run: (_job, next) => next() }] })
    for (const name of ['active', 'failed', 'retrying', 'progress', 'completed'] as const)
      worker.on(name, (event: { readonly attempt: number; readonly input?: unknown }) => {
        seen.push(`${name} ${event.attempt}`)
        events.push(event)
      })
    await nextEvent(worker, 'completed')
    expect(seen.join()).toBe('active 1,handler 1,failed 1,retrying 1,active 2,handler 2,progress 2,completed 2')
    expect(events[0]).toEqual({
      jobId: id,
      type: 'task',
      queue: 'default',
      concurrencyKey: null,
      attempt: 1,
      workerId: worker.id,
    })
    for (const event of events) expect(event.input).toEqual(input)
    expect(JSON.stringify(events)).not.toMatch(/"secret"|marked text/)
  })

  it('emits active for each job of a batch, and for a job in a thread', async () => {
    const hf = await harness().connect()
    const [batched, threaded] = [defineJob<number>('batched'), defineJob<number>('threaded')]
    const module = new URL('../../support/handlers/noop.mjs', import.meta.url)
    const handlers = [handleBatch(batched, () => {}, { size: 2 }), inThread(threaded, module)]
    const active = eventsOf(await harness().worker(hf, { handlers, concurrency: 1 }), 'active')
    const jobs = await hf.enqueueMany([batched, batched, threaded].map((job, index) => ({ job, input: index })))
    await Promise.all(jobs.map((job) => job.result()))
    expect(active.map((event) => event.input).sort()).toEqual([0, 1, 2])
  })

  it('emits stalled for each expired lease that it recovers, followed by dead if no attempt is left', async () => {
    const hf = await harness().connect()
    const retried = await hf.enqueue('lost', input)
    const last = await hf.enqueue('lost', 'last', { maxAttempts: 1 })
    await claim(await harness().raw(), { workerId: 'gone', limit: 2, leaseMs: 60_000 })
    const worker = await harness().worker(hf, { handlers: [handle(defineJob('other'), () => {})] })
    const stalled = eventsOf(worker, 'stalled')
    const dead = nextEvent(worker, 'dead')
    await harness().advance(60_001)
    await hf.maintain()
    expect((await dead).input).toBe('last')
    expect(stalled.find(({ jobId }) => jobId === last.id)).toMatchObject({ state: 'dlq', workerId: 'gone' })
    const event = await eventually(() => stalled.find(({ jobId }) => jobId === retried.id), 'the other event')
    expect(event).toMatchObject({ type: 'lost', state: 'queued', attempt: 1, workerId: 'gone', dlqCode: null })
    expect([event.input, stalled.length]).toEqual([input, 2])
  })
}
