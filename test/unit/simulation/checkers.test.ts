/** Tests the invariant checkers: each accepts valid histories and reports the violation in invalid ones. */
import { describe, expect, test } from 'vitest'
import {
  checkFencing,
  checkLifecycle,
  checkLiveness,
  checkNoneLost,
  checkNoneOrphaned,
  checkNoneTaken,
  checkOneJobPerKey,
  checkOneLease,
  checkOutcomesMatch,
  checkPauses,
  checkPunctual,
  checkRunsExplained,
  checkSafety,
  checkTokensUnique,
  type Violation,
} from './checkers.ts'
import type { Fact, Run } from './history.ts'
import {
  cancel,
  complete,
  dead,
  deadLetter,
  ended,
  enqueue,
  enqueueResult,
  grant,
  jump,
  policy,
  progress,
  promote,
  reap,
  release,
  renew,
  retry,
  run,
  start,
  stored,
  token,
} from './written-history.ts'

type Case = readonly [name: string, history: Run]
interface Judged {
  readonly check: (run: Run) => Violation[]
  readonly good: readonly Case[]
  readonly bad: readonly Case[]
}

const facts = (...list: readonly Fact[]): Run => run({ facts: list })
const started = (...list: readonly Fact[]): Run => facts(enqueue(0, 'j'), grant(10, 'j'), ...list)
const over = (...list: readonly Fact[]): Run => started(reap(110, 'j', 10), ...list)
const again = (at: number): Fact => grant(at, 'j', { attempt: 2 })

