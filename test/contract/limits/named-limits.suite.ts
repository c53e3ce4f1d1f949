/** Tests named limits on each store. `test/api/limits/named-limits.test.ts` tests backlogs in virtual time. */
import { defineJob, defineLimit, handle, inThread } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { LimitChange, LimitTake } from '#dist/src/backends/protocol/index.js'
import { changeLimit, parseLimitState } from '#dist/src/backends/shared/named-limit.js'
import { expectEventually } from '../../support/expect-eventually.ts'
import takeTwice from '../../support/handlers/takes.mjs'
import { HOUR } from '../../support/keys.ts'
import { seeds } from '../../support/seeds.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const api = defineLimit('api', [{ limit: 10, per: '1h' }])
const call = defineJob('call')
const TAKES = new URL('../../support/handlers/takes.mjs', import.meta.url)
const TIMED_OUT = { code: 'LIMIT_TIMEOUT' }

export function namedLimitsSuite(context: SuiteContext): void {
  describe('named limits', () => clientTests(context))
  describe('the rules of named limits', () => ruleTests(context))
}

function clientTests({ harness }: SuiteContext): void {
  it('grants exactly the limit of each key to concurrent clients', async () => {
    const clients = [await harness().connect(), await harness().connect()]
    for (const key of ['acme', '{}: "é\' /']) {
      const takes = clients.flatMap((hf) => Array.from({ length: 12 }, () => hf.take(api, { key })))
      expect((await Promise.allSettled(takes)).filter(({ status }) => status === 'fulfilled')).toHaveLength(10)
      expect(await clients[0]?.limitUsage(api, { key })).toMatchObject({ key, windows: [{ used: 10 }], waiting: 0 })
    }
  })

  it('treats an integer key like its digits', async () => {
    const hf = await harness().connect()
    for (const key of [0, 0n, '0']) await hf.take([{ limit: api, key }])
    await hf.pauseLimit(api, { key: 0, for: '1h' })
    await expect(hf.take(api, { key: '0' })).rejects.toMatchObject(TIMED_OUT)
    await hf.resumeLimit(api, { key: 0n })
    expect(await hf.limitUsage(api, { key: 0 })).toMatchObject({ key: '0', windows: [{ used: 3 }], pausedUntil: null })
    for (const key of [1.5, Number.NaN, 2 ** 53])
      await expect(hf.take(api, { key })).rejects.toMatchObject({ code: 'INVALID_ARGUMENT', details: { field: 'key' } })
  })

  it('keeps counting when a deployment changes the numbers, and expires an idle key', async () => {
    const hf = await harness().connect()
    await hf.take(api, { cost: 6 })
    await expect(hf.take(defineLimit('api', [{ limit: 6, per: '1h' }]))).rejects.toMatchObject(TIMED_OUT)
    const longer = defineLimit('api', [{ limit: 10, per: '2h' }])
    await expect(hf.take(longer, { cost: 5 })).rejects.toMatchObject(TIMED_OUT)
    await hf.take(longer, { cost: 4 })
    await expect(hf.take(api)).rejects.toMatchObject(TIMED_OUT)
    await harness().advance(3 * HOUR)
    expect(await hf.limitUsage(api)).toBeNull()
  })

  it('pauses and resumes a key, and reports it in the dashboard and the metrics', async () => {
    const hf = await harness().connect()
    await hf.metrics()
    const key = 'acme'
    await (await hf.take(api, { key })).pause('600')
    await hf.pauseLimit(api, { key, for: 1 })
    await expect(hf.take(api, { key })).rejects.toMatchObject(TIMED_OUT)
    const read = async (options: object) =>
      (await hf.dashboard({ authorize: () => 'act', ...options })(new Request('http://localhost/api/queues'))).json()
    expect(await read({})).toMatchObject({ limits: [{ name: 'api', key, pausedUntil: expect.any(Number) }] })
    expect(await read({ redact: () => null })).toMatchObject({ limits: [{ key: '(hidden)' }] })
    await hf.resumeLimit(api, { key })
    await hf.take(api, { key })
    expect(await hf.metrics()).toMatch(/^holdfast_limit_units_total\{.*limit="api".*"taken".*\} 2$/m)
  })

  it.each([
    ['inline', () => handle(call, takeTwice)],
    ['in a thread', () => inThread(call, TAKES)],
    ['in a process', () => inThread(call, TAKES, { isolation: 'process' })],
  ])('suspends a step that waits, and repeats no finished take (%s)', async (_, handler) => {
    const hf = await harness().connect()
    const job = await hf.enqueue(call, null, { maxAttempts: 1 })
    await harness().worker(hf, { handlers: [handler()], concurrency: 1 })
    await expectEventually(() => hf.get(job.id)).toMatchObject({ state: 'scheduled', attempts: 0 })
    expect(await hf.explain(job.id)).toMatchObject({
      limit: { name: 'api', cost: 7, waiting: 7, windows: [{ used: 6 }] },
      summary: expect.stringContaining("waiting for 7 units of the limit 'api'"),
    })
    // Four units are free, but the job is ahead.
    await expect(hf.take(api)).rejects.toMatchObject(TIMED_OUT)
    await harness().advance(HOUR + 1_000)
    expect(await job.result()).toBe(1)
    expect(await hf.limitUsage(api)).toMatchObject({ windows: [{ used: 7 }], waiting: 0 })
    expect(await hf.limitUsage(api, { key: 'acme' })).toMatchObject({ windows: [{ used: 1 }] })
  })
}

function ruleTests({ harness }: SuiteContext): void {
  it.each(seeds(2))('answers random changes like the reference rules (seed %i)', async (seed) => {
    const [raw, random] = [await harness().raw(), new SeededRandom(seed)]
    const below = (max: number): number => Math.floor(random.next() * max)
    const later: LimitChange[] = []
    const nextChange = (): LimitChange => {
      if (below(40) === 0) return below(2) === 0 ? { kind: 'pause', forMs: below(9_000) } : { kind: 'resume' }
      const take: LimitTake = { kind: 'take', cost: 1 + below(8), isUrgent: below(9) === 0, maxWaitMs: below(40_000) }
      return (below(4) > 0 && later.splice(below(3), 1)[0]) || take
    }
    let state: string | null = null
    for (let round = 0; round < 120; round += 1) {
      await harness().advance(below(10) === 0 ? below(9_000) : below(900))
      const windows = [
        { limit: 10 + below(2), perMs: below(20) === 0 ? 3_000 : 2_000 },
        { limit: 70, perMs: 20_000 },
      ]
      const request = { id: 'api:', windows, changes: Array.from({ length: 3 }, nextChange), resend: below(9) === 0 }
      const { results } = await raw.call('limit.change', request)
      const expected = changeLimit(state, request, results[0]?.at ?? 0)
      expect(results).toEqual(expected.results)
      state = expected.state
      results.forEach(({ at, waitMs, ticket }, index) => {
        const change = request.changes[index]
        if (change?.kind !== 'take') return
        if (ticket !== undefined) later.push({ ...change, ticket })
        else if (waitMs === 0) later.push({ kind: 'settle', grantedAt: at, cost: change.cost, actual: below(9) })
      })
    }
    const { records } = await raw.call('limit.list', { id: null, limit: 10 })
    expect(records.map((record) => parseLimitState(record.state))).toEqual([parseLimitState(state)])
  })
}
