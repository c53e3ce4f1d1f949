/** Tests that the store enforces and reports the limits and pauses of concurrency keys, and timed queue pauses. */
import { describe, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { ClaimedJob, Pause, PauseChange } from '#dist/src/backends/protocol/index.js'
import {
  changeKeys,
  claimUpTo,
  completeAll,
  countByKey,
  fill,
  HOUR,
  idsOf,
  KEYLESS,
  keyOf,
  listKeys,
  maintain,
  pauseFor,
  perHour,
  QUEUE,
  setPolicy,
  startAll,
  usageOfKey,
} from '../../support/keys.ts'
import { claim, retryIn, sendAck, stored } from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

/** The store's clock also runs in real time, so a remaining time may be up to a minute shorter than expected. */
function expectAbout(ms: number | null | undefined, expected: number): void {
  expect(ms).toBeGreaterThan(expected - 60_000)
  expect(ms).toBeLessThanOrEqual(expected)
}

const policiesOf = async (raw: Backend) => (await raw.call('queue.policy', { changes: [] })).policies

const IDLE = { waiting: 0, running: 0, oldestReadyMs: null, blockedBy: null, blockedForMs: null, pause: null }

export function keyLimitsSuite(context: SuiteContext): void {
  for (const fair of [false, true]) {
    describe(`key limits in ${fair ? 'a fair' : 'an ordinary'} queue`, () => {
      const open = async (): Promise<Backend> => {
        const raw = await context.harness().raw()
        if (fair) await setPolicy(raw, { fair })
        return raw
      }
      limitTests(context, open)
      keyPauseTests(context, open)
      listTests(context, open)
    })
  }
  // Guarantees: Q5.
  it.each([
    ['more keys are blocked than one claim checks', 270, 2, 1],
    ['a key has more free slots than one claim reads', 90, 60, 100],
  ])('keeps the order within each key when %s', async (_when, keyCount, backlog, maxPerKey) => {
    const raw = await context.harness().raw()
    const keys = Array.from({ length: keyCount }, (_, index) => `t${index}`)
    const each = (count: number) => Object.fromEntries(keys.map((key) => [key, count]))
    await setPolicy(raw, { maxPerKey: 1 })
    const enqueued = [...(await fill(raw, { ...each(2), t0: backlog }))]
    const started = [...(await claimUpTo(raw, 500)).jobs]
    await completeAll(raw, started)
    await setPolicy(raw, { maxPerKey })
    enqueued.push(...(await fill(raw, each(1))))
    for (let round = 0; round < 20 && started.length < enqueued.length; round += 1) {
      const { jobs } = await claimUpTo(raw, 500)
      started.push(...jobs)
      await completeAll(raw, jobs)
    }
    expect(started).toHaveLength(enqueued.length)
    const positionsOf = (key: string) =>
      started.filter((job) => keyOf(job) === key).map(({ id }) => enqueued.indexOf(id))
    const isInOrder = (positions: readonly number[]) =>
      positions.every((at, index) => at > (positions[index - 1] ?? -1))
    expect(keys.filter((key) => !isInOrder(positionsOf(key)))).toEqual([])
  })

  // Workers do not prefetch from a limited queue, so it takes many more claims to drain.
  it.each([
    ['maxPerKey', 1],
    ['maxInFlight', 1],
    ['rate', perHour(1)],
    ['ratePerKey', perHour(1)],
  ])('stops reporting a queue as limited once %s is removed', async (limit, value) => {
    const raw = await context.harness().raw()
    await setPolicy(raw, { [limit]: value })
    await fill(raw, { a: 9, b: 9, c: 1 })
    expect((await claimUpTo(raw, 9)).limited).toEqual([QUEUE])
    await setPolicy(raw, { [limit]: null })
    // The first claim may still have to discard the used tokens of the keys.
    await claimUpTo(raw, 1)
    const { jobs, limited } = await claimUpTo(raw, 9)
    expect([jobs.length, limited]).toEqual([9, undefined])
  })
  describe('timed pauses', () => pauseTests(context))
  describe('key settings', () => settingsTests(context))
}

/** How long a start counts under a limit per hour. */
const COUNTED_MS = HOUR + 3_000

function limitTests({ harness }: SuiteContext, open: () => Promise<Backend>): void {
  it('gives each key its own rate limit, and none to jobs without a key', async () => {
    const raw = await open()
    await setPolicy(raw, { ratePerKey: perHour(2, 3) })
    await fill(raw, { a: 10, b: 10, [KEYLESS]: 10 })
    const first = await claimUpTo(raw, 100)
    expect(countByKey(first.jobs)).toEqual({ a: 3, b: 3, [KEYLESS]: 10 })
    expect(first).toMatchObject({ limited: [QUEUE], throttled: [{ queue: QUEUE, reason: 'KEY_LIMIT_EXCEEDED' }] })
    expectAbout(first.throttled?.[0]?.inMs, HOUR / 2)
    await completeAll(raw, first.jobs)
    await maintain(raw)
    expect(await startAll(raw)).toEqual({})
    await harness().advance(HOUR / 2)
    expect(await startAll(raw)).toEqual({ a: 1, b: 1 })
    await harness().advance(9 * HOUR)
    expect(await startAll(raw)).toEqual({ a: 3, b: 3 })
  })

  it('remembers the used tokens of a key that has no jobs', async () => {
    const raw = await open()
    await setPolicy(raw, { ratePerKey: perHour(2) })
    await fill(raw, { a: 2 })
    await completeAll(raw, (await claimUpTo(raw, 9)).jobs)
    await maintain(raw)
    await setPolicy(raw, { ratePerKey: perHour(2) })
    await fill(raw, { a: 2, b: 2 })
    expect(await startAll(raw)).toEqual({ b: 2 })
  })

  // Guarantees: Q12.
  it('never exceeds the limits of a key under concurrent claims', async () => {
    const raw = await open()
    const workers = [raw, await harness().raw(), await harness().raw(), await harness().raw()]
    await setPolicy(raw, { ratePerKey: perHour(5) })
    await changeKeys(raw, { key: 'b', maxInFlight: 2 }, { key: 'c', paused: true })
    await fill(raw, { a: 20, b: 20, c: 20 })
    const jobs: ClaimedJob[] = []
    for (let round = 0; round < 4; round += 1) {
      const claims = workers.map((worker, n) => claim(worker, { workerId: `w${n}`, limit: 2 }))
      jobs.push(...(await Promise.all(claims)).flat())
    }
    jobs.push(...(await claimUpTo(raw, 50)).jobs)
    expect(countByKey(jobs)).toEqual({ a: 5, b: 2 })
  })

  it('lets an override replace the limits of the queue, upwards and downwards', async () => {
    const raw = await open()
    await setPolicy(raw, { maxPerKey: 3, ratePerKey: perHour(4) })
    await changeKeys(
      raw,
      { key: 'more', maxInFlight: 9, rate: perHour(6) },
      { key: 'fewer', maxInFlight: 1 },
      { key: 'slower', rate: perHour(2) },
      { key: 'queueRate', maxInFlight: 9 },
    )
    await fill(raw, { more: 10, fewer: 10, slower: 10, queueRate: 10, plain: 10 })
    expect(await startAll(raw)).toEqual({ more: 6, fewer: 1, slower: 2, queueRate: 4, plain: 3 })
    const { usage } = await raw.call('queue.policy', { changes: [], usage: [QUEUE] })
    expect(usage[0]?.fullKeys).toEqual(['fewer', 'plain'])
  })

  it('applies an override in a queue without limits, and counts jobs that were already running', async () => {
    const raw = await open()
    await fill(raw, { a: 2 })
    const running = (await claimUpTo(raw, 2)).jobs
    await changeKeys(raw, { key: 'a', maxInFlight: 3 }, { key: 'b', rate: perHour(2) })
    await fill(raw, { a: 9, b: 9, c: 9 })
    expect(await startAll(raw)).toEqual({ a: 1, b: 2, c: 9 })
    await completeAll(raw, running)
    expect(await startAll(raw)).toEqual({ a: 2 })
  })

  it('starts blocked jobs as soon as their limit is raised or removed', async () => {
    const raw = await open()
    await setPolicy(raw, { ratePerKey: perHour(1) })
    await changeKeys(raw, { key: 'a', maxInFlight: 1, rate: perHour(100) }, { key: 'b', rate: perHour(2) })
    await fill(raw, { a: 9, b: 9, c: 9 })
    expect(await startAll(raw)).toEqual({ a: 1, b: 2, c: 1 })
    await changeKeys(raw, { key: 'a', maxInFlight: 4 })
    expect(await startAll(raw)).toEqual({ a: 3 })
    await setPolicy(raw, { ratePerKey: null })
    expect(await startAll(raw)).toEqual({ c: 8 })
    await changeKeys(raw, { key: 'a', maxInFlight: null, rate: null }, { key: 'b', rate: null })
    expect(await startAll(raw)).toEqual({ a: 5, b: 7 })
  })

  it('combines all queue and key limits, and uses tokens only for jobs that start', async () => {
    const raw = await open()
    await setPolicy(raw, { maxInFlight: 3, rate: perHour(9), maxPerKey: 2, ratePerKey: perHour(4) })
    await changeKeys(raw, { key: 'slow', rate: perHour(1) }, { key: 'paused', paused: true })
    await fill(raw, { paused: 9, slow: 9, a: 9, b: 9 })
    const started: ClaimedJob[] = []
    for (let { jobs } = await claimUpTo(raw, 9); jobs.length > 0; { jobs } = await claimUpTo(raw, 9)) {
      expect(jobs.length).toBeLessThanOrEqual(3)
      expect(Math.max(...Object.values(countByKey(jobs)))).toBeLessThanOrEqual(2)
      started.push(...jobs)
      await completeAll(raw, jobs)
    }
    expect(countByKey(started)).toEqual({ slow: 1, a: 4, b: 4 })
    await fill(raw, { fresh: 1 })
    expect(await claimUpTo(raw, 9)).toMatchObject({ jobs: [], throttled: [{ reason: 'RATE_EXCEEDED' }] })
  })

  it('takes a token for a retry', async () => {
    const raw = await open()
    await setPolicy(raw, { ratePerKey: perHour(1) })
    await fill(raw, { a: 1 })
    for (const job of (await claimUpTo(raw, 1)).jobs) await sendAck(raw, retryIn(job, 0))
    expect(await startAll(raw)).toEqual({})
    await harness().advance(COUNTED_MS)
    expect(await startAll(raw)).toEqual({ a: 1 })
  })

  it('shares the limits of a key between its job types', async () => {
    const raw = await open()
    await setPolicy(raw, { ratePerKey: perHour(3) })
    await fill(raw, { a: 2 }, { type: 'mail' })
    await fill(raw, { a: 5 }, { type: 'image' })
    expect(await startAll(raw, { types: ['mail'] })).toEqual({ a: 2 })
    expect(await startAll(raw, { types: ['image'] })).toEqual({ a: 1 })
    await harness().advance(COUNTED_MS)
    expect(await startAll(raw, { types: ['mail'] })).toEqual({})
    expect(await startAll(raw, { types: ['image'] })).toEqual({ a: 3 })
  })

  it("takes no token of the queue's rate limit for a job that the worker does not handle", async () => {
    const raw = await open()
    await setPolicy(raw, { rate: perHour(3) })
    await fill(raw, { a: 2 }, { type: 'image' })
    await fill(raw, { b: 5 }, { type: 'mail' })
    expect(await startAll(raw, { types: ['mail'] })).toEqual({ b: 3 })
  })
}

function keyPauseTests({ harness }: SuiteContext, open: () => Promise<Backend>): void {
  it('skips the backlog of a paused key, and keeps its order and attempts', async () => {
    const raw = await open()
    const early = await fill(raw, { a: 1_200 })
    await changeKeys(raw, { key: 'a', paused: true })
    await fill(raw, { b: 2, [KEYLESS]: 2 })
    const others = await claimUpTo(raw, 50)
    expect(countByKey(others.jobs)).toEqual({ b: 2, [KEYLESS]: 2 })
    expect(others.throttled).toEqual([{ queue: QUEUE, reason: 'KEY_LIMIT_EXCEEDED', inMs: null }])
    const urgent = await fill(raw, { a: 1 }, { priority: 1 })
    await maintain(raw)
    expect(await startAll(raw)).toEqual({})
    await changeKeys(raw, { key: 'a', paused: false })
    const { jobs } = await claimUpTo(raw, 40, { limit: 7 })
    expect(idsOf(jobs)).toEqual([...urgent, ...early.slice(0, 39)])
    expect(new Set(jobs.map(({ attempt }) => attempt))).toEqual(new Set([1]))
  })

  // Guarantees: Q13.
  it('ends a timed pause by itself, and reports the earliest end to the worker', async () => {
    const raw = await open()
    await fill(raw, { a: 2, b: 2 })
    await changeKeys(raw, { key: 'a', ...pauseFor(3 * HOUR) }, { key: 'b', ...pauseFor(HOUR) })
    expectAbout((await claimUpTo(raw, 9)).throttled?.[0]?.inMs, HOUR)
    await harness().advance(HOUR)
    const second = await claimUpTo(raw, 9)
    expect(countByKey(second.jobs)).toEqual({ b: 2 })
    expectAbout(second.throttled?.[0]?.inMs, 2 * HOUR)
    await harness().advance(2 * HOUR)
    expect(await startAll(raw)).toEqual({ a: 2 })
  })

  it('follows a pause that is extended or shortened while jobs wait', async () => {
    const raw = await open()
    await fill(raw, { longer: 1, shorter: 1 })
    await changeKeys(raw, { key: 'longer', ...pauseFor(HOUR) }, { key: 'shorter', paused: true })
    expect(await startAll(raw)).toEqual({})
    await changeKeys(raw, { key: 'longer', ...pauseFor(5 * HOUR) }, { key: 'shorter', ...shortenTo(HOUR) })
    await harness().advance(2 * HOUR)
    expect(await startAll(raw)).toEqual({ shorter: 1 })
  })

  it('keeps the pauses of a queue and of a key independent', async () => {
    const raw = await open()
    await fill(raw, { a: 1, b: 1, c: 1 })
    await changeKeys(raw, { key: 'a', paused: true }, { key: 'b', paused: true })
    await setPolicy(raw, { paused: true })
    await changeKeys(raw, { key: 'b', paused: false })
    expect(await startAll(raw)).toEqual({})
    await setPolicy(raw, { paused: false })
    expect(await startAll(raw)).toEqual({ b: 1, c: 1 })
    await fill(raw, { a: 1 }, { queue: 'other' })
    expect(await startAll(raw, { queues: ['other'] })).toEqual({ a: 1 })
  })

  it('cancels, removes and expires the jobs of a paused key', async () => {
    const raw = await open()
    await changeKeys(raw, { key: 'a', paused: true })
    const [cancelled = '', removed = '', kept] = await fill(raw, { a: 3 })
    const [expired = ''] = await fill(raw, { a: 1 }, { deadlineAt: harness().now() + HOUR })
    expect(await startAll(raw)).toEqual({})
    await raw.call('job.cancel', { ids: [cancelled], force: false, retentionMs: null })
    await raw.call('job.remove', { ids: [removed] })
    await harness().advance(HOUR + 1)
    await maintain(raw)
    expect(await stored(raw, expired)).toMatchObject({ state: 'dlq', dlqCode: 'DEADLINE_EXCEEDED' })
    expect((await usageOfKey(raw, 'a')).waiting).toBe(1)
    await changeKeys(raw, { key: 'a', paused: false })
    expect(idsOf((await claimUpTo(raw, 9)).jobs)).toEqual([kept])
  })
}

function listTests({ harness }: SuiteContext, open: () => Promise<Backend>): void {
  it('lists the jobs and the first blocker of each key', async () => {
    const raw = await open()
    await changeKeys(raw, { key: 'full', maxInFlight: 2, rate: perHour(2) }, { key: 'slow', rate: perHour(1) })
    await changeKeys(raw, { key: 'paused', maxInFlight: 1 }, { key: 'weighted', weight: 2 })
    await fill(raw, { busy: 1, full: 5, paused: 3, slow: 1, [KEYLESS]: 1 })
    await fill(raw, { full: 1, later: 1 }, { delayMs: 9 * HOUR })
    await startAll(raw)
    await changeKeys(raw, { key: 'paused', ...pauseFor(HOUR) })
    await harness().advance(HOUR / 4)
    await fill(raw, { fresh: 2 })
    const keys = await listKeys(raw)
    expect(keys).toMatchObject([
      { ...IDLE, key: 'busy', running: 1, override: null },
      { key: 'fresh', waiting: 2, running: 0, blockedBy: null },
      { key: 'full', waiting: 3, running: 2, blockedBy: 'maxInFlight', blockedForMs: null },
      { key: 'paused', waiting: 2, running: 1, blockedBy: 'paused' },
      { key: 'slow', waiting: 0, running: 1, blockedBy: 'rate', oldestReadyMs: null },
      { ...IDLE, key: 'weighted', override: { maxInFlight: null, rate: null, weight: 2 } },
    ])
    const [, fresh, full, paused, slow] = keys
    expect(fresh?.oldestReadyMs).toBeLessThan(60_000)
    expect(full?.oldestReadyMs).toBeGreaterThanOrEqual(HOUR / 4)
    expectAbout(paused?.blockedForMs, 0.75 * HOUR)
    expectAbout(slow?.blockedForMs, COUNTED_MS - HOUR / 4)
  })

  it('returns named keys in the given order, even if they are idle', async () => {
    const raw = await open()
    await fill(raw, { a: 1, b: 2, c: 3 })
    const reply = await raw.call('key.list', { queue: QUEUE, keys: ['c', 'idle', 'a'], limit: 100, cursor: null })
    expect(reply).toMatchObject({ cursor: null, isPartial: false })
    expect(reply.keys).toMatchObject([
      { key: 'c', waiting: 3 },
      { ...IDLE, key: 'idle', override: null },
      { key: 'a', waiting: 1 },
    ])
  })

  it('pages through every key once', async () => {
    const raw = await open()
    const names = (prefix: string): string[] => Array.from({ length: 9 }, (_, n) => `${prefix}${n}`)
    const oneEach = (keys: readonly string[]) => Object.fromEntries(keys.map((key) => [key, 1]))
    await fill(raw, oneEach([...names('running'), ...names('both')]))
    await startAll(raw)
    await fill(raw, oneEach([...names('waiting'), ...names('both')]))
    await changeKeys(raw, ...[...names('paused'), ...names('both')].map((key) => ({ key, paused: true })))
    const expected = ['both', 'paused', 'running', 'waiting'].flatMap(names)
    for (const limit of [1, 5, 36]) expect((await listKeys(raw, limit)).map(({ key }) => key)).toEqual(expected)
  })

  it('treats any printable text as a key', async () => {
    const raw = await open()
    const keys = ['constructor', '0', 'a b', 'a:b', "a'b", '{a}', 'a,b|c', '%', '*', 'ü😀', '-', 'x'.repeat(256)]
    await fill(raw, Object.fromEntries(keys.map((key) => [key, 2])))
    await changeKeys(raw, ...keys.map((key) => ({ key, maxInFlight: 1 })))
    expect((await claimUpTo(raw, 50)).jobs.map(keyOf).sort()).toEqual(keys.toSorted())
    const listed = await listKeys(raw, 2)
    expect(listed.map(({ key, waiting }) => [key, waiting])).toEqual(keys.toSorted().map((key) => [key, 1]))
  })

  it('lists no idle keys, and serves them again after maintenance', async () => {
    const raw = await open()
    await setPolicy(raw, { ratePerKey: perHour(2) })
    await changeKeys(raw, { key: 'b', weight: 2 }, { key: 'c', ...pauseFor(HOUR) }, { key: 'kept', maxInFlight: 1 })
    await fill(raw, { a: 2, b: 2 })
    await completeAll(raw, (await claimUpTo(raw, 9)).jobs)
    await changeKeys(raw, { key: 'b', weight: null })
    await harness().advance(COUNTED_MS)
    expect(await listKeys(raw)).toMatchObject([{ key: 'kept' }])
    await maintain(raw)
    await fill(raw, { a: 3, c: 3, kept: 3 })
    expect(await startAll(raw)).toEqual({ a: 2, c: 2, kept: 1 })
  })
}

interface PauseTarget {
  change(raw: Backend, change: PauseChange): Promise<unknown>
  read(raw: Backend): Promise<Pause | null>
}

const shortenTo = (forMs: number) =>
  ({ paused: true, pause: { by: null, reason: null, forMs, mayShorten: true } }) as const

const PAUSE_TARGETS: Readonly<Record<string, PauseTarget>> = {
  queue: { change: setPolicy, read: async (raw) => (await policiesOf(raw))[0]?.pause ?? null },
  key: {
    change: (raw, change) => changeKeys(raw, { key: 'a', ...change }),
    read: async (raw) => (await usageOfKey(raw, 'a')).pause,
  },
}

function pauseTests({ harness }: SuiteContext): void {
  // Guarantees: Q13.
  it('ends a timed queue pause by itself, in every reply', async () => {
    const raw = await harness().raw()
    const isPaused = async () => (await raw.call('queue.stats', { queues: [QUEUE] })).queues[0]?.paused
    await fill(raw, { a: 1 })
    await setPolicy(raw, pauseFor(HOUR))
    const { jobs, dueInMs } = await claimUpTo(raw, 1)
    expect([jobs, await isPaused()]).toEqual([[], true])
    expectAbout(dueInMs, HOUR)
    await harness().advance(HOUR)
    expect([await policiesOf(raw), await isPaused()]).toEqual([[], false])
    expect(await startAll(raw)).toEqual({ a: 1 })
  })

  it('keeps the limits of a queue when its timed pause ends', async () => {
    const raw = await harness().raw()
    await fill(raw, { a: 3 })
    await setPolicy(raw, pauseFor(HOUR))
    await setPolicy(raw, { maxInFlight: 2 })
    expectAbout((await claimUpTo(raw, 1)).dueInMs, HOUR)
    await harness().advance(HOUR)
    const [policy] = await policiesOf(raw)
    expect([policy?.paused, policy?.pause, policy?.maxInFlight]).toEqual([false, undefined, 2])
    expect(await startAll(raw)).toEqual({ a: 2 })
  })

  for (const [name, { change, read }] of Object.entries(PAUSE_TARGETS)) {
    it(`replaces the details of a ${name} pause, and keeps its start until it has ended`, async () => {
      const raw = await harness().raw()
      await change(raw, { paused: true, pause: { by: 'ada', reason: 'outage', forMs: HOUR } })
      const { since = 0, ...details } = (await read(raw)) ?? {}
      expect(details).toEqual({ by: 'ada', reason: 'outage', until: since + HOUR })
      await harness().advance(HOUR / 2)
      await change(raw, { paused: true })
      await harness().advance(HOUR)
      expect(await read(raw)).toEqual({ by: null, reason: null, since })
      await change(raw, shortenTo(HOUR))
      await harness().advance(HOUR)
      expect(await read(raw)).toBeNull()
      await change(raw, { paused: true })
      expect((await read(raw))?.since).toBeGreaterThan(since + 2 * HOUR)
    })

    it(`keeps the longer ${name} pause`, async () => {
      const raw = await harness().raw()
      const extend = (reason: string, forMs: number) =>
        change(raw, { paused: true, pause: { by: null, reason, forMs } })
      await extend('first', 2 * HOUR)
      const first = await read(raw)
      expect(first?.reason).toBe('first')
      await extend('shorter', HOUR)
      expect(await read(raw)).toEqual(first)
      await extend('longer', 3 * HOUR)
      expect(await read(raw)).toMatchObject({ reason: 'longer', since: first?.since })
      await change(raw, { paused: true, pause: { by: 'ada', reason: 'manual' } })
      await extend('timed', 9 * HOUR)
      expect(await read(raw)).toEqual({ by: 'ada', reason: 'manual', since: first?.since })
    })
  }
}

function settingsTests({ harness, capabilities }: SuiteContext): void {
  it('merges the changes to a key in order, and keeps the override and the pause apart', async () => {
    const raw = await harness().raw()
    await changeKeys(raw, { key: 'a', maxInFlight: 1, weight: 3 }, { key: 'a', maxInFlight: 2, rate: perHour(5) })
    await changeKeys(raw, { key: 'a', paused: true }, { key: 'a', weight: null })
    const override = { maxInFlight: 2, rate: perHour(5), weight: null }
    expect(await usageOfKey(raw, 'a')).toMatchObject({ override, blockedBy: 'paused', blockedForMs: null })
    await changeKeys(raw, { key: 'a', maxInFlight: null, rate: null })
    expect(await usageOfKey(raw, 'a')).toMatchObject({ override: null, blockedBy: 'paused' })
    await changeKeys(raw, { key: 'a', paused: false }, { key: 'neverPaused', paused: false })
    expect([await listKeys(raw), await policiesOf(raw)]).toEqual([[], []])
  })

  it('merges fair and ratePerKey into the policy, and omits them when they are not set', async () => {
    const raw = await harness().raw()
    const base = { queue: QUEUE, paused: false, maxInFlight: null, rate: null, maxPerKey: null, enqueueRate: null }
    await setPolicy(raw, { fair: true })
    expect(await policiesOf(raw)).toEqual([{ ...base, fair: true }])
    await setPolicy(raw, { ratePerKey: perHour(5, 2) })
    expect(await policiesOf(raw)).toEqual([{ ...base, fair: true, ratePerKey: perHour(5, 2) }])
    await setPolicy(raw, { fair: false })
    expect(await policiesOf(raw)).toEqual([{ ...base, ratePerKey: perHour(5, 2) }])
    await setPolicy(raw, { ratePerKey: null, maxPerKey: 1 })
    expect(await policiesOf(raw)).toEqual([{ ...base, maxPerKey: 1 }])
  })

  it('marks the list of a long backlog as partial, and is exact once the queue is fair', async () => {
    const raw = await harness().raw()
    const query = { queue: QUEUE, keys: null, limit: 100, cursor: null }
    await fill(raw, { a: 10_050, b: 1 })
    const plain = await raw.call('key.list', query)
    expect(plain.isPartial).toBe(true)
    await setPolicy(raw, { fair: true })
    expect((await raw.call('key.list', query)).isPartial).toBe(false)
    expect(await listKeys(raw)).toMatchObject([
      { key: 'a', waiting: 10_000 },
      { key: 'b', waiting: 1 },
    ])
  })

  if (capabilities.durableJobs)
    it('keeps fairness, overrides, pauses and used tokens across a restart', async () => {
      const before = await harness().raw()
      await setPolicy(before, { fair: true, ratePerKey: perHour(2) })
      await changeKeys(before, { key: 'paused', ...pauseFor(HOUR) }, { key: 'single', maxInFlight: 1 })
      await fill(before, { used: 3, paused: 3 })
      expect(await startAll(before)).toEqual({ used: 2 })
      await fill(before, { single: 3, fresh: 3 })
      await harness().restart()
      const after = await harness().raw()
      expect(await policiesOf(after)).toMatchObject([{ fair: true }])
      expect(await startAll(after)).toEqual({ single: 1, fresh: 2 })
    })
}
