/** What the dashboard says is wrong, from what is known of queues, workers, topics and schedules. */
import type { WorkerInfo } from 'holdfast'
import { expect, test } from 'vitest'
import type { SeriesBucket } from '#dist/src/backends/protocol/index.js'
import { countAttempt, type SeriesOutcome } from '#dist/src/core/series.js'
import type { Verdict } from '#dist/src/dashboard/api.js'
import { type Facts, verdictsOf } from '#dist/src/dashboard/server/overview/findings.js'
import { queueRows, type Situation } from '#dist/src/dashboard/server/queues/queue-rows.js'

const NOW = 1_800_000_000_000
const MINUTE = 60_000
const NONE = { waiting: 0, scheduled: 0, queued: 0, running: 0, retry_wait: 0, completed: 0, cancelled: 0, dlq: 0 }

const worker = (given: Partial<WorkerInfo> = {}): WorkerInfo => ({
  ...{ id: 'w-1', queues: ['mail'], types: ['send'], moreTypes: 0, moreQueues: 0, concurrency: 5, running: 0 },
  ...{ isStopping: false, isAlive: true, lastBeatMs: 1_000, startedAt: NOW - MINUTE, host: 'a', pid: 1 },
  ...{ lanes: ['mail'], moreLanes: 0, nodeVersion: '20.0.0', version: '0.1.0' },
  ...given,
})

const ended = (type: string, outcomes: Partial<Record<SeriesOutcome, number>>): SeriesBucket => {
  const numbers: number[] = []
  for (const [outcome, count] of Object.entries(outcomes) as [SeriesOutcome, number][])
    for (let index = 0; index < count; index += 1) countAttempt(numbers, { outcome, runMs: 5, waitMs: 5 })
  return { at: NOW - MINUTE, points: [{ queue: 'mail', type, numbers }] }
}

interface Given extends Partial<Pick<Facts, 'topics' | 'schedules' | 'workers' | 'minutes'>> {
  readonly queued?: number
  readonly retrying?: number
  readonly dead?: number
  readonly held?: number
  readonly oldestMs?: number
  readonly policy?: Partial<Situation['policies'][number]>
  readonly growth?: number
}

function said(given: Given): readonly Verdict[] {
  const {
    queued = 0,
    retrying = 0,
    oldestMs = 0,
    policy = {},
    growth = null,
    workers = [worker()],
    minutes = [],
  } = given
  const policies = [
    { queue: 'mail', paused: false, maxInFlight: null, rate: null, maxPerKey: null, enqueueRate: null, ...policy },
  ]
  const stats = {
    queue: 'mail',
    paused: false,
    counts: { ...NONE, queued, retry_wait: retrying, dlq: given.dead ?? 0 },
    oldestReadyMs: queued > 0 ? oldestMs : null,
  }
  const queues = queueRows({ nowMs: NOW, queues: [stats], policies, workers, minutes, growth: () => growth })
  return verdictsOf({
    nowMs: NOW,
    queues,
    workers,
    minutes,
    heldBy: ({ running }) => given.held ?? running,
    topics: given.topics ?? [],
    schedules: given.schedules ?? [],
  })
}

const schedule = (given: object): Facts['schedules'][number] => ({
  ...{
    id: 'nightly',
    type: 'report',
    queue: 'mail',
    cron: '0 3 * * *',
    timeZone: 'UTC',
    everyMs: null,
    overlap: 'skip',
  },
  ...{ catchUp: 'latest', isPaused: false, nextAt: NOW + MINUTE, next: [], lastJobId: null, skipped: 0, missed: 0 },
  ...{ lastAt: null, lastSkippedAt: null },
  ...given,
})

const head = (given: object): Facts['topics'] => [
  {
    topic: 'orders',
    partitions: [
      {
        partition: 3,
        depth: 10,
        head: { id: 'orders/1', state: 'retry_wait', ageMs: 9 * MINUTE, ...given },
        owner: null,
        epoch: 1,
      },
    ],
  },
]

const pause = { by: 'anna', reason: 'provider down', since: NOW - 3 * 60 * MINUTE }

