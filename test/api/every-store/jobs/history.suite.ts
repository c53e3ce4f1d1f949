/** `hf.history()` returns the statistics that workers have reported. */
import { defineJob, handle, retry } from 'holdfast'
import { expect, it } from 'vitest'
import type { SuiteContext } from '../../../support/suites/harness.ts'

const MINUTE = 60_000

export function historySuite({ harness }: SuiteContext): void {
  it('has a point for every interval, by queue and type', async () => {
    harness().freeze()
    const hf = await harness().connect()
    const [send, other] = [defineJob<boolean>('send', { queue: 'mail', retry: retry.immediate(2) }), defineJob('other')]
    for (const succeeds of [true, true, false]) await hf.enqueue(send, succeeds)
    await hf.enqueue(other, null)
    const handlers = [
      handle(send, (succeeds) => succeeds || Promise.reject(new Error('no'))),
      handle(other, () => null),
    ]
    await hf.runUntilEmpty({ handlers })
    const since = harness().now()
    const at = since - (since % MINUTE)
    await harness().advance(MINUTE)
    const percentiles = { p50: expect.any(Number), p95: expect.any(Number) }
    expect(await hf.history({ queue: 'mail', since })).toEqual({
      everyMs: MINUTE,
      points: [
        { at, completed: 2, failed: 2, dead: 1, cancelled: 0, waitMs: percentiles, runMs: percentiles },
        { at: at + MINUTE, completed: 0, failed: 0, dead: 0, cancelled: 0, waitMs: null, runMs: null },
      ],
    })
    expect((await hf.history()).points.map(({ completed }) => completed)).toEqual([...Array(59).fill(0), 3, 0])
    const { everyMs, points } = await hf.history({ type: 'other', since: new Date(0) })
    expect([everyMs, points.length]).toEqual([10 * MINUTE, 8 * 144])
    expect(points.filter(({ completed }) => completed > 0)).toMatchObject([{ completed: 1 }])
    expect((await hf.history({ since: since + 10 * MINUTE })).points).toEqual([])
    await expect(hf.history({ since: 'yesterday' })).rejects.toMatchObject({ code: 'INVALID_INSTANT' })
    await expect(hf.history('mail' as never)).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' })
  })
}
