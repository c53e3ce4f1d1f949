/** Tests of the waiting mechanism, on a fake clock. */
import { beforeEach, describe, expect, test, vi } from 'vitest'
import * as real from './event.ts'
import { expectEventually } from './expect-eventually.ts'
import { installFakeTimers } from './fake-timers.ts'
import { IDLE_MS, RECOVERY_MS, TOTAL_MS, WaitError, waitsOn } from './wait.ts'

const never = new Promise<never>(() => {})

describe('a wait', () => {
  let waits: ReturnType<typeof waitsOn>
  /** Each timer fires this much too late, as in a stalled process. */
  let lateMs = 0

  beforeEach(() => {
    const { set, clear } = installFakeTimers()
    vi.setSystemTime(0)
    lateMs = 0
    // Polls are at least 100 ms apart, so that minutes pass in a few steps.
    const slowly = (run: () => void, delayMs = 0) => set(run, Math.max(100, delayMs) + lateMs)
    waits = waitsOn({ now: Date.now, set: slowly, clear: clear as (timer: unknown) => void, defer: slowly })
  })

  /** Runs the clock until no timer is left, so a wait that keeps polling after its end fails the test. */
  async function outcomeOf(wait: Promise<unknown>): Promise<{ outcome: unknown; atMs: number }> {
    const settled = wait.catch((error: unknown) => error).then((outcome) => ({ outcome, atMs: Date.now() }))
    await vi.runAllTimersAsync()
    return settled
  }

  const failure = (message: string, atMs: unknown) => ({ outcome: new WaitError(message), atMs })
  const countEvery = (ms: number): number => Math.floor(Date.now() / ms)

  test('fails after the idle period, and says what it waited for and last saw', async () => {
    const wait = waits.eventually((see) => see({ done: 3 }).done === 5, 'five jobs')
    expect(await outcomeOf(wait)).toEqual(
      failure('five jobs: no progress for 20000 ms. Last saw: { done: 3 }', IDLE_MS),
    )
  })

  test('outlasts the idle period while the observed value changes', async () => {
    const wait = waits.eventually((see) => see(countEvery(15_000)) === 10 && 'found', 'ten jobs')
    expect(await outcomeOf(wait)).toEqual({ outcome: 'found', atMs: 150_000 })
  })

  test('does not count a repeated value as progress', async () => {
    const wait = waits.eventually((see) => see(countEvery(1_500) % 2) === 2, 'a livelock')
    expect((await outcomeOf(wait)).atMs).toBe(2_000 + IDLE_MS)
  })

  test('ends although new values keep coming', async () => {
    const { outcome, atMs } = await outcomeOf(waits.within(never, 'a livelock', { progress: Date.now }))
    expect([String(outcome), atMs]).toEqual([expect.stringContaining('a livelock: still changing'), TOTAL_MS])
  })

  test('has no total limit if it is unbounded', async () => {
    const wait = waits.eventually((see) => see(countEvery(10_000)) === 30, 'a long run', { isUnbounded: true })
    expect(await outcomeOf(wait)).toEqual({ outcome: true, atMs: 300_000 })
  })

  test('fails if its check never returns', async () => {
    const wait = waits.eventually(() => never, 'a reply')
    expect(await outcomeOf(wait)).toEqual(failure('a reply: no progress for 20000 ms', IDLE_MS))
  })

  test('counts a stall of the process as one tick', async () => {
    lateMs = 2 * IDLE_MS
    const work = new Promise((resolve) => setTimeout(resolve, 10 * IDLE_MS, 'done'))
    expect((await outcomeOf(waits.within(work, 'the work'))).outcome).toBe('done')
  })

  test('for a promise fails one idle period after the last progress', async () => {
    const wait = waits.within(never, 'the backlog', { progress: async () => Math.min(4, countEvery(10_000)) })
    expect(await outcomeOf(wait)).toEqual(
      failure('the backlog: no progress for 20000 ms. Last saw: 4', 41_000 + IDLE_MS),
    )
  })

  test('ends at the first error, unless it retries', async () => {
    const error = new Error('refused')
    const refuse = () => Promise.reject(error)
    expect(await outcomeOf(waits.eventually(refuse, 'a reply'))).toEqual({ outcome: error, atMs: 0 })
    expect(await outcomeOf(waits.within(refuse(), 'a reply'))).toEqual({ outcome: error, atMs: 0 })
    expect(await outcomeOf(waits.retryUntil(refuse, 'a reply'))).toEqual(
      failure('a reply: no progress for 40000 ms. Last saw: Error: refused', RECOVERY_MS),
    )
  })

  test('accepts zero and an empty string as results', async () => {
    expect([await waits.eventually(() => 0, 'zero'), await waits.retryUntil(() => '', 'text')]).toEqual([0, ''])
  })

  test('can report that a promise is still pending', async () => {
    expect((await outcomeOf(waits.isPendingAfter(never, 500))).outcome).toBe(true)
    expect((await outcomeOf(waits.isPendingAfter(Promise.resolve(), 500))).outcome).toBe(false)
  })

  test('keeps real time under fake timers', async () => {
    let polls = 0
    await real.retryUntil(() => ++polls === 2, 'a second poll')
    await expect(real.within(never, 'nothing', { idleMs: 1 })).rejects.toThrow(WaitError)
  })
})

describe('expectEventually', () => {
  test('reads until the matcher accepts the value', async () => {
    let reads = 0
    await expectEventually(() => ++reads).toBe(2)
    await expectEventually(async () => ++reads).not.toBeLessThan(4)
    expect(reads).toBe(4)
  })

  test('names the matcher, and observes only the compared fields', async () => {
    const wait = expectEventually(() => ({ state: 'queued', at: 7 }), { idleMs: 1 }).toMatchObject({ state: 'dlq' })
    await expect(wait).rejects.toThrow(
      "toMatchObject({ state: 'dlq' }): no progress for 1 ms. Last saw: { state: 'queued' }",
    )
  })
})
