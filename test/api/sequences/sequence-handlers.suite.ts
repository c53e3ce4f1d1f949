/** Tests handlers that enqueue, invoke or await jobs in a sequence. */
import { handle, inThread, type JobContext } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { eventually } from '../../support/event.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'
import { entry, invalid, runEntries } from '../../support/suites/sequences/jobs.ts'
import { caller, calling, echo } from '../../support/suites/subjobs/jobs.ts'
import { captureWarnings } from '../../support/warnings.ts'

const MODULE = new URL('../../support/handlers/sequenced-children.mjs', import.meta.url)
const { default: addEntries } = await import(MODULE.href)
const describeError = ({ code, message, details }: Record<string, unknown>) => ({ code, message, details })

export function sequenceHandlersSuite(context: SuiteContext): void {
  describe('a handler that adds jobs to a sequence', () => orderTests(context))
  describe('a handler that waits for a job in a sequence', () => deadlockTests(context))
}

function orderTests({ harness }: SuiteContext): void {
  it.each([
    ['inline', 'invoke', handle(caller, addEntries)],
    ['in a thread', 'invoke', inThread(caller, MODULE)],
    ['in a process', 'enqueue', inThread(caller, MODULE, { isolation: 'process' })],
  ])('keeps the key and the call order %s with %s', async (_where, method, handler) => {
    const hf = await harness().connect()
    await hf.enqueue(caller, method)
    await hf.runUntilEmpty({ handlers: [handler], concurrency: 1 })
    expect((await hf.list({ sequence: 'a', state: 'waiting' })).jobs).toHaveLength(2)
    expect(await runEntries(hf)).toEqual(['a1', 'a2', 'a3'])
  })

  it('tells apart the jobs of a retried step that differ only in their sequence', async () => {
    const hf = await harness().connect()
    await hf.enqueue(caller, null)
    const send = async (ctx: JobContext) => {
      for (const sequence of ctx.attempt === 1 ? 'a' : 'ba') await ctx.enqueue(echo, 1, { sequence })
      if (ctx.attempt === 1) throw new Error('retry')
    }
    await hf.runUntilEmpty(calling((ctx) => ctx.step('send', () => send(ctx))))
    expect((await hf.list({ type: 'echo' })).jobs).toMatchObject([{ sequence: 'b' }, { sequence: 'a' }])
  })

  it('appends the sub-jobs of invokeMany, and rejects its concurrency option', async () => {
    const hf = await harness().connect()
    const head = await hf.enqueue(entry, 'a1', { delay: '1h' })
    const job = await hf.enqueue(caller, null)
    const options = calling(async (ctx) => {
      await ctx.invokeMany('all', entry, ['a2', 'a3'], { settle: true })
      return ctx.invokeMany('limited', entry, ['b1'], { concurrency: 1 }).catch(describeError)
    })
    await hf.runUntilEmpty(options)
    expect(await runEntries(hf)).toEqual([])
    await hf.cancel(head.id)
    expect(await runEntries(hf)).toEqual(['a2', 'a3'])
    await harness().worker(hf, options)
    expect(await job.result()).toMatchObject(invalid('sequence', 'combined with concurrency'))
  })
}

function deadlockTests({ harness }: SuiteContext): void {
  it.each([0, 3])('cannot invoke into the sequence of a caller %i levels up', async (depth) => {
    const hf = await harness().connect()
    const job = await hf.enqueue(caller, depth, { sequence: 'a' })
    const options = calling((ctx, left) => {
      if (left === 0) return ctx.invokeMany('back', entry, ['b1', 'a2']).catch(describeError)
      return ctx.invoke('next', caller, Number(left) - 1, { sequence: left === 2 ? 'other' : null })
    })
    await harness().worker(hf, options)
    expect(await job.result()).toMatchObject(invalid('sequence', job.id))
    expect((await hf.list({ type: 'entry' })).jobs).toEqual([])
  })

  it('only gets a warning for a detached call into its own sequence', async () => {
    const { logger, withCode } = captureWarnings()
    const hf = await harness().connect({ logger })
    const { id } = await hf.enqueue(caller, null, { sequence: 'a' })
    await hf.runUntilEmpty(calling((ctx) => void ctx.invoke('later', entry, 'a2', { detached: true })))
    expect([withCode('SEQUENCE_CYCLE'), await runEntries(hf)]).toMatchObject([[{ job_id: id }], ['a2']])
  })

  it('gets a warning if two heads invoke into the sequence of each other', async () => {
    const { logger, withCode } = captureWarnings()
    const hf = await harness().connect({ logger })
    const options = calling((ctx, other) => ctx.invoke('other', echo, 1, { sequence: String(other) }))
    const first = await hf.enqueue(caller, 'b', { sequence: 'a' })
    const second = await hf.enqueue(caller, 'a', { sequence: 'b', delay: '1h' })
    await hf.runUntilEmpty(options)
    expect(withCode('SEQUENCE_DEADLOCK')).toEqual([])
    await hf.retryNow(second.id)
    await hf.runUntilEmpty(options)
    expect(withCode('SEQUENCE_DEADLOCK')).toMatchObject([{ job_id: second.id }])
    await hf.cancel(second.id)
    await harness().worker(hf, options)
    expect(await first.result()).toBe(1)
  })

  it('gets a warning if it awaits the result of a job behind itself', async () => {
    const { logger, withCode } = captureWarnings()
    const hf = await harness().connect({ logger })
    const outsider = await hf.enqueue(caller, null, { sequence: 'b' })
    const head = await hf.enqueue(caller, null, { sequence: 'a' })
    const behind = await hf.enqueue(echo, 1, { sequence: 'a' })
    await harness().worker(hf, { ...calling(async () => await behind.result().catch(() => null)), concurrency: 4 })
    await eventually(async () => withCode('SEQUENCE_DEADLOCK').length > 0, 'the warning')
    expect(withCode('SEQUENCE_DEADLOCK')[0]).toMatchObject({ job_id: head.id, awaited_id: behind.id })
    await hf.cancel(behind.id)
    await Promise.all([head.result(), outsider.result()])
  })
}
