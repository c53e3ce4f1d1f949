/** Tests which sub-jobs a purge or a removal spares for their callers, and which it deletes. */
import { defineJob, type Holdfast, HoldfastError, handle, type JobContext, PermanentError } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { over } from '../../support/faulty-backend.ts'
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
import { captureWarnings } from '../../support/warnings.ts'

// Guarantees: V9.

const FINISHED = { state: ['completed', 'cancelled', 'dlq'] } as const
const COMPLETED = { state: 'completed' } as const
const PARTS = { queue: 'parts' } as const
const BOTH_QUEUES = { queues: ['default', 'parts'] }
const HOUR = { timeout: '1h' } as const

const part = defineJob<number>('part', PARTS)
const nested = defineJob<number>('nested')

/** The caller invokes a part for each input. The part for input 0 waits for a signal. */
const waitingForPart = (inputs: readonly number[]) => ({
  ...BOTH_QUEUES,
  handlers: [
    handle(caller, (_, ctx) => ctx.invokeMany('parts', part, inputs)),
    handle(part, (input, ctx) => (input === 0 ? ctx.waitFor('go', HOUR) : input)),
  ],
})

/** Each part charges in a step. The part for `UNLUCKY` then fails until the shop is repaired. */
function shop() {
  const state = { isBroken: true, charged: [] as number[] }
  const charge = async (input: number, ctx: JobContext): Promise<number> => {
    await ctx.step('charge', () => state.charged.push(input))
    if (input === UNLUCKY && state.isBroken) throw new PermanentError('out of stock')
    return input
  }
  const handlers = [handle(caller, (_, ctx) => ctx.invokeMany('parts', part, [1, 2, UNLUCKY])), handle(part, charge)]
  return { state, options: { ...BOTH_QUEUES, concurrency: 1, handlers } }
}

const total = async (hf: Holdfast): Promise<number> => (await hf.stats()).total

