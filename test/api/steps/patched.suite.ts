/** `ctx.patched` sends a job down the old path only if the job has passed the guard under the old code. */
import { defineJob, type Holdfast, handle, inThread, type JobContext, PermanentError, retry } from 'holdfast'
import { expect, it, vi } from 'vitest'
import { retryUntil } from '../../support/event.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'
import { recordWarnings } from '../../support/warnings.ts'

const MODULE = new URL('../../support/handlers/steps/patched.mjs', import.meta.url)
const { before, default: after } = await import(MODULE.href)
const CONFLICTS = new URL('patch-conflicts.mjs', MODULE)
const conflicts = await import(CONFLICTS.href)
const job = defineJob<string>('order')
const DAY = { timeout: '1d' } as const

const deploy = (hf: Holdfast, run: (input: string, ctx: JobContext) => unknown) =>
  hf.runUntilEmpty({ handlers: [handle(job, run)] })

export function patchedSuite({ harness }: SuiteContext): void {
  // Guarantees: M12.
  it.each(['inline', 'thread', 'process'] as const)(
    'runs a guarded step only where it is in order (%s)',
    async (isolation) => {
      const { logger, warnings } = recordWarnings()
      const hf = await harness().connect({ logger })
      const [passed, waiting, raced] = [
        await hf.enqueue(job, 'order'),
        await hf.enqueue(job, 'order'),
        await hf.enqueue(job, 'race'),
      ]
      await hf.signal(passed.id, 'before')
      await deploy(hf, before)
      await hf.signal(raced.id, 'slow', 'slow')
      await deploy(hf, before)
      const fresh = await hf.enqueue(job, 'order')
      const jobs = [passed, waiting, fresh, raced]
      for (const { id } of [waiting, fresh]) await hf.signal(id, 'before')
      for (const { id } of jobs) await hf.signal(id, 'after')
      const handler = isolation === 'inline' ? handle(job, after) : inThread(job, MODULE, { isolation })
      await harness().worker(hf, { handlers: [handler], concurrency: 1 })
      for (const { id } of jobs) {
        await retryUntil(async (see) => see((await hf.get(id))?.state) === 'scheduled', 'the suspension')
        await hf.signal(id, 'last')
      }
      expect(await Promise.all(jobs.map((each) => each.result()))).toEqual([false, true, true, 'fast'])
      expect(JSON.stringify(warnings)).not.toContain('PATCH_CONFLICT')
      for (const { id } of [passed, waiting, fresh]) {
        const names = (await hf.steps(id)).flatMap(({ name, kind }) => (kind === 'step' && name[0] !== '~' ? name : []))
        expect(names).toEqual(id === passed.id ? ['charge'] : ['fraud', 'audit', 'charge'])
        expect((await hf.liveOutput(id)).entries.map(({ value }) => value)).toEqual(['paying', 'charging'])
      }
    },
  )

  // Guarantees: M12.
  it('decides per name in a loop, and keeps the answers in a replay after a failure', async () => {
    const hf = await harness().connect()
    const { id } = await hf.enqueue(job, '')
    await hf.signal(id, 'round:0')
    await deploy(hf, async (_, ctx) => {
      await ctx.step('removed', () => 1)
      for (const round of [0, 1, 2]) await ctx.waitFor(`round:${round}`, DAY)
    })
    const loop = (failsIn: number) => async (_: string, ctx: JobContext) => {
      const answers: boolean[] = []
      for (const round of [0, 1, 2]) {
        answers.push(await ctx.patched('all'), await ctx.patched(`each:${round}`))
        if (round === failsIn) throw new PermanentError('bug')
        await ctx.waitFor(`round:${round}`, DAY)
      }
      return answers
    }
    for (const name of ['round:1', 'round:2']) await hf.signal(id, name)
    await deploy(hf, loop(1))
    const replay = await hf.replay(id, { resume: true, afterHook: 'resume' })
    await deploy(hf, loop(-1))
    expect(await replay.result()).toEqual([false, false, false, false, false, true])
  })

  it.each([
    ['is retrying a step', 1],
    ['ends with the guard', 1],
    ['has passed the guard', 0],
  ])('warns if only another branch supports false (the branch %s)', async (branch, count) => {
    const { logger, warnings } = recordWarnings()
    const hf = await harness().connect({ logger })
    const order = await hf.enqueue(job, '')
    const version = (hasGuard: boolean) => async (_: string, ctx: JobContext) => {
      const pay = async () => {
        await ctx.step('reserve', () => 1)
        const answer = hasGuard && ((await ctx.patched('fraud')) || (count === 0 && (await ctx.patched('audit'))))
        const charge = () => hasGuard || count === 0 || Promise.reject(new Error('unavailable'))
        const charged = branch === 'ends with the guard' ? null : ctx.step('charge', charge)
        // A failure that the handler has not received leaves no checkpoint.
        if (hasGuard || count === 0) await charged
        return answer
      }
      const paid = Promise.allSettled([pay()])
      await ctx.step('pick', () => 1)
      // A step that ends after the wait has begun would delay the suspension.
      if (!hasGuard) await paid
      await ctx.waitFor('packed', DAY)
      return (await paid)[0]
    }
    await deploy(hf, version(false))
    await order.signal('packed')
    await deploy(hf, version(true))
    expect(await order.result()).toMatchObject({ value: false })
    expect(warnings.filter((each) => JSON.stringify(each).includes('PATCH_CONFLICT'))).toHaveLength(count)
  })

  it('decides for each parallel branch', async () => {
    const hf = await harness().connect()
    const branches = (hasGuard: boolean) => (_: string, ctx: JobContext) =>
      Promise.all(
        ['a', 'b'].map(async (name) => {
          await ctx.waitFor(name, DAY)
          const answer = hasGuard && (await ctx.patched(name))
          await ctx.waitFor(`${name}:end`, DAY)
          return answer
        }),
      )
    const order = await hf.enqueue(job, '')
    await hf.signal(order.id, 'b')
    await deploy(hf, branches(false))
    for (const name of ['a', 'a:end', 'b:end']) await hf.signal(order.id, name)
    await deploy(hf, branches(true))
    expect(await order.result()).toEqual([true, false])
  })

  it.each(['inline', 'thread', 'process'] as const)(
    'answers correctly or fails after a removed step or I/O outside a step (%s)',
    async (isolation) => {
      const hf = await harness().connect({ logger: recordWarnings().logger })
      const unclear = [await hf.enqueue(job, 'removed'), await hf.enqueue(job, 'removedLast')]
      const [earlier, parallel] = [await hf.enqueue(job, 'removedEarlier'), await hf.enqueue(job, 'parallel')]
      await deploy(hf, conflicts.before)
      for (const each of [...unclear, earlier]) await each.signal('go')
      const handler = isolation === 'inline' ? handle(job, conflicts.default) : inThread(job, CONFLICTS, { isolation })
      await harness().worker(hf, { handlers: [handler], concurrency: 1 })
      expect(await earlier.result()).toBe(true)
      expect(await (await hf.replay(parallel.id, { resume: true })).result()).toBe(false)
      for (const each of unclear) {
        await expect(each.result()).rejects.toThrow("returned false because the job has stored 'go'")
        expect((await hf.steps(each.id)).map(({ name }) => name)).toEqual(['go', '~patched/fraud'])
        expect(await (await hf.replay(each.id, { resume: true })).result()).toBe(false)
        expect(await (await hf.replay(each.id, { fromStep: 'go' })).result()).toBe(true)
      }
    },
  )

  it('fails a job that a retry on old code has taken past an unfinished guarded step', async () => {
    const { logger, warnings } = recordWarnings()
    const hf = await harness().connect({ logger })
    const order = await hf.enqueue(job, '', { retry: retry.fixed(3, '1h') })
    const check = vi.fn().mockRejectedValueOnce(new Error('unavailable'))
    const version = (hasGuard: boolean) => async (_: string, ctx: JobContext) => {
      if (hasGuard && (await ctx.patched('fraud'))) await ctx.step('check', check)
      await ctx.step('charge', () => 1)
      return ctx.waitFor('shipped', DAY)
    }
    await deploy(hf, version(true))
    await hf.retryNow(order.id)
    await deploy(hf, version(false))
    expect(JSON.stringify(warnings)).toContain('PATCH_CONFLICT')
    await order.signal('shipped', 'done')
    check.mockClear()
    await deploy(hf, version(true))
    await expect(order.result()).rejects.toThrow("has since taken the job to 'charge'")
    expect(check).not.toHaveBeenCalled()
    const replay = await hf.replay(order.id, { resume: true, afterHook: 'resume' })
    await deploy(hf, version(true))
    expect(await replay.result()).toBe('done')
  })

  it.each([true, false])('survives a rollback, without warnings (the guard remains: %s)', async (hasGuard) => {
    const { logger, warnings } = recordWarnings()
    const hf = await harness().connect({ logger })
    const order = await hf.enqueue(job, 'order')
    const version = (answer: boolean | null) => async (_: string, ctx: JobContext) => {
      const isNew = answer ?? (await ctx.patched('fraud'))
      for (const name of ['one', 'two']) await ctx.waitFor(name, DAY)
      return ctx.step('end', () => isNew)
    }
    await deploy(hf, version(null))
    await hf.signal(order.id, 'one')
    await deploy(hf, version(false))
    await hf.signal(order.id, 'two')
    await deploy(hf, version(hasGuard ? null : true))
    expect([await order.result(), warnings]).toEqual([true, []])
  })
}
