/** Tests enqueueing: defaults, run times, validation and ids. */
import { runInNewContext } from 'node:vm'
import { describe, expect, it } from 'vitest'
import { codeOf, rejection } from '../../support/event.ts'
import { claim, claimResultOf } from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const HOUR = 3_600_000

export function jobEnqueueSuite({ harness }: SuiteContext): void {
  describe('job enqueue', () => {
    // Guarantees: J9.
    it('applies the documented defaults to a job without options', async () => {
      const hf = await harness().connect()
      const before = harness().now()
      const handle = await hf.enqueue('greet', { name: 'World' })
      const after = harness().now()
      const job = await hf.get(handle.id)
      expect(handle.deduplicated).toBe(false)
      expect(handle.id).toMatch(/^default\/[0-9A-HJKMNP-TV-Z]{26}$/)
      expect(job).toMatchObject({
        id: handle.id,
        type: 'greet',
        queue: 'default',
        state: 'queued',
        priority: 0,
        attempts: 0,
        maxAttempts: 7,
        crashes: 0,
        maxCrashes: 3,
        deadlineAt: null,
        timeoutMs: null,
        idempotencyKey: null,
        replayOf: null,
        metadata: null,
        traceId: null,
        workerId: null,
        leaseExpiresAt: null,
        startedAt: null,
        finishedAt: null,
        lastFailure: null,
        dlqCode: null,
        cancelRequested: false,
        input: { name: 'World' },
        hasOutput: false,
      })
      expect(job?.createdAt).toBe(job?.runAt)
      expect(job?.createdAt).toBeGreaterThanOrEqual(Math.floor(before))
      expect(job?.createdAt).toBeLessThanOrEqual(Math.ceil(after))
      expect(await hf.attempts(handle.id)).toEqual([])
    })

    it('stores the given options', async () => {
      const hf = await harness().connect()
      const deadline = harness().now() + HOUR
      const { id } = await hf.enqueue('greet', [1], {
        queue: 'mail',
        priority: -2,
        deadline,
        timeout: '30s',
        maxAttempts: 4,
        maxCrashes: 9,
        metadata: { tenant: 'a', nested: { list: [1, null] } },
        traceId: 'trace-1',
      })
      expect(await hf.get(id)).toMatchObject({
        queue: 'mail',
        priority: -2,
        deadlineAt: Math.round(deadline),
        timeoutMs: 30_000,
        maxAttempts: 4,
        maxCrashes: 9,
        metadata: { tenant: 'a', nested: { list: [1, null] } },
        traceId: 'trace-1',
      })
    })

    it('accepts common forms of timestamps and metadata, and rejects metadata that JSON would lose', async () => {
      const hf = await harness().connect()
      const at = Date.UTC(2100, 0, 31, 8)
      const metadata = { at: new Date(at), none: undefined, list: [undefined], home: new URL('https://a.example/') }
      const dates = { runAt: at / 1_000, deadline: { toJSON: () => '2100-01-31T10:00+01:00' } }
      const { id } = await hf.enqueue('task', { at: runInNewContext(`new Date(${at})`) }, { metadata, ...dates })
      expect(await hf.get(id)).toMatchObject({
        runAt: at,
        deadlineAt: at + HOUR,
        input: { at: new Date(at) },
        metadata: { at: '2100-01-31T08:00:00.000Z', list: [null], home: 'https://a.example/' },
      })
      for (const lost of [1n, Number.NaN, new Map(), new Set([1]), Buffer.from('a')])
        expect(await codeOf(hf.enqueue('task', 1, { metadata: { lost } }))).toBe('INVALID_PAYLOAD')
    })

    it('stores a future job as scheduled and does not hand it out', async () => {
      const hf = await harness().connect()
      const raw = await harness().raw()
      const delayed = await hf.enqueue('later', 1, { delay: '1h' })
      const dated = await hf.enqueue('later', 2, { runAt: harness().now() + 2 * HOUR })
      for (const { id } of [delayed, dated]) expect((await hf.get(id))?.state).toBe('scheduled')
      const grant = await claimResultOf(raw, { limit: 10 })
      expect(grant.jobs).toEqual([])
      expect(grant.more).toBe(false)
      expect(grant.dueInMs).toBeGreaterThan(HOUR - 60_000)
      expect(grant.dueInMs).toBeLessThanOrEqual(HOUR)
    })

    it('makes a scheduled job claimable at its run time and not before', async () => {
      const hf = await harness().connect()
      const raw = await harness().raw()
      const { id } = await hf.enqueue('later', 1, { delay: '1h' })
      await harness().advance(HOUR - 60_000)
      expect(await claim(raw)).toEqual([])
      await harness().advance(60_001)
      expect((await claim(raw)).map((job) => job.id)).toEqual([id])
      expect(await hf.get(id)).toMatchObject({ state: 'running', attempts: 1 })
    })

    it('makes a job with a past run time claimable immediately', async () => {
      const hf = await harness().connect()
      const raw = await harness().raw()
      const old = await hf.enqueue('late', 1, { runAt: new Date(0) })
      const recent = await hf.enqueue('late', 2, { runAt: harness().now() - 1 })
      const unspoken = await hf.enqueue('late', 3, { delay: 0 })
      for (const { id } of [old, recent, unspoken]) expect((await hf.get(id))?.state).toBe('queued')
      expect(new Set((await claim(raw, { limit: 10 })).map((job) => job.id))).toEqual(
        new Set([old.id, recent.id, unspoken.id]),
      )
    })

    it('treats any past run time as now, so such jobs run in enqueue order', async () => {
      const hf = await harness().connect()
      const raw = await harness().raw()
      const times = [undefined, -5, new Date(-8.64e15), '0001-01-01T00:00:00Z', 0, -1e12, -1e13, harness().now() - 1e9]
      const ids: string[] = []
      for (const runAt of times) {
        ids.push((await hf.enqueue('late', 1, runAt === undefined ? {} : { runAt })).id)
        await harness().advance(2)
      }
      const at = harness().now()
      expect((await hf.stats()).oldestReadyMs).toBeLessThan(60_000)
      expect((await claim(raw, { limit: 10 })).map((job) => job.id)).toEqual(ids)
      const [id = ''] = ids
      expect(await hf.cancel(id, { force: true })).toBe('cancelled')
      const again = await hf.replay(id, { runAt: -1e13 })
      expect((await hf.get(again.id))?.runAt).toBeGreaterThan(at - 60_000)
      expect((await claim(raw, { limit: 10 })).map((job) => job.id)).toEqual([again.id])
    })

    // Guarantees: J2.
    it('rejects invalid arguments with a specific error code and stores nothing', async () => {
      const hf = await harness().connect({ payloadBytesMax: 100 })
      const refused = [
        ['INVALID_NAME', '', 1, {}],
        ['INVALID_NAME', 'x'.repeat(129), 1, {}],
        ['INVALID_NAME', 'line\nbreak', 1, {}],
        ['INVALID_ARGUMENT', 'task', 1, { maxAttempts: 0 }],
        ['INVALID_ARGUMENT', 'task', 1, { maxAttempts: -1 }],
        ['INVALID_ARGUMENT', 'task', 1, { maxAttempts: 1.5 }],
        ['INVALID_ARGUMENT', 'task', 1, { maxAttempts: Number.NaN }],
        ['INVALID_ARGUMENT', 'task', 1, { maxAttemps: 3 }],
        ['INVALID_ARGUMENT', 'task', 1, { delay: 5, runAt: 5 }],
        ['INVALID_ARGUMENT', 'task', 1, { priority: 2 ** 31 }],
        ['INVALID_ARGUMENT', 'task', 1, { idempotencyKey: '' }],
        ['INVALID_DURATION', 'task', 1, { delay: -1 }],
        ['INVALID_DURATION', 'task', 1, { delay: 'soon' }],
        ['INVALID_INSTANT', 'task', 1, { runAt: 'tomorrow' }],
        ['INVALID_INSTANT', 'task', 1, { deadline: Number.POSITIVE_INFINITY }],
        ['INVALID_PAYLOAD', 'task', () => 1, {}],
        ['PAYLOAD_TOO_LARGE', 'task', 'x'.repeat(99), {}],
        // 51 characters of two bytes each: the limit counts bytes.
        ['PAYLOAD_TOO_LARGE', 'task', 'é'.repeat(51), {}],
      ] as const
      for (const [code, type, input, options] of refused) {
        const error = await rejection(hf.enqueue(type, input, options as object))
        expect([code, options, error]).toMatchObject([error.code, options, { category: 'caller', retryable: false }])
      }
      for (const [key, entry] of Object.entries({ data: { input: 1 }, opts: {}, delay: '1h' })) {
        const wrong = { job: 'task', input: 1, [key]: entry }
        const error = await rejection(hf.enqueueMany([{ job: 'task', input: 1 }, wrong]))
        expect(error).toMatchObject({ code: 'INVALID_ARGUMENT', details: { index: 1, field: `request.${key}` } })
        expect(error.message).toMatch(/valid options: as, input, job, options/)
      }
      expect((await hf.stats()).total).toBe(0)
      expect((await hf.enqueue('task', 'x'.repeat(98))).deduplicated).toBe(false)
    })

    it('stores nothing of a batch that has one invalid entry', async () => {
      const hf = await harness().connect()
      const entries = [0, 1, 2].map((n) => ({ job: n === 1 ? '' : 'task', input: n }))
      const error = await rejection(hf.enqueueMany(entries))
      expect(error).toMatchObject({ code: 'INVALID_NAME', details: { index: 1 } })
      expect((await hf.stats()).total).toBe(0)
    })

    // Guarantees: J4.
    it('generates ids that sort in creation order, even if the clock goes back', async () => {
      const hf = await harness().connect()
      const ids: string[] = []
      for (let round = 0; round < 4; round += 1) {
        const batch = await hf.enqueueMany(Array.from({ length: 100 }, (_, n) => ({ job: 'task', input: n })))
        ids.push(...batch.map(({ id }) => id))
        ids.push((await hf.enqueue('task', null)).id)
        await harness().advance(round % 2 === 0 ? -60_000 : 5)
      }
      expect([...ids].sort()).toEqual(ids)
      expect(new Set(ids).size).toBe(404)
    })
  })
}