export function subJobPurgeSuite({ harness }: SuiteContext): void {
  const connect = async () => {
    const { logger, withCode } = captureWarnings()
    return { hf: await harness().connect({ logger }), warnings: () => withCode('PURGE_INCOMPLETE') }
  }

  describe('a purge of sub-jobs', () => {
    it('spares the sub-jobs of a waiting caller over several batches, and names the caller', async () => {
      const { hf, warnings } = await connect()
      const options = waitingForPart(range(206))
      const job = await hf.enqueue(caller, null)
      await hf.runUntilEmpty(options)
      await hf.enqueue(part, 1)
      await hf.runUntilEmpty(options)
      const [waiting = '', first] = await subJobIds(hf, job.id)
      expect(await hf.purge('parts', FINISHED)).toBe(1)
      expect(warnings()).toMatchObject([
        { queue: 'parts', count: 205, job_id: first, caller_id: job.id, msg: expect.stringContaining(job.id) },
      ])
      await hf.signal(waiting, 'go', 0)
      await hf.runUntilEmpty(options)
      expect(await job.result()).toEqual(range(206))
    })

    it('spares a sub-job that finishes during the purge', async () => {
      const worker = await harness().connect()
      const job = await worker.enqueue(caller, null)
      const options = calling((ctx) => ctx.invoke('one', double, 4, PARTS))
      await worker.runUntilEmpty({ ...options, queues: ['default'] })
      const hf = await harness().connect({
        wrap: (backend) =>
          over(backend, {
            call: async (type, request) => {
              if (type === 'queue.purge') await worker.runUntilEmpty({ ...options, queues: ['parts'] })
              return backend.call(type, request)
            },
          }),
      })
      expect(await hf.purge('parts', { state: ['queued', 'completed'] })).toBe(0)
      await worker.runUntilEmpty({ ...options, queues: ['default'] })
      expect(await job.result()).toBe(8)
    })

    it('spares a sub-job whose trigger has not run yet', async () => {
      const { hf } = await connect()
      const job = await hf.enqueue(caller, null)
      await hf.runUntilEmpty(calling((ctx) => ctx.invoke('one', echo, 1, UNSERVED)))
      const ids = await subJobIds(hf, job.id)
      await (await harness().raw()).call('job.cancel', { ids, force: false, retentionMs: null })
      expect(await hf.purge(UNSERVED.queue, FINISHED)).toBe(0)
    })

    it('deletes the sub-jobs of the calls whose results an unfinished caller has stored', async () => {
      const { hf } = await connect()
      const job = await hf.enqueue(caller, null)
      const options = calling(async (ctx) => {
        const stored = [await ctx.invoke('one', double, 1), await ctx.invokeMany('many', double, [2, 3])]
        await ctx.invokeMany('settled', double, [UNLUCKY], { settle: true })
        return [stored, await ctx.waitFor('go', HOUR)]
      })
      await hf.runUntilEmpty(options)
      expect(await hf.purge('default', FINISHED)).toBe(4)
      await hf.signal(job.id, 'go', 'done')
      await hf.runUntilEmpty(options)
      expect(await job.result()).toEqual([[2, [4, 6]], 'done'])
    })

    it('spares the completed and failed sub-jobs of an open dead letter, so a resume repeats no step', async () => {
      const { hf, warnings } = await connect()
      const { state, options } = shop()
      const job = await hf.enqueue(caller, null)
      await hf.runUntilEmpty(options)
      expect(await hf.purge('parts', FINISHED)).toBe(0)
      expect(warnings()).toMatchObject([{ count: 3, caller_id: job.id, msg: expect.stringContaining('dead letter') }])
      state.isBroken = false
      const replay = await hf.replay(job.id, { resume: true })
      await hf.runUntilEmpty(options)
      expect(await replay.result()).toEqual([1, 2, UNLUCKY])
      expect(state.charged).toEqual([1, 2, UNLUCKY])
    })

    it('deletes the sub-jobs whose results an open dead letter has stored, also after large steps', async () => {
      const { hf } = await connect()
      await hf.enqueue(caller, null)
      await hf.runUntilEmpty(
        calling(async (ctx) => {
          for (const index of range(3)) await ctx.step(`large ${index}`, () => 'x'.repeat(250_000))
          await ctx.invoke('one', double, 1)
          throw new PermanentError('failed')
        }),
      )
      expect(await hf.purge('default', COMPLETED)).toBe(1)
    })

    it.each(['replay', 'remove'] as const)('deletes the sub-jobs of a dead letter after its %s', async (method) => {
      const { hf, warnings } = await connect()
      const job = await hf.enqueue(caller, null)
      await hf.runUntilEmpty(shop().options)
      await (method === 'replay' ? hf.replay(job.id, { resume: true, reuseKeys: false }) : hf.remove(job.id))
      expect(await hf.purge('parts', FINISHED)).toBe(3)
      expect(warnings()).toEqual([])
    })

    it('deletes the sub-jobs of a cancelled caller', async () => {
      const { hf } = await connect()
      const job = await hf.enqueue(caller, null)
      await hf.runUntilEmpty(waitingForPart([0, 1]))
      await hf.cancel(job.id)
      expect(await hf.purge('parts', COMPLETED)).toBe(1)
    })

    it('deletes the sub-jobs of a cancelled caller whose record is damaged', async () => {
      const { hf } = await connect()
      const job = await hf.enqueue(caller, null)
      await hf.runUntilEmpty(waitingForPart([0, 1]))
      await hf.cancel(job.id)
      const admin = await harness().connect({
        wrap: (backend) =>
          over(backend, {
            call: (type, request) =>
              type === 'job.get'
                ? Promise.reject(new HoldfastError('STORE_CORRUPT', 'the record is damaged'))
                : backend.call(type, request),
          }),
      })
      expect(await admin.purge('parts', COMPLETED)).toBe(1)
    })

    it('spares the sub-jobs of a nested caller that the failure of a dead letter has cancelled', async () => {
      const { hf, warnings } = await connect()
      const ran: number[] = []
      let isBroken = true
      const handlers = [
        handle(caller, async (_, ctx) => {
          const call = () => ctx.invoke('nested', nested, 0)
          if (!isBroken) return call()
          await ctx.race([call, () => ctx.waitFor('fail', HOUR)])
          throw new PermanentError('failed')
        }),
        handle(nested, (_, ctx) => ctx.invokeMany('parts', part, [0, 1])),
        handle(part, (input, ctx) => (input === 0 && isBroken ? ctx.waitFor('go', HOUR) : ran.push(input) && input)),
      ]
      const options = { ...BOTH_QUEUES, handlers }
      const job = await hf.enqueue(caller, null)
      await hf.runUntilEmpty(options)
      await hf.signal(job.id, 'fail')
      await hf.runUntilEmpty(options)
      await untilAll(hf, await subJobIds(hf, job.id), 'cancelled')
      expect(await hf.purge('parts', COMPLETED)).toBe(0)
      expect(warnings()).toMatchObject([{ count: 1, caller_id: job.id }])
      isBroken = false
      const replay = await hf.replay(job.id, { resume: true })
      await hf.runUntilEmpty(options)
      expect(await replay.result()).toEqual([0, 1])
      expect(ran).toEqual([1, 0])
    })

    it('deletes dead callers together with their sub-jobs at every depth', async () => {
      const { hf, warnings } = await connect()
      const descend = async (level: number, ctx: JobContext): Promise<unknown> => {
        if (level < 0) return level
        if (level === 0) throw new PermanentError('failed')
        return ctx.invokeMany('next', nested, [-1, level - 1], { concurrency: 1 })
      }
      await hf.enqueue(nested, 4)
      await hf.runUntilEmpty({ handlers: [handle(nested, descend)] })
      expect(await hf.purge('default', FINISHED)).toBe(9)
      expect({ total: await total(hf), warnings: warnings() }).toEqual({ total: 0, warnings: [] })
    })

    it('deletes an unfinished caller together with its finished sub-jobs', async () => {
      const { hf, warnings } = await connect()
      await hf.enqueue(caller, null)
      await hf.runUntilEmpty(
        calling((ctx) => Promise.all([ctx.invoke('a', double, 1), ctx.invoke('b', echo, 1, UNSERVED)])),
      )
      expect(await hf.purge('default', { state: ['completed', 'scheduled'] })).toBe(2)
      expect(warnings()).toEqual([])
    })

    it('spares unfinished sub-jobs too, and remove() refuses both kinds until the caller is cancelled', async () => {
      const { hf, warnings } = await connect()
      const job = await hf.enqueue(caller, null)
      await hf.runUntilEmpty(waitingForPart([0, 1]))
      const ids = await subJobIds(hf, job.id)
      const refusal = { code: 'INVALID_STATE', message: expect.stringContaining(`holdfast cancel ${job.id}`) }
      for (const id of ids) await expect(hf.remove(id)).rejects.toMatchObject(refusal)
      expect(await hf.purge('parts', { state: 'scheduled' })).toBe(0)
      expect(warnings()).toMatchObject([{ count: 1, caller_id: job.id }])
      await hf.cancel(job.id)
      for (const id of ids) await hf.remove(id)
      expect(await states(hf, ids)).toEqual([undefined, undefined])
    })

    it('refuses to remove the sub-jobs of an open dead letter, so a redrive repeats no step', async () => {
      const { hf } = await connect()
      const { state, options } = shop()
      const job = await hf.enqueue(caller, null)
      await hf.runUntilEmpty(options)
      for (const id of await subJobIds(hf, job.id))
        await expect(hf.remove(id)).rejects.toMatchObject({ code: 'INVALID_STATE', details: { callerId: job.id } })
      state.isBroken = false
      await hf.redrive(job.id)
      await hf.runUntilEmpty(options)
      expect(state.charged).toEqual([1, 2, UNLUCKY])
    })

    it('removes a dead sub-job whose caller has handled the failure', async () => {
      const { hf } = await connect()
      const job = await hf.enqueue(caller, null)
      await hf.runUntilEmpty(calling((ctx) => ctx.invoke('one', double, UNLUCKY).catch(() => ctx.sleep('rest', '1d'))))
      const ids = await subJobIds(hf, job.id)
      await hf.remove(ids[0] ?? '')
      expect(await states(hf, ids)).toEqual([undefined])
    })

    it('leaves nothing of unfinished callers and their sub-jobs at every depth', async () => {
      const { hf, warnings } = await connect()
      const descend = (level: number, ctx: JobContext): unknown => {
        if (level < 0) return level
        return level === 0 ? ctx.sleep('rest', '1d') : ctx.invokeMany('next', nested, [-1, level - 1])
      }
      await hf.enqueue(nested, 4)
      await hf.runUntilEmpty({ handlers: [handle(nested, descend)] })
      expect(await hf.purge('default', { state: ['scheduled', ...FINISHED.state] })).toBe(9)
      expect({ total: await total(hf), warnings: warnings() }).toEqual({ total: 0, warnings: [] })
    })

    it('reads no job if it finds no sub-job', async () => {
      const types = new Set<string>()
      const hf = await harness().connect({
        wrap: (backend) =>
          over(backend, {
            call: (type, request) => {
              types.add(type)
              return backend.call(type, request)
            },
          }),
      })
      await hf.cancel((await hf.enqueue(echo, 1)).id)
      types.clear()
      expect(await hf.purge('default', FINISHED)).toBe(1)
      expect([...types]).toEqual(['queue.purge'])
    })
  })
}