const JUDGED: Readonly<Record<string, Judged>> = {
  'I1 none lost': {
    check: (history) => checkNoneLost(history),
    good: [
      [
        'accepted, then completed',
        run({
          facts: [enqueue(0, 'j', { ref: 'r' })],
          produced: [enqueueResult('r', 'j')],
          dump: [stored('j', 'completed')],
        }),
      ],
      [
        'an ambiguous call that was never executed',
        run({ produced: [enqueueResult('r', null, { status: 'ambiguous' })] }),
      ],
      [
        'an ambiguous call that was executed',
        run({
          facts: [enqueue(0, 'j', { ref: 'r' })],
          produced: [enqueueResult('r', null, { status: 'ambiguous' })],
          dump: [stored('j', 'completed')],
        }),
      ],
      ['accepted, ended and pruned by policy', run({ produced: [enqueueResult('r', 'j')], pruned: new Set(['j']) })],
    ],
    bad: [
      ['accepted and absent', run({ produced: [enqueueResult('r', 'j')] })],
      [
        'accepted and still queued after the drain',
        run({ produced: [enqueueResult('r', 'j')], dump: [stored('j', 'queued')] }),
      ],
      [
        'created although its caller was told that it failed',
        run({ facts: [enqueue(0, 'j', { ref: 'r' })], produced: [enqueueResult('r', null, { status: 'failed' })] }),
      ],
      ['created for a call that was never made', facts(enqueue(0, 'j', { ref: 'r' }))],
      ['a handler ran for a job that was never enqueued', run({ effects: [start(5, 'j', 5)] })],
    ],
  },
  'I2 one lease': {
    check: checkOneLease,
    good: [
      ['claimed again after a release', started(release(20, 'j', 10), grant(21, 'j'))],
      ['claimed again at the moment of expiry', over(again(110))],
      ['the same lease returned to a resent claim', started(grant(12, 'j', { token: token(10), resend: true }))],
      ['reaped after the expiry that a renewal moved', started(renew(100, 'j', 10), reap(200, 'j', 10), again(201))],
    ],
    bad: [
      ['claimed twice at once', started(again(20))],
      ['claimed while a renewal keeps the lease', started(renew(100, 'j', 10), again(150))],
      ['reaped one millisecond early', started(reap(109, 'j', 10))],
      ['reaped after the first expiry but before the renewed one', started(renew(60, 'j', 10), reap(110, 'j', 10))],
    ],
  },
  'I3 tokens unique': {
    check: checkTokensUnique,
    good: [
      ['epochs grow', over(again(120))],
      ['two jobs share an epoch', facts(enqueue(0, 'a'), enqueue(0, 'b'), grant(10, 'a'), grant(10, 'b'))],
      ['a clock that went back raises the epoch by one', over(grant(50, 'j', { token: token(11), attempt: 2 }))],
      ['a repeated claim gets its lease again', started(grant(12, 'j', { token: token(10), resend: true }))],
    ],
    bad: [
      ['the same token after a reap', over(grant(120, 'j', { token: token(10) }))],
      ['the same epoch under another nonce', over(grant(120, 'j', { token: token(10, 'm') }))],
      ['a smaller epoch', over(grant(120, 'j', { token: token(9) }))],
      ['a current lease returned to a claim that was not repeated', started(grant(12, 'j', { token: token(10) }))],
      ['a token without an epoch', facts(enqueue(0, 'j'), grant(10, 'j', { token: 'w:n.0' }))],
    ],
  },
  'I4 fencing': {
    check: checkFencing,
    good: [
      ['the holder completes', started(complete(20, 'j', 10))],
      ['the holder completes after expiry, before the reaper', started(complete(500, 'j', 10))],
      ['a stale holder is rejected', over(again(120), complete(130, 'j', 10, { ackResult: 'leaseLost' }))],
      [
        'a repeated ack is recognised',
        started(complete(20, 'j', 10), complete(25, 'j', 10, { ackResult: 'alreadyApplied' })),
      ],
      ['an early reaper is rejected', started(reap(50, 'j', 10, { ackResult: 'leaseLost' }))],
      [
        'forced cancellation ends the lease',
        started(cancel(20, 'j', { force: true }), renew(30, 'j', 10, { outcome: 'leaseLost' })),
      ],
    ],
    bad: [
      ['a stale holder completes', over(again(120), complete(130, 'j', 10))],
      ['a stale holder renews', over(again(120), renew(130, 'j', 10))],
      ['a stale holder writes progress', over(again(120), progress(130, 'j', 10))],
      ['a stale reaper takes a newer lease', over(again(120), reap(300, 'j', 10))],
      ['an ack after the release', started(release(20, 'j', 10), complete(30, 'j', 10))],
      ['alreadyApplied for what never was', started(complete(20, 'j', 10, { ackResult: 'alreadyApplied' }))],
      [
        'alreadyApplied for another kind',
        started(release(20, 'j', 10), dead(25, 'j', 10, { ackResult: 'alreadyApplied' })),
      ],
      ['the holder is rejected', started(complete(20, 'j', 10, { ackResult: 'leaseLost' }))],
      ['the holder is told that its job is gone', started(renew(20, 'j', 10, { outcome: 'gone' }))],
    ],
  },
  'I5 lifecycle': {
    check: checkLifecycle,
    good: [
      ['queued, running, completed', run({ ...started(complete(20, 'j', 10)), dump: [stored('j', 'completed')] })],
      [
        'a release uses no attempt',
        run({
          ...started(release(20, 'j', 10), grant(30, 'j'), complete(40, 'j', 30)),
          dump: [stored('j', 'completed')],
        }),
      ],
      [
        'dead-lettered by its deadline while it waited, without a message',
        run({ facts: [enqueue(0, 'j')], dump: [stored('j', 'dlq', { attempts: 0 })] }),
      ],
      [
        'cancelled while it waited to retry',
        run({ ...started(retry(20, 'j', 10), cancel(30, 'j')), dump: [stored('j', 'cancelled')] }),
      ],
      [
        'a repeated claim uses no attempt',
        run({ ...started(grant(12, 'j', { token: token(10), resend: true })), dump: [stored('j', 'running')] }),
      ],
    ],
    bad: [
      ['claimed after it completed', started(complete(20, 'j', 10), again(30))],
      ['completed twice', started(complete(20, 'j', 10), complete(30, 'j', 10))],
      ['cancelled after it completed', started(complete(20, 'j', 10), cancel(30, 'j'))],
      [
        'claimed after its cancellation was requested',
        started(cancel(20, 'j', { outcome: 'requested' }), reap(110, 'j', 10), again(120)),
      ],
      ['cancelled without force while it ran', started(cancel(20, 'j'))],
      ['dead-lettered while it ran', started(deadLetter(20, 'j'))],
      ['promoted after it was cancelled', facts(enqueue(0, 'j'), cancel(5, 'j'), promote(6, 'j'))],
      ['claimed before it was enqueued', facts(grant(10, 'j'))],
      ['an attempt that was not counted', over(grant(120, 'j', { attempt: 1 }))],
      [
        'stored attempts that disagree',
        run({ ...started(complete(20, 'j', 10)), dump: [stored('j', 'completed', { attempts: 2 })] }),
      ],
      [
        'stored as queued after it completed',
        run({ ...started(complete(20, 'j', 10)), dump: [stored('j', 'queued')] }),
      ],
      [
        'stored as completed without an ack',
        run({ facts: [enqueue(0, 'j')], dump: [stored('j', 'completed', { attempts: 0 })] }),
      ],
    ],
  },
  'I10 punctual': {
    check: (history) => checkPunctual(history, { calmFrom: 50, boundMs: 20 }),
    good: [
      ['started when it was due', facts(enqueue(0, 'j', { eligibleAt: 60 }), grant(60, 'j'))],
      ['late, but before the faults ended', facts(enqueue(0, 'j'), grant(49, 'j'))],
      ['due long before the faults ended, started soon afterwards', facts(enqueue(0, 'j'), grant(70, 'j'))],
      [
        'due before the clock of the store went back',
        facts(enqueue(0, 'j', { eligibleAt: 60 }), jump(61, 61), grant(62, 'j', { storeNow: 30 })),
      ],
      ['promoted ahead of its time', facts(enqueue(0, 'j', { eligibleAt: 500 }), promote(60, 'j'), grant(61, 'j'))],
    ],
    bad: [
      ['after its deadline', facts(enqueue(0, 'j', { deadlineAt: 60 }), grant(60, 'j'))],
      ['one millisecond early', facts(enqueue(0, 'j', { eligibleAt: 60 }), grant(59, 'j'))],
      ['a retry before its delay was over', started(retry(20, 'j', 10, { delayMs: 30 }), again(49))],
      [
        'not yet due when the clock of the store went back',
        facts(enqueue(0, 'j', { eligibleAt: 60 }), jump(59, 59), grant(62, 'j', { storeNow: 30 })),
      ],
      ['later than the bound', facts(enqueue(60, 'j'), grant(81, 'j'))],
      ['waiting since before the faults ended and still not taken', facts(enqueue(0, 'j'), grant(71, 'j'))],
    ],
  },
  'I12 one job per key': {
    check: checkOneJobPerKey,
    good: [
      [
        'the second call gets the first id',
        run({
          facts: [enqueue(0, 'a', { key: 'k' }), enqueue(1, 'b', { key: 'k', outcome: 'deduplicated', result: 'a' })],
          produced: [enqueueResult('1', 'a', { key: 'k' }), enqueueResult('2', 'a', { key: 'k' })],
          dump: [stored('a', 'queued', { key: 'k' })],
        }),
      ],
      ['the same key in two queues', facts(enqueue(0, 'a', { key: 'k' }), enqueue(1, 'b', { key: 'k', queue: 'm' }))],
      ['no key, no deduplication', facts(enqueue(0, 'a'), enqueue(1, 'b'))],
      [
        'a key used again after its job was pruned',
        run({ facts: [enqueue(0, 'a', { key: 'k' }), enqueue(9, 'b', { key: 'k' })], pruned: new Set(['a']) }),
      ],
    ],
    bad: [
      ['two jobs created', facts(enqueue(0, 'a', { key: 'k' }), enqueue(1, 'b', { key: 'k' }))],
      ['two jobs stored', run({ dump: [stored('a', 'queued', { key: 'k' }), stored('b', 'queued', { key: 'k' })] })],
      [
        'two callers received different ids',
        run({ produced: [enqueueResult('1', 'a', { key: 'k' }), enqueueResult('2', 'b', { key: 'k' })] }),
      ],
      [
        'a caller received an id that the store does not have under the key',
        run({ facts: [enqueue(0, 'a', { key: 'k' })], produced: [enqueueResult('1', 'b', { key: 'k' })] }),
      ],
    ],
  },
  'I16 liveness': {
    check: (history) => checkLiveness(history, 1_000),
    good: [
      [
        'all ended in time',
        run({ dump: [stored('a', 'completed', { finishedAt: 1_000 }), stored('b', 'dlq', { finishedAt: 5 })] }),
      ],
      ['nothing to do', run({})],
      ['cancelled counts as ended', run({ dump: [stored('a', 'cancelled', { finishedAt: 7 })] })],
    ],
    bad: [
      ['stuck in the queue', run({ dump: [stored('a', 'queued')] })],
      ['running forever', run({ dump: [stored('a', 'completed', { finishedAt: 5 }), stored('b', 'running')] })],
      ['ended after the deadline', run({ dump: [stored('a', 'completed', { finishedAt: 1_001 })] })],
    ],
  },
  'I19 runs explained': {
    check: (history) => checkRunsExplained(history, { faultFree: false }),
    good: [
      ['one lease, one run', run({ ...started(complete(20, 'j', 10)), effects: [start(11, 'j', 10)] })],
      ['a run for each attempt', run({ ...over(again(120)), effects: [start(11, 'j', 10), start(121, 'j', 120, 2)] })],
      [
        'a run of a lease that was returned again later',
        run({
          ...started(grant(12, 'j', { token: token(10), resend: true }), complete(20, 'j', 10)),
          effects: [start(11, 'j', 10)],
        }),
      ],
      ['a lease whose worker died before it ran', started(reap(110, 'j', 10))],
    ],
    bad: [
      ['one lease, two runs', run({ ...started(), effects: [start(11, 'j', 10), start(12, 'j', 10)] })],
      ['a run without a lease', run({ facts: [enqueue(0, 'j')], effects: [start(11, 'j', 10)] })],
      ['a run before its lease', run({ ...started(), effects: [start(9, 'j', 10)] })],
      ['a run under the wrong attempt', run({ ...started(), effects: [start(11, 'j', 10, 2)] })],
      ['one attempt more than max attempts', facts(enqueue(0, 'j'), grant(10, 'j', { attempt: 4, maxAttempts: 3 }))],
    ],
  },
  'I19 without faults': {
    check: (history) => checkRunsExplained(history, { faultFree: true }),
    good: [
      ['exactly one run', run({ ...started(complete(20, 'j', 10)), effects: [start(11, 'j', 10)] })],
      [
        'one more for each retry',
        run({ ...started(retry(20, 'j', 10), again(30)), effects: [start(11, 'j', 10), start(31, 'j', 30, 2)] }),
      ],
      ['cancelled before it ran', facts(enqueue(0, 'j'), cancel(5, 'j'))],
    ],
    bad: [
      ['a lost lease', run({ ...over(again(120)), effects: [start(11, 'j', 10), start(121, 'j', 120, 2)] })],
      [
        'a release for no reason',
        run({ ...started(release(20, 'j', 10), grant(30, 'j')), effects: [start(11, 'j', 10), start(31, 'j', 30)] }),
      ],
      [
        'two runs of one lease',
        run({ ...started(complete(20, 'j', 10)), effects: [start(11, 'j', 10), start(12, 'j', 10)] }),
      ],
    ],
  },
  'I17 pauses': {
    check: checkPauses,
    good: [
      [
        'claimed after the queue was resumed',
        facts(enqueue(0, 'j'), policy(1, true), policy(5, false), grant(10, 'j')),
      ],
      ['another queue is paused', facts(enqueue(0, 'j', { queue: 'm' }), policy(1, true), grant(10, 'j'))],
      [
        'a lease from before the pause is returned again',
        started(policy(11, true), grant(12, 'j', { token: token(10), resend: true }), complete(20, 'j', 10)),
      ],
    ],
    bad: [
      ['claimed while paused', facts(enqueue(0, 'j'), policy(1, true), grant(10, 'j'))],
      ['enqueued and claimed while paused', facts(policy(1, true), enqueue(2, 'j'), grant(10, 'j'))],
      [
        'paused, resumed and paused again',
        facts(enqueue(0, 'j'), policy(1, true), policy(2, false), policy(3, true), grant(10, 'j')),
      ],
    ],
  },
  'I19 no orphans': {
    check: checkNoneOrphaned,
    good: [
      ['run', run({ ...started(), effects: [start(11, 'j', 10)] })],
      ['released without being run', started(release(20, 'j', 10))],
      ['acked before the handler was called', started(dead(20, 'j', 10))],
    ],
    bad: [
      ['left to expire', over()],
      ['never run or acked', started()],
      ['run only under the next lease', run({ ...over(again(120)), effects: [start(121, 'j', 120, 2)] })],
    ],
  },
  'I19 none taken': {
    check: (history) => checkNoneTaken(history, (job) => job === 'timed'),
    good: [
      ['run, ended, run again', run({ effects: [start(11, 'j', 10), ended(19, 'j', 10), start(31, 'j', 30, 2)] })],
      ['two jobs at once', run({ effects: [start(11, 'j', 10), start(12, 'k', 10)] })],
      ['beyond its own timeout', run({ effects: [start(11, 'timed', 10), start(31, 'timed', 30, 2)] })],
    ],
    bad: [
      ['a third time', run({ effects: [start(1, 'j', 1), ended(2, 'j', 1), start(3, 'j', 3), start(4, 'j', 4)] })],
      ['run again while it runs', run({ effects: [start(11, 'j', 10), start(31, 'j', 30, 2)] })],
      [
        'the end of another run',
        run({ effects: [start(11, 'j', 10), ended(12, 'j', 9), start(31, 'j', 30, 2), ended(40, 'j', 10)] }),
      ],
    ],
  },
  'I4 outcomes match': {
    check: checkOutcomesMatch,
    good: [
      ['completed by the run that returned', run({ ...started(complete(20, 'j', 10)), effects: [ended(19, 'j', 10)] })],
      ['a run that threw was retried', run({ ...started(retry(20, 'j', 10)), effects: [ended(19, 'j', 10, 'threw')] })],
      ['a run returned too late', run({ ...started(complete(20, 'j', 10, { ackResult: 'leaseLost' })) })],
    ],
    bad: [
      [
        'completed by a run that threw',
        run({ ...started(complete(20, 'j', 10)), effects: [ended(19, 'j', 10, 'threw')] }),
      ],
      ['completed by a run that never ended', started(complete(20, 'j', 10))],
      [
        'completed by another lease than the one that returned',
        run({ ...over(again(120), complete(130, 'j', 120)), effects: [ended(19, 'j', 10)] }),
      ],
    ],
  },
}

describe.each(Object.entries(JUDGED))('%s', (_name, { check, good, bad }) => {
  test('has at least three good and three bad histories', () => {
    expect(good.length).toBeGreaterThanOrEqual(3)
    expect(bad.length).toBeGreaterThanOrEqual(3)
  })

  test.each(good)('accepts: %s', (_case, history) => {
    expect(check(history)).toEqual([])
  })

  test.each(bad)('rejects: %s', (_case, history) => {
    expect(check(history)).not.toEqual([])
  })
})

test('a violation names the invariant, the job, the time and the observation', () => {
  const stale = over(again(120), complete(130, 'j', 10))
  expect(checkFencing(stale)).toEqual([
    { invariant: 'I4', job: 'j', at: 130, message: 'settle: applied for 10:w:n.0 while 120:w:n.0 holds the job' },
  ])
  expect(checkSafety(stale).map(({ invariant }) => invariant)).toContain('I4')
})
