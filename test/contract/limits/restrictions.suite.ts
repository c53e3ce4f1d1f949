/** Tests the message with which a worker reads the pauses and rate limits that apply to its unstarted jobs. */
import { expect, it } from 'vitest'
import { changeKeys, HOUR, pauseFor, perHour, QUEUE, setPolicy } from '../../support/keys.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const NONE = { isPaused: false, hasRateLimit: false }
const PAUSED = { ...NONE, isPaused: true }
const RATE_LIMITED = { ...NONE, hasRateLimit: true }

export function restrictionsSuite({ harness }: SuiteContext): void {
  it('reports the pauses and rate limits of a queue and of the listed keys', async () => {
    const raw = await harness().raw()
    const read = (...keys: string[]) => raw.call('queue.restrictions', { queue: QUEUE, keys })
    expect(await read()).toEqual({ queue: NONE, keys: [] })
    await changeKeys(raw, { key: 'a', ...pauseFor(HOUR) }, { key: 'b', rate: perHour(1) }, { key: 'c', maxInFlight: 1 })
    const idleKeys = Array.from({ length: 150 }, (_, index) => `idle${index}`)
    expect(await read('c', ...idleKeys, 'b', 'a')).toEqual({
      queue: NONE,
      keys: [NONE, ...idleKeys.map(() => NONE), RATE_LIMITED, PAUSED],
    })
    await setPolicy(raw, { ...pauseFor(HOUR), maxInFlight: 5, ratePerKey: perHour(1) })
    expect(await read('idle')).toEqual({ queue: PAUSED, keys: [RATE_LIMITED] })
    await setPolicy(raw, { rate: perHour(1), ratePerKey: null })
    await harness().advance(HOUR)
    expect(await read('a')).toEqual({ queue: RATE_LIMITED, keys: [NONE] })
  })
}
