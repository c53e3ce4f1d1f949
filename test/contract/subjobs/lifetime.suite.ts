/** Tests sub-jobs together with cancellation, retention, interrupted enqueues and replays of their caller. */
import { once } from 'node:events'
import { defineJob, type Holdfast, handle, type JobContext } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import { eventually, gate } from '../../support/event.ts'
import { over, withoutHints } from '../../support/faulty-backend.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'
import {
  caller,
  calling,
  double,
  echo,
  range,
  states,
  subJobIds,
  UNLUCKY,
  UNSERVED,
  untilAll,
} from '../../support/suites/subjobs/jobs.ts'

const BOTH_QUEUES = ['default', UNSERVED.queue]

export function subJobLifetimeSuite({ harness }: SuiteContext): void {
  describe('the lifetime of sub-jobs', () => {
    // Guarantees: V6.
    it('cancels a tree of three levels with its root, and creates each hook job once', async () => {
      const hf = await harness().connect()
      const cleanUp = defineJob<unknown>('clean-up', { queue: 'hooks' })
      const node = defineJob<number>('node', { onCancelled: cleanUp })
      const root = await hf.enqueue(node, 0)
      const runningLeaves: string[] = []
      const run = async (depth: number, ctx: JobContext): Promise<unknown> => {
        if (depth < 2) return ctx.invokeMany('next', node, [depth + 1, depth + 1], { concurrency: 2 - depth })
        runningLeaves.push(ctx.jobId)
        await once(ctx.signal, 'abort')
        throw ctx.signal.reason
      }
      await harness().worker(hf, { handlers: [handle(node, run)], concurrency: 4 })
      await eventually(async () => (await hf.list()).jobs.length === 7 && runningLeaves.length === 2, 'two leaves run')
      const ids = (await hf.list()).jobs.map(({ id }) => id)
      await hf.cancel(root.id)
      await untilAll(hf, ids, 'cancelled')
      await eventually(async (see) => see((await hf.list({ queue: 'hooks' })).jobs.length) >= 7, 'the hook jobs exist')
      expect([(await hf.list({ queue: 'hooks' })).jobs.length, runningLeaves.length]).toEqual([7, 2])
    })

    const endings: Readonly<Record<string, (hf: Holdfast, id: string) => Promise<unknown>>> = {
      'is cancelled': (hf, id) => hf.cancel(id),
      'is removed': (hf, id) => hf.remove(id),
      'is dead-lettered': (hf, id) => hf.signal(id, 'end', 'fail'),
      'completes without them': (hf, id) => hf.signal(id, 'end', 'return'),
    }
    for (const [name, end] of Object.entries(endings))
      it(`cancels only the sub-jobs that are not detached when the caller ${name}`, async () => {
        const hf = await harness().connect()
        const { id } = await hf.enqueue(caller, null, { maxAttempts: 1 })
        const options = calling(async (ctx) => {
          const ending = await Promise.race([
            ctx.invokeMany('attached', double, range(3), { concurrency: 1, ...UNSERVED }),
            ctx.invokeMany('detached', double, range(3), { concurrency: 1, detached: true, ...UNSERVED }),
            ctx.waitFor('end', { timeout: '1h' }),
          ])
          if (ending === 'fail') throw new Error('failed')
        })
        await hf.runUntilEmpty(options)
        const groups = new Map((await hf.subJobs(id)).map(({ step, ids }) => [step, ids]))
        const [attached = [], detached = []] = [groups.get('attached'), groups.get('detached')]
        await end(hf, id)
        await hf.runUntilEmpty(options)
        await untilAll(hf, attached, 'cancelled')
        await hf.runUntilEmpty({ ...options, queues: BOTH_QUEUES })
        expect(await states(hf, [...attached, ...detached])).toEqual([
          ...range(3).map(() => 'cancelled'),
          ...range(3).map(() => 'completed'),
        ])
      })

    // Guarantees: V6.
    it('cancels sub-jobs that reach the store after their caller was cancelled', async () => {
      const other = await harness().connect()
      const { id } = await other.enqueue(caller, null)
      const [isEnqueuing, mayEnqueue] = [gate(), gate()]
      const delayEnqueues = (backend: Backend): Backend =>
        over(backend, {
          call: async (type, request) => {
            if (type === 'job.enqueue') isEnqueuing.open()
            if (type === 'job.enqueue') await mayEnqueue.passed
            return backend.call(type, request)
          },
        })
      const hf = await harness().connect({ wrap: delayEnqueues })
      await harness().worker(
        hf,
        calling((ctx) => ctx.invokeMany('all', double, range(3), UNSERVED)),
      )
      await isEnqueuing.passed
      await other.cancel(id, { force: true })
      await other.maintain()
      mayEnqueue.open()
      const ids = await subJobIds(other, id)
      expect(ids).toHaveLength(3)
      await untilAll(other, ids, 'cancelled')
    })

    // Guarantees: V1.
    it('needs no retention, and leaves no job behind with keepCompleted: 0', async () => {
      const hf = await harness().connect({ keepCompleted: 0 })
      await hf.enqueue(caller, null)
      const sums: number[][] = []
      const options = calling(async (ctx) => {
        const first = await ctx.invokeMany('first', double, range(4), UNSERVED)
        sums.push(await ctx.invokeMany('second', double, first, { concurrency: 2 }))
      })
      await hf.runUntilEmpty(options)
      await hf.runUntilEmpty({ ...options, queues: [UNSERVED.queue] })
      await hf.maintain()
      await hf.maintain()
      await hf.runUntilEmpty(options)
      expect(sums).toEqual([[0, 4, 8, 12]])
      await eventually(async (see) => {
        await harness().advance(10_000)
        await hf.maintain()
        return see((await hf.list()).jobs.length) === 0
      }, 'all jobs are deleted')
      const due = await (await harness().raw()).call('dependency.due', { notified: [], forget: [], limit: 10 })
      expect(due).toEqual({ pendingParents: [], polls: [], expiring: [] })
    })

    it('runs a caller in runUntilEmpty if it resumes while an empty claim is in flight', async () => {
      const [isSignalling, isClaimApplied, isConfirmed] = [gate(), gate(), gate()]
      let slowId = ''
      const holdLastClaim = (backend: Backend): Backend =>
        over(withoutHints(backend), {
          call: async (type, request) => {
            if (type === 'job.signal') isSignalling.open()
            if (type === 'job.signal') await isClaimApplied.passed
            const reply = await backend.call(type, request)
            if ('notified' in request && request.notified.length > 0) setImmediate(isConfirmed.open)
            if ('acks' in request && request.acks.some(({ id }) => id === slowId)) {
              isClaimApplied.open()
              await isConfirmed.passed
            }
            return reply
          },
        })
      const hf = await harness().connect({ wrap: holdLastClaim })
      slowId = (await hf.enqueue(echo, null)).id
      const { id } = await hf.enqueue(caller, null)
      const handlers = [
        handle(echo, () => isSignalling.passed),
        handle(caller, (_, ctx) => ctx.invoke('one', double, 1)),
        handle(double, (input) => 2 * input),
      ]
      await hf.runUntilEmpty({ handlers, concurrency: 2 })
      expect(await hf.get(id)).toMatchObject({ state: 'completed', output: 2 })
    })

    /** Suspends a caller of five inputs after the enqueue rate limit has accepted two of them. */
    const interruptEnqueue = async (hf: Holdfast) => {
      await hf.setPolicy(UNSERVED.queue, { enqueueRate: { limit: 2, per: '1h' } })
      const job = await hf.enqueue(caller, null)
      const inputs = range(5)
      const started: number[] = []
      const run = (ctx: JobContext) => ctx.invokeMany('all', double, inputs, UNSERVED)
      const options = { ...calling(run, (input) => started.push(input)), queues: BOTH_QUEUES }
      await hf.runUntilEmpty(options)
      expect([(await hf.get(job.id))?.state, started.sort()]).toEqual(['scheduled', [0, 1]])
      await hf.setPolicy(UNSERVED.queue, { enqueueRate: null })
      await hf.retryNow(job.id)
      return { job, inputs, started, options }
    }

    // Guarantees: V2.
    it('suspends the caller at an enqueue rate limit, and later enqueues only the missing sub-jobs', async () => {
      const hf = await harness().connect({ retention: { queues: { [UNSERVED.queue]: { completed: 0 } } } })
      const { job, started, options } = await interruptEnqueue(hf)
      await hf.maintain()
      await hf.runUntilEmpty(options)
      expect([await job.result(), started.sort()]).toEqual([[0, 2, 4, 6, 8], range(5)])
    })

    it('rejects another number of inputs while sub-jobs remain to be enqueued', async () => {
      const hf = await harness().connect()
      const { job, inputs, options } = await interruptEnqueue(hf)
      inputs.pop()
      await hf.runUntilEmpty(options)
      expect(await hf.get(job.id)).toMatchObject({ state: 'dlq', lastFailure: { code: 'BAD_STEP' } })
    })

    // Guarantees: V2.
    it('ignores the changed values of later runs once all sub-jobs are enqueued', async () => {
      const hf = await harness().connect()
      const job = await hf.enqueue(caller, null)
      const pending = [1, 2, 3, 4]
      await hf.runUntilEmpty(calling((ctx) => ctx.invokeMany('all', double, pending.splice(0, 2))))
      expect(await job.result()).toEqual([2, 4])
    })

    it('reruns only the sub-jobs that did not complete in a replay with resume', async () => {
      const hf = await harness().connect()
      const source = await hf.enqueue(caller, null)
      let third = UNLUCKY
      const started: number[] = []
      const options = calling(
        async (ctx) => [
          await ctx.invoke('one', double, 7),
          await ctx.invokeMany('many', double, [1, 2, third], { concurrency: 1 }),
        ],
        (input) => started.push(input),
      )
      await hf.runUntilEmpty(options)
      const sourceIds = await subJobIds(hf, source.id)
      const failedReplay = await hf.replay(source.id, { resume: true })
      await hf.runUntilEmpty(options)
      third = 3
      const replay = await hf.replay(failedReplay.id, { resume: true })
      await (await harness().raw()).call('job.remove', { ids: [source.id, failedReplay.id, ...sourceIds] })
      await hf.runUntilEmpty(options)
      expect(await replay.result()).toEqual([14, [2, 4, 6]])
      expect(started).toEqual([7, 1, 2, UNLUCKY, UNLUCKY, 3])
      const ids = await subJobIds(hf, replay.id)
      expect(ids.slice(0, 3)).toEqual(sourceIds.slice(0, 3))
      expect(await hf.get(ids[3] ?? '')).toMatchObject({ invokedBy: replay.id, output: 6 })
    })
  })
}
