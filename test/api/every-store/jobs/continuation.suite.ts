/** Tests a unique job that enqueues its own successor, and the warning for a resent debounced enqueue. */
import { defineJob, type EnqueueOptions, handle, handleBatch } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { losingReplies } from '../../../support/faulty-backend.ts'
import type { SuiteContext } from '../../../support/suites/harness.ts'
import { captureWarnings } from '../../../support/warnings.ts'

const poll = defineJob<number>('poll', { unique: () => 'feed' })
const LAST_ROUND = 3

export function continuationSuite({ harness }: SuiteContext): void {
  async function runChain(options: EnqueueOptions) {
    const { logger, withCode } = captureWarnings()
    const hf = await harness().connect({ logger })
    const rounds: number[] = []
    const { id } = await hf.enqueue(poll, 1)
    const handler = handle(poll, async (round, ctx) => {
      rounds.push(round)
      // The key stays held for the whole chain, so this enqueue from outside never creates a job.
      await hf.enqueue(poll, 100)
      if (round < LAST_ROUND) await ctx.step('continue', () => ctx.enqueue(poll, round + 1, options))
    })
    await hf.runUntilEmpty({ handlers: [handler] })
    return { id, rounds, warnings: withCode('DEDUPLICATED_AGAINST_SELF') }
  }

  describe('a unique job that enqueues its successor', () => {
    it('is deduplicated against itself, with a warning', async () => {
      const { id, rounds, warnings } = await runChain({})
      expect(rounds).toEqual([1])
      expect(warnings).toMatchObject([
        { job_id: id, msg: expect.stringContaining('{ unique: null, debounce: { key, wait: 0 } }') },
      ])
    })

    it.each([{ delay: '1m' }, { runAt: new Date('2100-01-01') }] as const)(
      'is dead-lettered if the successor has %j, and continues after a corrected redrive',
      async (timing) => {
        const hf = await harness().connect()
        const { id } = await hf.enqueue(poll, 1)
        const run = (options: EnqueueOptions) =>
          hf.runUntilEmpty({
            handlers: [handle(poll, (_, ctx) => ctx.step('continue', () => ctx.enqueue(poll, 2, options)))],
          })
        await run(timing)
        const lastFailure = { code: 'INVALID_ARGUMENT', message: expect.stringContaining('Throw Snooze') }
        expect(await hf.get(id)).toMatchObject({ state: 'dlq', attempts: 1, lastFailure })
        await hf.redrive(id)
        await run({ unique: null, debounce: { key: 'feed', wait: '1h' } })
        expect(await hf.findByKey(poll, 'feed')).toMatchObject([{ state: 'scheduled' }])
      },
    )

    it.each<EnqueueOptions>([
      { delay: 0 },
      { runAt: new Date('2020-01-01') },
      { delay: '1m', unique: { key: 'feed', for: '1h' } },
    ])('is only deduplicated with %j', async (options) => {
      const hf = await harness().connect()
      const job = await hf.enqueue(poll, 1, { unique: options.unique })
      await hf.runUntilEmpty({ handlers: [handle(poll, (_, ctx) => ctx.enqueue(poll, 2, options))] })
      expect(await job.result()).toEqual({ id: job.id, deduplicated: true })
    })

    it('continues with the options that the warning names', async () => {
      const { rounds, warnings } = await runChain({ unique: null, debounce: { key: 'feed', wait: 0 } })
      expect(rounds).toEqual([1, 2, 3])
      expect(warnings).toEqual([])
    })

    it('gets the warning for any job of a batch', async () => {
      const { logger, withCode } = captureWarnings()
      const hf = await harness().connect({ logger })
      await hf.enqueue(poll, 1, { unique: 'other' })
      const { id } = await hf.enqueue(poll, 2)
      const handler = handleBatch(poll, async (_, ctx) => void (await ctx.enqueue(poll, 3)), { size: 2 })
      await hf.runUntilEmpty({ handlers: [handler] })
      expect(withCode('DEDUPLICATED_AGAINST_SELF')).toMatchObject([{ job_id: id }])
    })
  })

  it('warns when it resends a debounced enqueue', async () => {
    const { logger, withCode } = captureWarnings()
    let enqueues = 0
    const isLost = (type: string): boolean => type === 'job.enqueue' && ++enqueues % 2 === 1
    const hf = await harness().connect({ logger, wrap: (backend) => losingReplies(backend, isLost) })
    await hf.enqueue(poll, 1)
    expect(withCode('DEBOUNCE_RESENT')).toEqual([])
    await hf.enqueue('save', 1, { debounce: { key: 'a', wait: '1m' } })
    expect(withCode('DEBOUNCE_RESENT')).toMatchObject([{ type: 'save' }])
  })
}
