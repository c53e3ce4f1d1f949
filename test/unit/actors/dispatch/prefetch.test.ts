/** Tests the size of a claim and of the prefetch buffer. */
import { describe, expect, it } from 'vitest'
import type { JobActor } from '#dist/src/actors/attempt/job-actor.js'
import { ClaimSizeLimiter } from '#dist/src/actors/dispatch/claim-size.js'
import { Prefetch } from '#dist/src/actors/dispatch/prefetch.js'
import type { ClaimedJob } from '#dist/src/backends/protocol/index.js'

describe('the size of a claim', () => {
  const MB = 1_000_000
  const jobsOf = (count: number, bytes: number): readonly ClaimedJob[] =>
    Array.from({ length: count }, (_, n) => ({ id: `a/${n}`, payload: 'x'.repeat(bytes) }) as ClaimedJob)

  it('is limited by the lease duration, so large inputs mean fewer jobs', () => {
    const load = new ClaimSizeLimiter(2_000)
    expect(load.next(100)).toEqual({ limit: 100, bytes: 524_288 })
    load.recordReply(jobsOf(8, MB), 100)
    expect(load.prefetchMax).toBe(8)
    expect(load.next(100)).toEqual({ limit: 8, bytes: 8_192_000 })
    load.recordReply(jobsOf(8, 100), 100)
    expect(load.next(100).limit).toBe(100)
  })

  it('halves after a slow reply, and warns when a single input is too slow', () => {
    const load = new ClaimSizeLimiter(2_000)
    load.recordReply(jobsOf(4, MB), 900)
    expect(load.next(100)).toEqual({ limit: 2, bytes: 2 * MB })
    load.recordReply(jobsOf(2, MB), 900)
    expect([load.next(100), load.slowInputWarning]).toEqual([{ limit: 1, bytes: MB }, null])
    load.recordReply(jobsOf(1, MB), 1_100)
    expect(load.slowInputWarning).toMatch(/job a\/0 \(1\.0 MB\) took 1100 ms.*lease of 2000 ms/)
    load.recordReply([], 1)
    expect(load.slowInputWarning).toBeNull()
    load.recordReply(jobsOf(1, MB), 10)
    expect(load.next(100).bytes).toBe(MB)
  })
})

describe('the prefetch buffer', () => {
  const prefetchAfter = (durationsMs: readonly number[], limit = 200): Prefetch => {
    const prefetch = new Prefetch(limit)
    for (const ms of durationsMs) prefetch.recordDuration(ms)
    return prefetch
  }

  it('is empty for jobs of 10 ms if it could get their last attempts', () => {
    const prefetch = new Prefetch(200, 'lastAttempts')
    prefetch.recordDuration(10)
    expect(prefetch.targetSize(2)).toBe(0)
  })

  it('is empty without measurements, with slow handlers, or when disabled', () => {
    expect(prefetchAfter([]).targetSize(10)).toBe(0)
    expect(prefetchAfter([80]).targetSize(10)).toBe(0)
    expect(prefetchAfter([0.01], 0).targetSize(10)).toBe(0)
  })

  it('holds as many jobs as the slots can start in 10 ms, up to the limit', () => {
    expect(prefetchAfter([1]).targetSize(10)).toBe(100)
    expect(prefetchAfter([4]).targetSize(2)).toBe(5)
    expect(prefetchAfter([0.001]).targetSize(10)).toBe(200)
  })

  it.each([
    { durationMs: 10, size: 4 },
    { durationMs: 25, size: 4 },
    { durationMs: 26, size: 0 },
  ])('holds $size jobs for four slots after $durationMs ms', ({ durationMs, size }) => {
    const prefetch = new Prefetch(200)
    prefetch.recordDuration(durationMs)
    expect(prefetch.targetSize(4)).toBe(size)
    prefetch.markSlow()
    expect(prefetch.targetSize(4)).toBe(0)
  })

  it('shrinks soon after handlers become slow', () => {
    expect(prefetchAfter([0.1, 0.1, 0.1, 60]).targetSize(10)).toBe(10)
    expect(prefetchAfter([0.1, 0.1, 0.1, 300]).targetSize(10)).toBe(0)
  })

  it('delays the next call until the timer fires or the buffer is half empty', () => {
    const due: (() => void)[] = []
    const timers = { set: (run: () => void) => due.push(run), clear: () => undefined, defer: () => undefined }
    const prefetch = prefetchAfter([0.1], 10)
    for (let count = 0; count < 6; count += 1) prefetch.add({} as JobActor, 0)
    const reported: boolean[] = []
    const rest = (): void => prefetch.delayNextCall(timers, 2, () => reported.push(prefetch.isDelayingCall))
    rest()
    expect(prefetch.isDelayingCall).toBe(true)
    due.pop()?.()
    expect(reported).toEqual([false])
    rest()
    expect(prefetch.isDelayingCall).toBe(true)
    prefetch.take()
    expect(prefetch.isDelayingCall).toBe(false)
  })

  it('returns jobs in order, and removes the ones that have waited too long', () => {
    const prefetch = new Prefetch(3)
    const actors = ['a', 'b', 'c'].map((id) => ({ job: { id } }) as JobActor)
    actors.forEach((actor, index) => {
      prefetch.add(actor, index * 10)
    })
    expect(prefetch.hasRoom(0)).toBe(false)
    expect(prefetch.hasRoom(1)).toBe(true)
    expect(prefetch.take()).toBe(actors[0])
    expect(prefetch.takeBufferedUntil(15)).toEqual([actors[1]])
    expect(prefetch.size).toBe(1)
  })
})
