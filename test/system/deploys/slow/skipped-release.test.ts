/** Runs release 0.7.0, which has batch leases but neither blobs nor encrypted errors, next to the current build. */
import { join } from 'node:path'
import * as current from 'holdfast'
import { describe, expect, onTestFinished, test } from 'vitest'
import { silent } from '../../../support/silent.ts'
import { BlobFolder, large } from '../../../support/suites/blobs/blob-folder.ts'
import { keyed } from '../../../support/suites/codec/workload.ts'
import { CHAOS_STORES } from '../../chaos/stores.ts'
import { useRelease } from '../../stores/released/use-release.ts'
import { describeBatchLeases } from '../batch-lease.suite.ts'

describe('release 0.7.0 and the current build', () => {
  const previousDist = useRelease('0.7.0')

  describeBatchLeases(previousDist)

  test.each(Object.entries(CHAOS_STORES))('a rollback continues a job with encrypted errors on %s', async (_, open) => {
    const store = await open()
    onTestFinished(() => store.stop())
    const connect = async (build: typeof current) => {
      const hf = await build.connect(store.url, { ...keyed(1), logger: silent })
      onTestFinished(() => hf.close())
      const decline = () => Promise.reject(new build.PermanentError('secret', { code: 'DECLINED' }))
      const handler = build.handle(build.defineJob('order'), async (_input, ctx) => {
        const code = await ctx.step('pay', decline, { retry: build.retry.none() }).catch((error) => error.cause.code)
        await ctx.step('report', () => ctx.log.error('secret'))
        return build === current ? decline() : code
      })
      return { hf, work: () => hf.runUntilEmpty({ handlers: [handler] }) }
    }
    const upgraded = await connect(current)
    const { id } = await upgraded.hf.enqueue('order', null)
    await upgraded.work()

    const { hf, work } = await connect(await import(join(previousDist(), 'src/index.js')))
    const lastFailure = { code: 'DECLINED', message: '[encrypted]' }
    expect((await hf.list({ state: 'dlq' })).jobs).toMatchObject([{ id, dlqCode: 'DECLINED', lastFailure }])
    expect(await hf.logs(id)).toMatchObject([{ level: 'error', msg: '[encrypted]' }])
    const replay = await hf.replay(id, { fromStep: 'report' })
    await work()
    expect(await hf.result(replay.id)).toBe('DECLINED')
    expect((await hf.steps(replay.id))[0]?.failure).toMatchObject(lastFailure)
    expect((await upgraded.hf.steps(replay.id))[0]?.failure?.message).toBe('secret')
  })

  test.each([{}, keyed(1)])('an earlier worker leaves a job whose input or signal is a blob (%#)', async (options) => {
    const { blobs, path } = new BlobFolder()
    const seen: unknown[] = []
    const open = async (build: typeof current) => {
      const hf = await build.connect(`sqlite:${path}/jobs.db`, {
        ...options,
        ...(build === current && { blobs }),
        logger: silent,
      })
      onTestFinished(() => hf.close())
      const handler = build.handle(build.defineJob('order'), async (input, ctx) =>
        seen.push(input ?? (await ctx.waitFor('go', { timeout: '1h' }))),
      )
      return { hf, work: () => hf.runUntilEmpty({ handlers: [handler] }) }
    }
    const { hf, work } = await open(current)
    const jobs = [await hf.enqueue('order', large('a')), await hf.enqueue('order', null)] as const
    await hf.signal(jobs[1].id, 'go', large('a'))
    await (await open(await import(join(previousDist(), 'src/index.js')))).work()
    expect(seen).toEqual([])
    for (const { id } of jobs) await hf.retryNow(id)
    await work()
    expect(seen).toEqual([large('a'), large('a')])
  })
})
