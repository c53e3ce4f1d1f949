/** Tests the stored facts behind the overview: expected waits, retried errors and postponed messages. */
import { type DashboardOptions, defineEntity, defineJob, handle, handleEntity, retry } from 'holdfast'
import { expect, it } from 'vitest'
import { retryUntil } from '../../support/event.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const task = defineJob<number>('task', { retry: retry.immediate(3) })

export function overviewSourcesSuite({ harness }: SuiteContext): void {
  it('stores an expected wait independently of the other settings', async () => {
    const [hf, other] = [await harness().connect(), await harness().connect()]
    await hf.setPolicy('default', { expectedWait: '1h', maxInFlight: 1 })
    await hf.setPolicy('default', { maxInFlight: null })
    expect(await other.policies()).toMatchObject([{ queue: 'default', expectedWaitMs: 3_600_000 }])
    await hf.enqueue(task, 0)
    await harness().advance(120_000)
    const noWorker = async () => (await other.findings()).filter(({ kind }) => kind === 'no_worker')
    expect(await noWorker()).toEqual([])
    await hf.setPolicy('default', { expectedWait: null })
    expect([await other.policies(), await noWorker()]).toMatchObject([[], [{ level: 'bad' }]])
    const codes = { '0s': 'INVALID_ARGUMENT', '31d': 'INVALID_ARGUMENT', soon: 'INVALID_DURATION' }
    for (const [expectedWait, code] of Object.entries(codes))
      await expect(hf.setPolicy('default', { expectedWait } as never)).rejects.toMatchObject({
        code,
        details: { field: 'expectedWait' },
      })
  })

  it('lists the errors of retried attempts after their jobs have finished', async () => {
    const hf = await harness().connect()
    await hf.enqueueMany([0, 1, 2, 3].map((input) => ({ job: task, input })))
    const handler = handle(task, (failures, { attempt }) => {
      if (attempt <= failures) throw new Error(attempt === 1 ? `no row ${failures}` : 'status 503')
    })
    await hf.runUntilEmpty({ handlers: [handler] })
    const retried = async (options: DashboardOptions = {}) =>
      (
        await (
          await hf.dashboard({ authorize: () => 'read', ...options })(new Request('http://localhost/api/overview'))
        ).json()
      ).retried
    await retryUntil(async () => (await retried())?.[0].text ?? undefined, 'the search')
    expect(await retried()).toMatchObject([
      { text: 'no row ‹n›', count: 3, isMore: false },
      { text: 'status 503', count: 2, isMore: false },
    ])
    expect(await retried({ redact: () => 'secret' })).toMatchObject([{ text: 'secret' }, { text: 'secret' }])
    expect(await retried({ authorize: () => ({ queues: ['other'] }) })).toBeUndefined()
  })

  it('reports an entity that is blocked by a mismatch', async () => {
    const hf = await harness().connect()
    const cartOf = (version: number) =>
      defineEntity<number, { add: null }>('cart', { initial: () => 0, version, migrate: Number })
    const handlers = [handleEntity(cartOf(1), { add: (_, ctx) => ctx.setTimer('again', '1d', 'add', null) })]
    await hf.entity(cartOf(1), 'k').send('add', null)
    const { id } = await hf.entity(cartOf(2), 'k').send('add', null)
    await harness().advance(120_000)
    await hf.runUntilEmpty({ handlers })
    expect((await hf.findings()).filter(({ kind }) => kind === 'entity_mismatch')).toMatchObject([{ jobId: id }])
  })
}
