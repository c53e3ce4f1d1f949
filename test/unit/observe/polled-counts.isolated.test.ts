/**
 * When a store is slow to count, polling returns exact values for small counts and recently cached values for large
 * ones.
 */
import { setImmediate } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { polledCounts } from '#dist/src/client/cached-counts.js'

const DEEP = 100_000

function scene(tookMs: number) {
  let now = 0
  const store = { queued: 50_000, dlq: 1, isFailing: false }
  const requests: number[] = []
  const ask = async (_type: string, { atMost }: { readonly atMost: number }) => {
    requests.push(atMost)
    if (atMost >= DEEP && store.isFailing) throw new Error('no answer')
    if (atMost >= DEEP) now += tookMs
    const counts = { queued: Math.min(store.queued, atMost + 1), dlq: Math.min(store.dlq, atMost + 1) }
    return { queues: [{ queue: 'mail', counts }] }
  }
  const poll = polledCounts({ ask } as never, { monotonic: () => now })
  return async (at: number, change: Partial<typeof store> = {}, atMost = DEEP) => {
    now = at
    Object.assign(store, change)
    const [queue] = await poll({ atMost })
    await setImmediate()
    return [queue?.counts.queued, queue?.counts.dlq, requests.splice(0)]
  }
}

test('refreshes large counts after a delay, and waits for them if none is cached', async () => {
  const at = scene(500)
  expect(await at(0)).toEqual([50_000, 1, [DEEP]])
  expect(await at(5_000, { queued: 49_000, dlq: 2 })).toEqual([50_000, 2, [1_000]])
  expect(await at(10_000)).toEqual([50_000, 2, [1_000, DEEP]])
  expect(await at(11_000)).toEqual([49_000, 2, [1_000]])
  expect(await at(12_000, { dlq: 3_000 })).toEqual([49_000, 3_000, [1_000, DEEP]])
  expect(await at(57_000, { queued: 48_000 })).toEqual([48_000, 3_000, [DEEP]])
  expect(await at(58_000, { queued: 7, dlq: 0 })).toEqual([7, 0, [1_000]])
})

test.each([
  ['a fast store', 1, 50_000, DEEP],
  ['few jobs on a slow connection', 500, 5_000, DEEP],
  ['an unlimited count', 500, 50_000, Number.MAX_SAFE_INTEGER - 1],
])('returns no cached count for %s', async (_name, tookMs, queued, atMost) => {
  const at = scene(tookMs)
  await at(0, { queued }, atMost)
  expect((await at(1_000, { queued: queued + 1 }, atMost))[0]).toBe(queued + 1)
})

test('drops a cached count that could not be refreshed', async () => {
  const at = scene(500)
  await at(0)
  await at(10_000, { isFailing: true })
  await expect(at(11_000)).rejects.toThrow('no answer')
})