test.each<[string, Given, string | null]>([
  ['nothing waits', {}, null],
  ['jobs wait and run', { queued: 9, oldestMs: MINUTE }, null],
  ['a pause that holds nothing up', { policy: { paused: true, pause } }, null],
  [
    'a pause',
    { queued: 8_210, oldestMs: 2 * MINUTE, policy: { paused: true, pause } },
    'warn paused mail: paused for 3 h by anna: “provider down”; 8,210 wait, the oldest for 2 min',
  ],
  [
    'a pause of an earlier release, for long',
    { queued: 1, oldestMs: 120 * MINUTE, policy: { paused: true } },
    'bad paused mail: paused; 1 waits, the oldest for 2 h',
  ],
  ['no worker, for a moment', { queued: 1, oldestMs: 5_000, workers: [] }, null],
  ['no worker', { queued: 212, oldestMs: MINUTE, workers: [] }, 'bad no_worker mail: no live worker; 212 wait'],
  [
    'no worker any more',
    { queued: 212, oldestMs: MINUTE, workers: [worker({ isAlive: false, lastBeatMs: 4 * MINUTE })] },
    'bad no_worker mail: no live worker; w-1 was last heard of 4 min ago; 212 wait',
  ],
  [
    'a release that lacks a handler',
    { queued: 5, oldestMs: 1_000, minutes: [ended('resize', { completed: 1 })] },
    'bad no_handler mail: no live worker has a handler for resize, which ran here within the hour; 5 wait',
  ],
  [
    'a queue that grows',
    { queued: 894, oldestMs: 12 * MINUTE, growth: 4.04 },
    'warn growing mail: grows by 4 a second; 894 wait, the oldest for 12 min',
  ],
  [
    'a queue whose workers are busy with others',
    { queued: 485, oldestMs: MINUTE, workers: [worker({ running: 5 })] },
    'warn crowded_out mail: jobs of other queues hold all 5 slots of its workers; 485 wait, the oldest for 60 s',
  ],
  ['a queue that grows and is young', { queued: 894, oldestMs: 1_000, growth: 4 }, null],
  [
    'most attempts fail',
    { minutes: [ended('send', { completed: 10, failed: 20, dlq: 10 })] },
    'bad failing mail: 30 of 40 attempts failed within 10 min',
  ],
  [
    'all of a few jobs die',
    { dead: 4, minutes: [ended('send', { dlq: 4 })] },
    'warn failing mail: 4 of 4 jobs failed for good within 10 min',
  ],
  ['a few died, and their replays completed', { dead: 4, minutes: [ended('send', { dlq: 4, completed: 4 })] }, null],
  ['some attempts fail', { minutes: [ended('send', { completed: 30, failed: 10 })] }, null],
  [
    'a worker that died at work',
    { workers: [worker({ isAlive: false, running: 2, lastBeatMs: MINUTE })] },
    'warn worker_silent w-1: not heard of for 60 s; the 2 jobs that it ran are taken back by the next worker that starts',
  ],
  [
    'a worker that died at work beside another',
    { workers: [worker(), worker({ id: 'w-2', isAlive: false, running: 1, lastBeatMs: MINUTE })] },
    'warn worker_silent w-2: not heard of for 60 s; the 1 job that it ran is taken back when the leases end',
  ],
  [
    'a worker that died and whose jobs run elsewhere',
    { workers: [worker({ isAlive: false, running: 2 })], held: 0 },
    null,
  ],
  [
    'jobs that failed, and nobody who tries them again',
    { workers: [], retrying: 3 },
    'warn no_worker mail: no live worker; 3 wait for another attempt',
  ],
  ['jobs that failed, and a worker that beats', { retrying: 3 }, null],
  [
    'a head that fails again and again',
    { topics: head({}) },
    'bad head_stuck orders: partition 3 waits for a job that fails again and again since 9 min; 9 wait behind it',
  ],
  ['a head that runs', { topics: head({ state: 'running' }) }, null],
  [
    'a tick that waits',
    { schedules: [schedule({ nextAt: NOW - 5 * MINUTE })] },
    'warn schedule_held nightly: should have run 5 min ago; it waits for its last run to end',
  ],
  [
    'a tick that waits where no worker is',
    { workers: [], schedules: [schedule({ nextAt: NOW - 5 * MINUTE })] },
    'warn schedule_held nightly: should have run 5 min ago; no live worker is there, and only workers start it',
  ],
  [
    'reports a schedule that skipped a tick recently',
    { schedules: [schedule({ skipped: 14, lastSkippedAt: NOW - 5 * MINUTE, lastAt: NOW - MINUTE })] },
    'warn schedule_skipping nightly: skipped a tick 5 min ago because the previous run had not finished; 14 skipped in total',
  ],
  [
    'reports an old skipped tick if the schedule has not run since',
    { schedules: [schedule({ skipped: 1, lastSkippedAt: NOW - 300 * MINUTE, lastAt: NOW - 900 * MINUTE })] },
    'warn schedule_skipping nightly: skipped a tick 5 h ago because the previous run had not finished; 1 skipped in total',
  ],
  [
    'ignores an old skipped tick if the schedule has run since',
    { schedules: [schedule({ skipped: 1, lastSkippedAt: NOW - 300 * MINUTE, lastAt: NOW - MINUTE })] },
    null,
  ],
  ['a schedule that is paused', { schedules: [schedule({ isPaused: true, nextAt: null })] }, null],
])('%s', (_what, given, text) => {
  const lines = said(given).map((verdict) => `${verdict.level} ${verdict.kind} ${verdict.subject}: ${verdict.text}`)
  expect(lines).toEqual(text === null ? [] : [text])
})

test('the worst comes first', () => {
  const topics = [...head({}), ...head({}).map((topic) => ({ ...topic, topic: 'mails' }))]
  const kinds = said({ topics, queued: 5_000, oldestMs: MINUTE, policy: { paused: true, pause } }).map(
    ({ kind, subject }) => `${kind} ${subject}`,
  )
  expect(kinds).toEqual(['head_stuck mails', 'head_stuck orders', 'paused mail'])
})

test.each([
  [17, ['Across 29 queues 17 of 29 attempts failed']],
  [12, []],
])('%i of 29 jobs die, each in a queue of its own', (dead, expected) => {
  const points = Array.from({ length: 29 }).flatMap((_, n) =>
    ended('send', n < dead ? { dlq: 1 } : { completed: 1 }).points.map((point) => ({ ...point, queue: `lane-${n}` })),
  )
  const known = { nowMs: NOW, workers: [], minutes: [{ at: NOW - 2 * MINUTE, points }] }
  const stats = points.map(({ queue }) => ({ queue, paused: false, counts: NONE, oldestReadyMs: null }))
  const queues = queueRows({ ...known, queues: stats, policies: [], growth: () => null })
  const verdicts = verdictsOf({ ...known, queues, heldBy: () => 0, topics: [], schedules: [] })
  expect(verdicts.map(({ subject, text }) => `${subject} ${text.split(' within')[0]}`)).toEqual(expected)
})
