/** Tests how failed attempts are handled: failure codes and classes, crashes, and retry decisions. */

import { defineJob, type Handler, type Holdfast, handle, inThread, PermanentError, RetryAfter, retry } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { z } from 'zod'
import { decideFailure } from '#dist/src/backends/rules.js'
import { FAILURE_CLASSES, failureClass } from '#dist/src/core/job.js'
import { fc } from '../../support/fast-check.ts'
import { requirePosix } from '../../support/platform.ts'
import { put } from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const task = defineJob<unknown>('task')
const THREAD_MODULE = new URL('../../support/handlers/conformance.mjs', import.meta.url)

export function failureSuite({ harness }: SuiteContext): void {
  /** Runs one job whose handler throws `thrown`, once. */
  const runOnce = async (hf: Holdfast, thrown: unknown) => {
    const { id } = await hf.enqueue(task, null, { retry: retry.fixed(7, '1h') })
    const handler = handle(task, () => {
      throw thrown
    })
    await hf.runUntilEmpty({ handlers: [handler] })
    return { job: await hf.get(id), attempts: await hf.attempts(id) }
  }

  describe('failure', () => {
    it.each(['/Zm9v', '12/Zm9v', 'a@b/c:d'])('masks the unencoded password %s of a database URL', async (password) => {
      const error = new Error(`cannot reach postgres://app:${password}@db/shop`)
      const { job } = await runOnce(await harness().connect(), error)
      expect(job?.lastFailure?.message).toBe('cannot reach postgres://***@db/shop')
    })

    // Guarantees: F4.
    it('dead-letters a job with invalid input after one attempt, without calling the handler', async () => {
      const hf = await harness().connect()
      const raw = await harness().raw()
      const strict = defineJob('strict', { input: z.object({ n: z.number() }) })
      const throwing = defineJob('throwing', {
        input: { '~standard': { version: 1, vendor: 'test', validate: () => Promise.reject(new Error('no schema')) } },
      })
      const wrong = await hf.enqueue('strict', { n: 'one' })
      const refused = await hf.enqueue('throwing', 1)
      const damaged = await put(raw, { type: 'strict', payload: '{"n":' })
      const right = await hf.enqueue('strict', { n: 1 })
      const seen: unknown[] = []
      const handlers = [handle(strict, ({ n }) => seen.push(n)), handle(throwing, () => seen.push('throwing'))]
      expect(await hf.runUntilEmpty({ handlers: handlers as Handler[] })).toBe(4)
      expect(seen).toEqual([1])
      for (const id of [wrong.id, refused.id, damaged.id]) {
        const { code, message } = (await hf.explain(id))?.lastError ?? { code: '', message: '' }
        expect([id, code]).toEqual([id, 'BAD_PAYLOAD'])
        expect(message).not.toBe('')
        expect(await hf.attempts(id)).toMatchObject([
          { attempt: 1, outcome: 'failed', failure: { code: 'BAD_PAYLOAD' } },
        ])
        expect((await hf.explain(id))?.state).toBe('dlq')
        expect((await hf.explain(id))?.dlqCode).toBe('BAD_PAYLOAD')
      }
      expect((await hf.get(right.id))?.state).toBe('completed')
    })

    // Guarantees: F1.
    it('keeps a job readable when its texts contain NUL characters or lone surrogates', async () => {
      const hf = await harness().connect()
      const odd = ['a\u0000b', '\ud800', 'C:\\u0000', '\\\\\u0000\\', '"\\"\n\b\\b']
      const metadata = { traceId: 'a\u0000', odd }
      const dead = await hf.enqueue(task, odd, { metadata, retry: retry.fixed(2, '0s') })
      const waiting = await hf.enqueue(task, odd, { metadata, retry: retry.fixed(2, '1h') })
      const message = odd.join(' ')
      const handler = handle(task, async (_input, ctx) => {
        ctx.log.info({ odd }, message)
        ctx.progress({ odd })
        throw Object.assign(new TypeError(message, { cause: new Error(message) }), { code: odd[0], stack: message })
      })
      await hf.runUntilEmpty({ handlers: [handler] })
      const kept = message.toWellFormed()
      for (const { id } of [dead, waiting]) {
        const [first] = await hf.attempts(id)
        expect(first).toMatchObject({ outcome: 'failed', failure: { message: kept, cause: { message: kept } } })
        expect((await hf.explain(id))?.lastError).toMatchObject({ message: kept })
        expect(await hf.get(id)).toMatchObject({ metadata, traceId: null, progress: { odd } })
        expect((await hf.logs(id)).map(({ msg }) => msg)).toContain(kept)
      }
      expect(await hf.attempts(dead.id)).toHaveLength(2)
    })

    // Guarantees: F4.
    it('dead-letters a job after one attempt for every form of permanent failure', async () => {
      const hf = await harness().connect()
      const permanents: readonly (readonly [unknown, string])[] = [
        [new PermanentError('no use'), 'PERMANENT_ERROR'],
        [new PermanentError('no card', { code: 'PERMANENT' }), 'PERMANENT'],
        [new Error('PERMANENT: no use'), 'PERMANENT'],
        [new Error('PERMANENT_ERROR: no use'), 'PERMANENT_ERROR'],
        ['PERMANENT: said as text', 'PERMANENT'],
        [Object.assign(new Error('no use'), { permanent: true }), 'PERMANENT_ERROR'],
        [Object.assign(new Error('no use'), { code: 'BAD_PAYLOAD' }), 'BAD_PAYLOAD'],
      ]
      for (const [thrown, code] of permanents) {
        const { job, attempts } = await runOnce(hf, thrown)
        expect(job).toMatchObject({ state: 'dlq', attempts: 1, dlqCode: code })
        expect(attempts).toMatchObject([{ outcome: 'failed', failure: { code } }])
      }
    })

    it('dead-letters a job after one attempt for a PermanentError with a custom code', async () => {
      const hf = await harness().connect()
      const { job } = await runOnce(hf, new PermanentError('declined', { code: 'CARD_DECLINED' }))
      expect(job).toMatchObject({ state: 'dlq', attempts: 1, lastFailure: { code: 'CARD_DECLINED' } })
    })

    it('treats failure codes as case-insensitive', async () => {
      const hf = await harness().connect()
      const mixed = (text: string) => [...text].map((c, n) => (n % 2 === 0 ? c.toLowerCase() : c)).join('')
      for (const [code, kind] of Object.entries(FAILURE_CLASSES)) {
        for (const spelt of [code, code.toLowerCase(), mixed(code)])
          expect([spelt, failureClass(spelt)]).toEqual([spelt, kind])
      }
      for (const thrown of [
        new Error('permanent: no use'),
        new Error('Permanent_Error: no use'),
        Object.assign(new Error('no use'), { code: 'permanent_error' }),
      ]) {
        expect((await runOnce(hf, thrown)).job?.state).toBe('dlq')
      }
      const limited = await runOnce(hf, new Error('rate_Limit: slow down'))
      expect(limited.job).toMatchObject({ state: 'retry_wait', lastFailure: { code: 'RATE_LIMIT' } })
    })

    it('retries a failure with an unknown code', async () => {
      const hf = await harness().connect()
      for (const [thrown, code] of [
        [Object.assign(new Error('socket hang up'), { code: 'ECONNRESET' }), 'ECONNRESET'],
        [new Error('E_NOVEL: something new'), 'E_NOVEL'],
        [new Error('warning: this is prose, not a code'), 'HANDLER_ERROR'],
        [Object.assign(new Error('odd'), { code: 42 }), 'HANDLER_ERROR'],
        [Object.assign(new Error('odd'), { code: '__proto__' }), 'HANDLER_ERROR'],
      ] as const) {
        expect((await runOnce(hf, thrown)).job).toMatchObject({ state: 'retry_wait', lastFailure: { code } })
      }
    })

    it('classifies system failures and retries them', async () => {
      const hf = await harness().connect()
      for (const code of [
        'DEPENDENCY_DOWN',
        'RATE_LIMIT',
        'DB_DEADLOCK',
        'SERIALIZATION',
        'DB_DISCONNECT',
        'SYSTEM_FAILURE',
      ]) {
        expect(failureClass(code)).toBe('system')
        const { job } = await runOnce(hf, new Error(`${code}: come back later`))
        expect(job).toMatchObject({ state: 'retry_wait', attempts: 1, lastFailure: { code } })
      }
    })

    it('records any value that a handler throws, without crashing the process', async () => {
      const hostile = {
        get message(): string {
          throw new Error('do not read me')
        },
        get code(): string {
          throw new Error('nor me')
        },
        toString: () => {
          throw new Error('nor this')
        },
      }
      const thrown: readonly unknown[] = [
        undefined,
        null,
        '',
        'text',
        0,
        Number.NaN,
        7n,
        Symbol('odd'),
        () => 1,
        {},
        Object.create(null),
        hostile,
        new Proxy(
          {},
          {
            get: () => {
              throw new Error('trap')
            },
          },
        ),
        Object.freeze(new Error('frozen')),
        new Error('\ud800 a lone surrogate'),
        new Error('x'.repeat(1_000_000)),
        new AggregateError([new Error('a')], 'several'),
      ]
      const hf = await harness().connect()
      const jobs = await hf.enqueueMany(
        thrown.flatMap((_, n) => [
          { job: task, input: { n, how: 'throws' }, options: { retry: retry.fixed(7, '1h') } },
          { job: task, input: { n, how: 'rejects' }, options: { retry: retry.fixed(7, '1h') } },
        ]),
      )
      const handler = handle(defineJob<{ n: number; how: string }>('task'), ({ n, how }) => {
        if (how === 'rejects') return Promise.reject(thrown[n])
        throw thrown[n]
      })
      expect(await hf.runUntilEmpty({ handlers: [handler] })).toBe(jobs.length)
      for (const { id } of jobs) {
        const [attempt] = await hf.attempts(id)
        expect((await hf.get(id))?.state).toBe('retry_wait')
        expect(attempt?.outcome).toBe('failed')
        expect(attempt?.failure?.code).toMatch(/^[A-Z][A-Z0-9_]+$/)
        expect(attempt?.failure?.message.length).toBeGreaterThan(0)
        expect(attempt?.failure?.message.length).toBeLessThanOrEqual(2_000)
      }
    })

    // Guarantees: F5.
    it('fails with PANIC when a handler exits its thread, dead-letters after three, and spares other jobs', async () => {
      const hf = await harness().connect()
      const job = await hf.enqueue('thread', { act: 'exit' }, { retry: retry.immediate(50) })
      const neighbour = await hf.enqueue('thread', { act: 'echo', value: 'alive' })
      const handlers = [inThread(defineJob<unknown>('thread'), THREAD_MODULE)]
      const worker = await harness().worker(hf, { handlers, concurrency: 2 })
      const error = await job.result().catch((thrown) => thrown)
      expect(error).toMatchObject({ code: 'JOB_DEAD', details: { dlqCode: 'PANIC' } })
      expect(await neighbour.result()).toBe('alive')
      expect((await hf.attempts(job.id)).map(({ outcome, failure }) => [outcome, failure?.code])).toEqual([
        ['crashed', 'PANIC'],
        ['crashed', 'PANIC'],
        ['crashed', 'PANIC'],
      ])
      expect(await (await hf.enqueue('thread', { act: 'echo', value: 'still' })).result()).toBe('still')
      expect(worker.activeJobs).toBe(0)
    })

    // Guarantees: F5.
    it('fails with PANIC when a handler crashes its process, up to maxCrashes, and spares other jobs', async () => {
      requirePosix('signals')
      const hf = await harness().connect()
      const contract = defineJob<unknown>('isolated', { maxCrashes: 2 })
      const job = await hf.enqueue(contract, { act: 'segfault' }, { retry: retry.immediate(50) })
      const neighbour = await hf.enqueue(contract, { act: 'echo', value: 'alive' })
      const handlers = [inThread(contract, THREAD_MODULE, { isolation: 'process' })]
      const worker = await harness().worker(hf, { handlers, concurrency: 2 })
      expect(await job.result().catch((thrown) => thrown)).toMatchObject({ details: { dlqCode: 'PANIC' } })
      expect(await neighbour.result()).toBe('alive')
      expect((await hf.attempts(job.id)).map(({ outcome, failure }) => [outcome, failure?.code])).toEqual([
        ['crashed', 'PANIC'],
        ['crashed', 'PANIC'],
      ])
      expect(worker.activeJobs).toBe(0)
    })

    it('completes a job that succeeds after two crashes', async () => {
      const hf = await harness().connect()
      const job = await hf.enqueue('thread', { act: 'exitUntil', attempt: 3 }, { retry: retry.immediate(50) })
      await harness().worker(hf, { handlers: [inThread(defineJob<unknown>('thread'), THREAD_MODULE)], concurrency: 1 })
      expect(await job.result()).toBe('attempt 3')
      expect((await hf.attempts(job.id)).map(({ outcome }) => outcome)).toEqual(['crashed', 'crashed', 'succeeded'])
    })

    // Guarantees: F1.
    it('records a code and a message for every failed attempt', async () => {
      const hf = await harness().connect()
      const cases = [
        new Error(''),
        new Error('   '),
        '',
        null,
        undefined,
        {},
        // The delay is long enough that no retry starts before the attempts are counted.
        new RetryAfter(600_000),
        new PermanentError(''),
      ]
      for (const thrown of cases) {
        const { attempts } = await runOnce(hf, thrown)
        expect(attempts).toHaveLength(1)
        expect(attempts[0]?.failure?.code).toBeTruthy()
        expect(attempts[0]?.failure?.message).toBeTruthy()
      }
    })

    // Guarantees: F1.
    it('decides the same next state for the same failure and attempt counts, regardless of jitter', () => {
      const code = fc.oneof(
        fc.constantFrom(...Object.keys(FAILURE_CLASSES)),
        fc.string({ minLength: 1, maxLength: 20 }),
      )
      const budget = fc.record({
        attempt: fc.integer({ min: 1, max: 20 }),
        maxAttempts: fc.integer({ min: 1, max: 20 }),
        crashes: fc.integer({ min: 0, max: 5 }),
        maxCrashes: fc.integer({ min: 1, max: 5 }),
      })
      const roll = fc.double({ min: 0, max: 1, maxExcluded: true, noNaN: true })
      fc.assert(
        fc.property(code, budget, roll, roll, (failureCode, spent, one, two) => {
          const decide = (next: number) =>
            decideFailure({ code: failureCode, message: 'm' }, spent, retry.exponential({ jitter: 0.5 }), {
              next: () => next,
              bytes: (count) => new Uint8Array(count),
            })
          const [a, b] = [decide(one), decide(two)]
          expect({ ...a, delayMs: 0 }).toEqual({ ...b, delayMs: 0 })
        }),
      )
    })

    it('moves jobs with the same failure and max attempts to the same state', async () => {
      const hf = await harness().connect()
      const jobs = await hf.enqueueMany(
        Array.from({ length: 12 }, (_, n) => ({
          job: task,
          input: null,
          options: { maxAttempts: (n % 3) + 1, retry: retry.fixed(5, '1h') },
        })),
      )
      const failing = handle(task, () => {
        throw new Error('SYSTEM_FAILURE: again')
      })
      await hf.runUntilEmpty({ handlers: [failing] })
      const states = await Promise.all(jobs.map(async ({ id }) => (await hf.get(id))?.state))
      expect(states).toEqual(Array.from({ length: 12 }, (_, n) => (n % 3 === 0 ? 'dlq' : 'retry_wait')))
    })
  })
}
