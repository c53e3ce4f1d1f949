/** Tests `progressTimeout`: what counts as progress, and which waits do not count against the limit. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { connect, defineEntity, defineJob, handle, handleBatch, inThread, type JobContext, retry } from 'holdfast'
import { rehearse } from 'holdfast/testing'
import { describe, expect, it, onTestFinished } from 'vitest'
import { delay } from '#dist/src/core/clock.js'
import { block } from '../../support/block.mjs'
import { eventsOf, nextEvent, rejection } from '../../support/event.ts'
import { silent } from '../../support/silent.ts'
import { handlerUrl } from '../../support/thread-pool.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const task = defineJob<unknown>('task', { progressTimeout: 500, retry: retry.none() })
const TIMED_OUT = { code: 'TIMEOUT', message: expect.stringContaining('progressTimeout of 500 ms') }

type Work = (ctx: JobContext, pause: (ms: number) => Promise<void>) => Promise<unknown>

/** Runs `work` and then hangs. Returns the virtual time from the start of the handler to its timeout. */
async function timeoutAfter(work: Work, { storeDelayMs = 0, isBatch = false } = {}): Promise<number> {
  let startedAt: number | null = null
  let abortedAt = Number.NaN
  const { world, client, process } = virtualClient((store) => ({
    async call(type, request) {
      if (startedAt !== null && storeDelayMs > 0) await delay(storeDelayMs, process)
      return store.call(type, request)
    },
  }))
  const run = async (_: unknown, context: unknown) => {
    const ctx = context as JobContext
    startedAt = world.time
    const aborted = new Promise((_, reject) =>
      ctx.signal.addEventListener('abort', () => {
        abortedAt = world.time
        reject(ctx.signal.reason)
      }),
    )
    await Promise.all([work(ctx, (ms) => delay(ms, process)), aborted])
  }
  const scenario = async () => {
    // The limit comes from the worker's definition.
    const jobs = await client.enqueueMany((isBatch ? [1, 2] : [1]).map((input) => ({ job: 'task', input })))
    await client.runUntilEmpty({ handlers: [isBatch ? handleBatch(task, run, { size: 2 }) : handle(task, run)] })
    for (const { id } of jobs) expect((await client.get(id))?.lastFailure).toMatchObject(TIMED_OUT)
    await client.close()
  }
  const done = scenario()
  await settledAt(world, done)
  await done
  return abortedAt - (startedAt ?? 0)
}

const thrice =
  (act: (ctx: JobContext, name: string) => unknown): Work =>
  async (ctx, pause) => {
    for (const name of ['a', 'b', 'c']) {
      await pause(400)
      await act(ctx, name)
    }
  }

describe('progressTimeout in virtual time', () => {
  const failOnce = ({ attempt }: { attempt: number }) => attempt > 1 || Promise.reject(new Error('again'))

  it.each<[string, number, Work]>([
    ['nothing', 500, async () => undefined],
    ['log lines', 500, thrice((ctx) => ctx.log.info('busy'))],
    ['enqueues', 500, thrice((ctx) => ctx.enqueue('other', null, { queue: 'other' }))],
    ['progress', 1_700, thrice((ctx) => ctx.progress(1))],
    ['live output', 1_700, thrice((ctx) => ctx.emit(1))],
    ['steps', 1_700, thrice((ctx, name) => ctx.step(name, () => 1))],
    ['a step that hangs', 500, (ctx, pause) => ctx.step('a', () => pause(9_000))],
    ['a sleep in the slot', 1_400, (ctx) => ctx.sleep('a', 900)],
    ['a backoff in the slot', 1_400, (ctx) => ctx.step('a', failOnce, { retry: retry.fixed(2, 900) })],
    ['a wait that is not awaited', 500, async (ctx) => void ctx.sleep('a', '1h')],
    [
      'a hanging step beside a wait',
      500,
      (ctx, pause) => Promise.all([ctx.step('a', () => pause(9_000)), ctx.sleep('b', '1h')]),
    ],
  ])('with %s, fires after %i ms', async (_, expectedMs, work) => {
    expect(await timeoutAfter(work)).toBe(expectedMs)
  })

  it.each<[string, Work]>([
    ['progress', (ctx) => ctx.progress(1)],
    ['a checkpoint', (ctx) => ctx.step('a', () => 1)],
    ['an enqueue', (ctx) => ctx.enqueue('other', null, { queue: 'other' })],
  ])('does not count the time that the store takes for %s', async (_, work) => {
    expect(await timeoutAfter(work, { storeDelayMs: 2_000 })).toBe(2_500)
  })

  it('applies to every job of a batch, and allows for merged reports', async () => {
    const work = thrice((ctx) => ctx.progress(1))
    expect(await timeoutAfter(work, { isBatch: true })).toBe(1_950)
  })
})

describe.each(['thread', 'process'] as const)('progressTimeout in a %s', (isolation) => {
  it('survives a slow start and a stalled event loop, and stops a handler that blocks', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'progress-timeout-'))
    const hf = await connect('memory:', { logger: silent })
    onTestFinished(() => hf.close({ deadline: 0 }).then(() => rmSync(folder, { recursive: true })))
    const handlers = [inThread(task, handlerUrl('slow-start.mjs'), { isolation })]
    const worker = await hf.worker({ handlers, concurrency: 1, killGrace: 10 })
    const reports = eventsOf(worker, 'progress')
    const blocked = await hf.enqueue(task, null)
    await rejection(blocked.result())
    expect([(await hf.get(blocked.id))?.lastFailure, reports.length]).toMatchObject([TIMED_OUT, 1])

    // The successor of the killed thread or process has to load the module.
    const reported = nextEvent(worker, 'progress')
    const job = await hf.enqueue(task, join(folder, 'end'))
    await reported
    block(1_000)
    await nextEvent(worker, 'progress')
    writeFileSync(join(folder, 'end'), '')
    expect(await job.result()).toBe('done')
  })
})

describe('the progressTimeout option', () => {
  it('is validated by name, is off at 0, and applies to entities', async () => {
    expect((await rejection(() => defineJob('a', { progressTimeout: -1 }))).message).toContain('progressTimeout')
    expect(defineJob('a', { progressTimeout: 0 }).progressTimeoutMs).toBeUndefined()
    expect(defineEntity('a', { initial: () => 0, progressTimeout: '1s' }).job.progressTimeoutMs).toBe(1_000)
  })

  it('does not fire when a rehearsal skips time', async () => {
    const handler = handle(task, async (_, ctx) => {
      await ctx.sleep('short', 900)
      await ctx.sleep('long', '1h')
      return 'done'
    })
    expect((await rehearse(handler, null)).output).toBe('done')
  })
})
