/** A worker whose code is older than a job leaves the job to the other workers, or dead-letters it. */
import { defineEvent, defineJob, type Holdfast, handle, inThread, type JobHandle, retry } from 'holdfast'
import { expect, it } from 'vitest'
import { z } from 'zod'
import { eventually, gate, within } from '../../../support/event.ts'
import type { SuiteContext } from '../../../support/suites/harness.ts'

const MODULE = new URL('../../../support/handlers/steps/old-event.mjs', import.meta.url)
const { default: oldEventWait } = await import(MODULE.href)
const DAY = { timeout: '1d' } as const

const order = defineJob<string>('order', { workflow: true })
const shipped = defineEvent('shipped', { value: z.enum(['post', 'drone']) })
const newEventWait = handle(order, (key, ctx) => ctx.waitForEvent(shipped, key, DAY))

const orderVersion = (isNew: boolean, effects: string[]) =>
  handle(order, async (kind, ctx) => {
    const step = (name: string) => ctx.step(name, () => void effects.push(name))
    await step(`open ${kind}`)
    if (isNew && (await ctx.patched('review')) && !(await ctx.waitFor('approved', DAY))) return 'refused'
    if (kind === 'payout') await step('pay')
    return 'done'
  })

function reviewVersion(...values: [string, ...string[]]) {
  const job = defineJob('review', { signals: { decision: z.enum(values) } })
  return { job, handlers: [handle(job, (_, ctx) => ctx.waitFor('decision', DAY))] }
}
const [OLD, NEW] = [reviewVersion('yes'), reviewVersion('yes', 'later')]

