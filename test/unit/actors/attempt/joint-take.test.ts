/** Tests a take from named limits while the store replies slowly. */
import { defineLimit } from 'holdfast'
import { expect, test } from 'vitest'
import { JointTake } from '#dist/src/actors/attempt/limits/joint-take.js'
import type { LimitChange } from '#dist/src/backends/protocol/index.js'
import { changeLimit } from '#dist/src/backends/shared/named-limit.js'

const WINDOW_MS = 5_000
const api = defineLimit('api', [{ limit: 10, per: WINDOW_MS }])

const change = (state: string | null, now: number, changes: LimitChange[], resend = false) =>
  changeLimit(state, { id: 'api:', windows: api.windows, changes, resend }, now)

test('renews a grant that has aged during a slow store call, and counts it once', async () => {
  const states = new Map<string, string>()
  const delays = [0, 3_000]
  let now = 1e12
  const send = async ({ id }: { id: string }, each: LimitChange) => {
    now += delays.shift() ?? 80
    const { state, results } = change(states.get(id) ?? null, now, [each])
    states.set(id, state)
    return results[0] as (typeof results)[number]
  }
  const requests = ['api:a', 'api:b'].map((id) => ({ id, windows: api.windows, cost: 10 }))
  const take = new JointTake(requests, { limits: { adjust: send }, clock: { monotonic: () => now } } as never)
  expect(await take.ask(send)).toBe(0)
  expect(take.accept()).toEqual([now - 160, now])
})

test.each([
  { replyMs: [400], calls: 1, ageMs: 400 },
  { replyMs: [3_000, 1, 1], calls: 3, ageMs: 1 },
  { replyMs: [600, 600, 600], calls: 3, ageMs: 600 },
])('takes again once if the reply to a grant is late: $replyMs', async ({ replyMs, calls, ageMs }) => {
  let [stored, now, sent] = [null as string | null, 1e12, 0]
  const send = async (_: unknown, each: LimitChange) => {
    const { state, results } = change(stored, now, [each])
    stored = state
    now += replyMs[sent++] as number
    return results[0] as (typeof results)[number]
  }
  const services = { limits: { adjust: send }, clock: { monotonic: () => now } } as never
  const take = new JointTake([{ id: 'api:', windows: api.windows, cost: 10 }], services)
  expect(await take.ask(send)).toBe(0)
  expect([take.accept(), sent]).toEqual([[now - ageMs], calls])
})
