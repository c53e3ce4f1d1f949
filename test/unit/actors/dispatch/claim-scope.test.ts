/** Tests what a claim asks for, without a store: its scope, and the candidate queues on a store that scans beside claims. */

import { describe, expect, it } from 'vitest'
import { scopeOfClaim } from '#dist/src/actors/dispatch/claim-scope.js'
import { QueueOrder } from '#dist/src/actors/dispatch/queue-order.js'
import { wantedJobs } from '#dist/src/actors/features/batches/batch-dispatch.js'

describe('the scope of a claim', () => {
  const scope = ({ plan: { starts = 20, ...plan } = {}, offset = 0, batches = null, burst = null } = {}) =>
    scopeOfClaim({
      ...{ freeSlots: 20, candidates: ['a', 'b', 'c'], burst },
      plan: { starts, offset, ...plan },
      wanted: batches === null ? starts : wantedJobs(batches, starts, 20),
    })

  it('fills the free slots from the candidates', () => {
    expect(scope()).toEqual({ queues: ['a', 'b', 'c'], limit: 20, isPrefetching: false, isSharing: false })
  })

  it('is marked as prefetching beyond the free slots', () => {
    expect(scope({ plan: { starts: 21 } })).toMatchObject({ limit: 21, isPrefetching: true })
  })

  it('names a queue that yields after the unknown ones, and does not move the queue of an unaffected handler', () => {
    const turns = { yieldMs: new Map([['a', 500]]), unaffected: new Set(['b']) }
    expect(scope({ plan: { turns } }).queues).toEqual(['c', 'b', 'a'])
  })

  it('names the queue of a reservation first, and continues at the offset', () => {
    expect(scope({ plan: { firstQueues: ['r'] }, offset: 0.5 }).queues).toEqual(['r', 'b', 'c', 'a'])
  })

  it('asks for whole batches, as far as the resources allow', () => {
    const batches = { isFill: false, jobsFor: (slots) => 10 * slots }
    expect(scope({ batches })).toMatchObject({ limit: 200, isPrefetching: false })
    expect(scope({ batches, plan: { starts: 2, maxJobs: 2 } }).limit).toBe(2)
    expect(scope({ batches: { isFill: true, jobsFor: () => 3 } }).limit).toBe(3)
  })

  it.each([
    [1, [20, 20, 20, 20, 20]],
    [2, [10, 10, 20, 20, 20]],
    [100, [1, 1, 2, 4, 8]],
  ])('takes a growing share of a burst among %i workers', (workers, limits) => {
    expect(limits.map((_, claims) => scope({ burst: { workers, claims } }).limit)).toEqual(limits)
  })
})

describe('the candidate queues', () => {
  const ROUND_TRIP_MS = 2
  function start() {
    const clock = { time: 0, monotonic: () => clock.time }
    const order = new QueueOrder({ queues: ['a', 'b', 'c'] }, true, clock)
    const claim = ({ from = null, hadAcks = false, takesMs = ROUND_TRIP_MS, ...reply } = {}) => {
      const sent = order.next(false, false)
      clock.time += takesMs
      order.recordReply(
        sent,
        { jobs: from === null ? [] : [{ queue: from }], more: false, dueInMs: null, ...reply },
        hadAcks,
        takesMs,
      )
      return sent
    }
    return { clock, order, claim }
  }
  const BACKLOG = { from: 'c', more: true, hadAcks: true }

  it('omit empty queues, which a busy worker scans beside its claims and serves first', () => {
    const { clock, claim } = start()
    expect(claim(BACKLOG)).toEqual({ queues: ['a', 'b', 'c'] })
    expect(claim(BACKLOG)).toEqual({ queues: ['c'], scan: [] })
    clock.time += 5
    expect(claim({ ...BACKLOG, readyQueues: ['b'] })).toEqual({ queues: ['c'], scan: ['a', 'b'] })
    expect(claim(BACKLOG).queues).toEqual(['b', 'c'])
  })

  it('put the other queues first after a slow job, even if the last reply was slow too', () => {
    const { clock, claim } = start()
    claim({ ...BACKLOG, takesMs: 300 })
    clock.time += 1_000
    expect(claim(BACKLOG)).toEqual({ queues: ['a', 'b', 'c'] })
  })

  it('are only the hinted queue for an idle worker, which scans if that queue is empty', () => {
    const { clock, order, claim } = start()
    claim()
    order.hint('b')
    expect(claim({ from: 'b' })).toEqual({ queues: ['b'], scan: [] })
    expect(order.nextScanAt).toBe(Number.POSITIVE_INFINITY)
    order.hint('b')
    claim()
    expect(order.nextScanAt).toBeLessThanOrEqual(clock.time)
  })

  it('are scanned while one of their keys waits for a slow rate limit', () => {
    const { clock, claim } = start()
    claim({ ...BACKLOG, throttled: [{ queue: 'b', inMs: 3_600_000 }] })
    clock.time += 5
    expect(claim(BACKLOG)).toEqual({ queues: ['c'], scan: ['a', 'b'] })
  })

  it('keep the due time of a queue that later claims omit', () => {
    const { order, claim } = start()
    claim({ dueInMs: 500 })
    order.hint('b')
    claim({ from: 'b' })
    expect(order.nextDueAt).toBe(500 + ROUND_TRIP_MS)
  })
})