export function outdatedCodeSuite({ harness }: SuiteContext): void {
  type Handlers = Parameters<Holdfast['runUntilEmpty']>[0]['handlers']

  /** The new worker's only slot is busy until the old worker has released each job. */
  async function runSideBySide(hf: Holdfast, jobs: readonly JobHandle[], old: Handlers, current: Handlers) {
    const [started, released] = [gate(), gate()]
    const busy = handle(defineJob('busy'), () => {
      started.open()
      return released.passed
    })
    await hf.enqueue('busy', null, { priority: 1 })
    await harness().worker(await harness().connect(), { handlers: [...current, busy], concurrency: 1, prefetch: 0 })
    await within(started.passed, 'the busy job')
    await eventually(async () => (await hf.workers()).length > 0, 'the heartbeat')
    const outdated = await harness().worker(hf, { handlers: old })
    for (const { id } of jobs)
      await eventually(async () => (await hf.attempts(id)).some(({ outcome }) => outcome === 'released'), 'the release')
    await outdated.stop()
    released.open()
    return Promise.all(jobs.map((job) => job.result()))
  }

  // Guarantees: M12.
  it('leaves a job inside a guarded part to a worker with the guard', async () => {
    const [hf, effects] = [await harness().connect(), [] as string[]]
    const jobs = [await hf.enqueue(order, 'payout'), await hf.enqueue(order, 'last')]
    await hf.runUntilEmpty({ handlers: [orderVersion(true, effects)] })
    for (const job of jobs) await job.signal('approved', false)
    const results = await runSideBySide(hf, jobs, [orderVersion(false, effects)], [orderVersion(true, effects)])
    expect([results, effects.toSorted()]).toEqual([
      ['refused', 'refused'],
      ['open last', 'open payout'],
    ])
  })

  it('dead-letters such a job after a rollback, and names the replay that continues it', async () => {
    const [hf, effects] = [await harness().connect(), [] as string[]]
    const job = await hf.enqueue(order, 'payout')
    await hf.runUntilEmpty({ handlers: [orderVersion(true, effects)] })
    await job.signal('approved', true)
    await hf.runUntilEmpty({ handlers: [orderVersion(false, effects)] })
    expect(await hf.get(job.id)).toMatchObject({
      dlqCode: 'BAD_STEP',
      lastFailure: { message: expect.stringContaining("replay with fromStep: '~patched/review'") },
    })
    expect(effects).toEqual(['open payout'])
    await hf.replay(job.id, { fromStep: '~patched/review' })
    await hf.runUntilEmpty({ handlers: [orderVersion(false, effects)] })
    expect(effects).toEqual(['open payout', 'pay'])
  })

  it('dead-letters a job whose code has a new step before the guard, and runs that step in the redrive', async () => {
    const [hf, effects] = [await harness().connect(), [] as string[]]
    const version = (names: readonly string[]) =>
      handle(order, async (_, ctx) => {
        for (const name of names) await ctx.step(name, () => void effects.push(name))
        if (await ctx.patched('review')) await ctx.waitFor('approved', DAY)
        await ctx.step('pay', () => void effects.push('pay'))
      })
    const job = await hf.enqueue(order, 'payout')
    await hf.runUntilEmpty({ handlers: [version(['open'])] })
    await job.signal('approved', true)
    const handlers = [version(['open', 'audit'])]
    await hf.runUntilEmpty({ handlers })
    await expect(job.result()).rejects.toThrow('inserted or renamed a step before the guard')
    await hf.redrive(job.id)
    await hf.runUntilEmpty({ handlers })
    expect(effects).toEqual(['open', 'audit', 'pay'])
  })

  it('continues a retry whose guard was in a catch block', async () => {
    const hf = await harness().connect()
    const task = defineJob('task', { retry: retry.immediate(2) })
    const job = await hf.enqueue(task, null)
    const handler = handle(task, async (_, ctx) => {
      if (ctx.attempt > 1) return ctx.step('work', () => 'done')
      if (await ctx.patched('alert')) await ctx.step('alert', () => null)
      throw new Error('unavailable')
    })
    await hf.runUntilEmpty({ handlers: [handler] })
    expect(await job.result()).toBe('done')
  })

  it('continues a replay with a corrected input whose guard was in a catch block', async () => {
    const hf = await harness().connect()
    const handler = handle(order, async (address, ctx) => {
      try {
        const ship = () => (address === '' ? Promise.reject(new Error('no address')) : `shipped to ${address}`)
        return await ctx.step('ship', ship, { retry: retry.none() })
      } catch (error) {
        if (await ctx.patched('alert')) await ctx.step('alert', () => null)
        throw error
      }
    })
    const { id } = await hf.enqueue(order, '')
    await hf.runUntilEmpty({ handlers: [handler] })
    const replay = await hf.replay(id, { resume: true, input: 'Rome', afterHook: 'retry' })
    await hf.runUntilEmpty({ handlers: [handler] })
    expect(await replay.result()).toBe('shipped to Rome')
  })

  it('dead-letters a restarted job that a rollback finds inside a guarded part', async () => {
    const [hf, effects] = [await harness().connect(), [] as string[]]
    const { id } = await hf.enqueue(order, 'payout')
    await hf.runUntilEmpty({ handlers: [handle(order, (_, ctx) => ctx.step('', () => 1))] })
    const restart = await hf.replay(id, { resume: false })
    await hf.runUntilEmpty({ handlers: [orderVersion(true, effects)] })
    await restart.signal('approved', false)
    await hf.runUntilEmpty({ handlers: [orderVersion(false, effects)] })
    expect([(await hf.get(restart.id))?.dlqCode, effects]).toEqual(['BAD_STEP', ['open payout']])
  })

  // Guarantees: M23.
  it("leaves a signal and an event that the sender's schema has accepted to a worker that accepts them", async () => {
    const hf = await harness().connect()
    const [review, waiter] = [await hf.enqueue(OLD.job, null), await hf.enqueue(order, 'a')]
    await hf.runUntilEmpty({ handlers: [...OLD.handlers, newEventWait] })
    await hf.signal(review.id, 'decision', 'later', { job: NEW.job })
    await hf.signal(review.id, 'decision', 'yes', { job: NEW.job })
    await hf.sendEvent(shipped, 'a', 'drone')
    const jobs = [review, waiter, await hf.enqueue(order, 'a')] as JobHandle[]
    const old = [...OLD.handlers, handle(order, oldEventWait)]
    expect(await runSideBySide(hf, jobs, old, [...NEW.handlers, newEventWait])).toEqual(['later', 'drone', 'drone'])
  })

  // Guarantees: M23.
  it.each(['before', 'after'])('keeps a rejected signal that arrives %s the dead letter', async (when) => {
    const hf = await harness().connect()
    const { id } = await hf.enqueue(OLD.job, null)
    if (when === 'after') await hf.runUntilEmpty({ handlers: [handle(OLD.job, (_, ctx) => ctx.step('', () => 1))] })
    await hf.signal(id, 'decision', 'later', { job: NEW.job })
    for (let round = 0; round < 2; round += 1) {
      await hf.redrive({ type: 'review' })
      await hf.runUntilEmpty({ handlers: OLD.handlers })
      await expect(hf.result(id)).rejects.toThrow("accepted the signal 'decision'")
    }
    await hf.redrive({ type: 'review' })
    await hf.runUntilEmpty({ handlers: NEW.handlers })
    expect(await hf.result(id)).toBe('later')
  })

  it('completes a job that never takes the rejected signal', async () => {
    const hf = await harness().connect()
    const { id } = await hf.enqueue(OLD.job, null)
    for (const value of ['yes', 'later']) await hf.signal(id, 'decision', value, { job: NEW.job })
    await hf.runUntilEmpty({ handlers: OLD.handlers })
    expect(await hf.result(id)).toBe('yes')
  })

  it.each([handle(order, oldEventWait), inThread(order, MODULE)])(
    'keeps a rejected event for the redrive, and throws only for an unchecked one ($kind)',
    async (handler) => {
      const hf = await harness().connect()
      const [checked, unchecked] = [await hf.enqueue(order, 'a'), await hf.enqueue(order, 'b')]
      await hf.sendEvent(shipped, 'a', 'drone')
      await hf.sendEvent(defineEvent('shipped'), 'b', 'drone')
      await hf.runUntilEmpty({ handlers: [handler], concurrency: 1 })
      expect(await unchecked.result()).toBe('caught')
      await expect(checked.result()).rejects.toThrow("accepted the event 'shipped/a'")
      await hf.redrive({ type: 'order' })
      await hf.runUntilEmpty({ handlers: [newEventWait] })
      expect(await hf.result(checked.id)).toBe('drone')
    },
  )
}
