/** Serialization of inputs and outputs: dates, bigints, size limits and Unicode. */
import { randomBytes } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import { defineJob, handle, inThread, type JobContext, type Middleware, retry } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { codeOf, rejection, within } from '../../../support/event.ts'
import instances, { invite, tenant } from '../../../support/handlers/instances.mjs'
import kindsHandler from '../../../support/handlers/kinds.mjs'
import type { SuiteContext } from '../../../support/suites/harness.ts'

// Guarantees: O8.

const task = defineJob<unknown, unknown>('task', { retry: retry.none() })
const KINDS_MODULE = new URL('../../../support/handlers/kinds.mjs', import.meta.url)
const INSTANCES_MODULE = new URL('../../../support/handlers/instances.mjs', import.meta.url)
const REVERSES_MODULE = new URL('../../../support/handlers/reverses.mjs', import.meta.url)
const SCRIPTS = ['😀𝒳', 'שלום عربى', 'e\u0301\u0327', 'a\u2028b\u2029c', '\ufeffbom', 'NUL \u0000 in it', '漢字']

export function payloadSuite({ harness }: SuiteContext): void {
  /** Runs one job and returns the input that its handler received and the job's outcome. */
  async function through(input: unknown, run: (input: unknown, ctx: JobContext) => unknown = (value) => value) {
    const hf = await harness().connect()
    const given: unknown[] = []
    const handler = handle(task, (value, ctx) => {
      given.push(value)
      return run(value, ctx)
    })
    const worker = await harness().worker(hf, { handlers: [handler] })
    const job = await hf.enqueue(task, input, { metadata: { text: SCRIPTS.join(' ') } })
    const outcome = await within(
      job.result().catch((error: unknown) => error),
      'the job ends',
    )
    await worker.stop()
    return { hf, id: job.id, given: given[0], outcome }
  }

  describe('payloads and results', () => {
    it('preserves a Date in the input and the result', async () => {
      const { given, outcome } = await through({ d: new Date(0), list: [new Date(86_400_000)] })
      expect(given).toEqual({ d: new Date(0), list: [new Date(86_400_000)] })
      expect(outcome).toEqual(given)
      expect((outcome as { d: unknown }).d).toBeInstanceOf(Date)
    })

    it.each([
      { isolation: 'thread', hasMiddleware: false },
      { isolation: 'thread', hasMiddleware: true },
      { isolation: 'process', hasMiddleware: false },
    ] as const)(
      'keeps a large input intact for retries, listeners and middleware: %o',
      async ({ isolation, hasMiddleware }) => {
        const hf = await harness().connect()
        const retried = defineJob<unknown, { bytes: Buffer }>('retried', { retry: retry.fixed(2, 0) })
        const input = { bytes: randomBytes(400_000), text: SCRIPTS.join() }
        const seen: unknown[] = []
        const middleware: Middleware = { run: (job, next) => next().finally(() => seen.push(job.input)) }
        const handlers = [inThread(retried, REVERSES_MODULE, { isolation })]
        const worker = await harness().worker(hf, {
          handlers,
          concurrency: 1,
          middleware: hasMiddleware ? [middleware] : [],
        })
        worker.on('completed', (event) => seen.push(event.input))
        const { bytes, ...rest } = await (await hf.enqueue(retried, input)).result()
        await worker.stop()
        expect([bytes.reverse().equals(input.bytes), rest]).toEqual([true, { text: input.text, ownsMemory: true }])
        expect(seen.map((each) => isDeepStrictEqual(each, input))).toEqual(hasMiddleware ? [true, true, true] : [true])
      },
    )

    it('gives a validated Buffer its own memory in a process', async () => {
      const hf = await harness().connect()
      const input = { '~standard': { version: 1, vendor: 'test', validate: (value: unknown) => ({ value }) } } as const
      const validated = defineJob('validated', { input, retry: retry.fixed(2, 0) })
      const handlers = [inThread(validated, REVERSES_MODULE, { isolation: 'process' })]
      await harness().worker(hf, { handlers, concurrency: 1 })
      const job = await hf.enqueue(validated, { bytes: randomBytes(4_096) })
      expect(await job.result()).toMatchObject({ ownsMemory: true })
    })

    it('stores long, short and missing inputs of one batch unchanged', async () => {
      const hf = await harness().connect()
      const inputs = [`${SCRIPTS.join()}"\\{}`.repeat(500), undefined, null, 'NULL', randomBytes(3_000), '\\x00']
      const jobs = await hf.enqueueMany(inputs.map((input) => ({ job: task, input })))
      await harness().worker(hf, { handlers: [handle(task, (input) => input)] })
      expect(await Promise.all(jobs.map((job) => job.result()))).toEqual(inputs)
    })

    it('preserves a bigint, and rejects an unserializable value at enqueue with its path', async () => {
      const { given, outcome } = await through({ n: 10n ** 30n })
      expect([given, outcome]).toEqual([{ n: 10n ** 30n }, { n: 10n ** 30n }])
      const hf = await harness().connect()
      const refused = await rejection(hf.enqueue(task, { n: { deep: [Symbol('s')] } }))
      expect(refused).toMatchObject({ code: 'INVALID_PAYLOAD', details: { path: 'input.n.deep[0]' } })
    })

    it('enforces the exact size limit in UTF-8 bytes at enqueue, and omits payloads from lists', async () => {
      const limit = 1_048_576
      const hf = await harness().connect({ payloadBytesMax: limit })
      // Quotes around a text take two bytes, and a euro sign takes three.
      const text = (bytes: number): string => '€'.repeat(Math.floor((bytes - 2) / 3)) + 'x'.repeat((bytes - 2) % 3)
      const fits = await hf.enqueue(task, text(limit))
      expect((await hf.get(fits.id))?.input).toBe(text(limit))
      expect(await rejection(hf.enqueue(task, text(limit + 1)))).toMatchObject({
        code: 'PAYLOAD_TOO_LARGE',
        details: { limit, bytes: limit + 1 },
      })
      expect(await codeOf(hf.enqueue(task, 'x'.repeat(16 * limit)))).toBe('PAYLOAD_TOO_LARGE')
      const { jobs } = await hf.list()
      expect(jobs.map(({ id }) => id)).toEqual([fits.id])
      expect(JSON.stringify(jobs).length).toBeLessThan(5_000)
    })

    it('preserves Unicode text in the payload, result, progress, log, metadata and error', async () => {
      const all = SCRIPTS.join(' | ')
      const { hf, id, given, outcome } = await through(SCRIPTS, async (value, ctx) => {
        await ctx.progress(all)
        ctx.log.info({ [all]: all }, all)
        return value
      })
      expect([given, outcome]).toEqual([SCRIPTS, SCRIPTS])
      expect(await hf.get(id)).toMatchObject({ progress: all, metadata: { text: SCRIPTS.join(' ') } })
      expect(await hf.logs(id)).toMatchObject([{ msg: all, fields: { [all]: all } }])
      const failed = await through('x', () => {
        throw Object.assign(new Error(all), { name: SCRIPTS[0] })
      })
      expect(failed.outcome).toMatchObject({ details: { failure: { message: all, name: SCRIPTS[0] } } })
    })

    it('truncates a long error message to 2 kB of UTF-8 at a character boundary', async () => {
      const { hf, id } = await through('x', () => {
        const error = new Error('€'.repeat(1_000_000), { cause: new Error('€'.repeat(1_000_000)) })
        error.stack = '€'.repeat(1_000_000)
        throw error
      })
      const failure = (await hf.get(id))?.lastFailure
      for (const [text, bytes] of [
        [failure?.message, 2_000],
        [failure?.stack, 8_000],
        [failure?.cause?.message, 2_000],
      ] as const) {
        expect(text).toMatch(/^€+…$/)
        expect(Buffer.byteLength(text ?? '')).toBeLessThanOrEqual(bytes)
        expect(Buffer.byteLength(text ?? '')).toBeGreaterThan(bytes - 6)
      }
    })

    it.each(['inline', 'thread', 'process'] as const)(
      'preserves every supported type in the input, progress, ctx.enqueue and result: %s',
      async (where) => {
        const hf = await harness().connect()
        const kinds = defineJob<unknown, unknown>('kinds', { retry: retry.none() })
        const handler =
          where === 'inline' ? handle(kinds, kindsHandler) : inThread(kinds, KINDS_MODULE, { isolation: where })
        await harness().worker(hf, { handlers: [handler], concurrency: 1 })
        const value = {
          ...{ png: Buffer.from([137, 80]), bytes: Uint8Array.of(1), embedding: new Float32Array([0.5, -1]) },
          ...{
            big: 5n,
            at: new Date(7),
            none: undefined,
            raw: new ArrayBuffer(2),
            view: new DataView(new ArrayBuffer(3)),
          },
          map: new Map<unknown, unknown>([['buffers', [Buffer.from('a')]]]),
          set: new Set([new URL('http://a/?b')]),
        }
        const job = await hf.enqueue(kinds, value)
        const result = (await within(job.result(), 'the job ends')) as {
          value: typeof value
          seen: string
          next: string
        }
        expect(result.seen).toBe('Buffer Uint8Array Float32Array bigint Date undefined ArrayBuffer DataView Map Set')
        const next = await hf.get(result.next)
        for (const back of [result.value, (await hf.get(job.id))?.progress, next?.input] as (typeof value)[]) {
          expect(back).toStrictEqual(value)
          expect([...back.set].map(String)).toEqual(['http://a/?b'])
          expect(Buffer.isBuffer(back.png) && !Buffer.isBuffer(back.bytes)).toBe(true)
        }
      },
    )

    // Guarantees: J3.
    it.each(['inline', 'thread', 'process'] as const)('stores the data of class instances: %s', async (where) => {
      const hf = await harness().connect()
      const handler =
        where === 'inline' ? handle(task, instances) : inThread(task, INSTANCES_MODULE, { isolation: where })
      const job = await hf.enqueue(task, invite(), { metadata: tenant() })
      await harness().worker(hf, { handlers: [handler], concurrency: 1 })
      const { next, refusals, ...values } = (await within(job.result(), 'the job ends')) as Record<string, unknown>
      const data = {
        email: 'a@example.org',
        at: new Date(7),
        prices: new Map([['first', [{ cents: 250 }]]]),
        call: { toolName: 'look' },
      }
      expect(values).toStrictEqual({ input: data, step: data, output: data })
      expect(refusals).toEqual(['INVALID_PAYLOAD input.lost', 'INVALID_PAYLOAD input.lost'])
      expect(await hf.get(job.id)).toMatchObject({ progress: data, metadata: { id: 42 } })
      expect(await hf.get(String(next))).toMatchObject({ input: data, metadata: { id: 42 } })
      const emitted: unknown[] = []
      for await (const { value } of hf.watch(job.id)) emitted.push(value)
      expect(emitted).toStrictEqual([data])
    })

    it('rejects metadata whose toJSON returns no object, or a reserved key', async () => {
      const hf = await harness().connect()
      for (const data of ['text', [1], { $holdfast: {} }])
        expect(await codeOf(hf.enqueue(task, 1, { metadata: { toJSON: () => data } }))).toBe('INVALID_ARGUMENT')
    })

    it('converts any thrown value to a failure with a message, without running its code', async () => {
      let calls = 0
      const run = (): never => {
        calls += 1
        throw new Error('never')
      }
      const hostile = {
        get code() {
          return run()
        },
        get message() {
          return run()
        },
        get stack() {
          return run()
        },
        toJSON: run,
        toString: run,
        a: 1,
      }
      const values: readonly [unknown, object][] = [
        ['x', { message: 'x' }],
        [42, { message: '42' }],
        [null, { message: 'null' }],
        [undefined, { message: 'undefined' }],
        [{ code: 7 }, { message: '{"code":7}' }],
        [Symbol('s'), { message: 'Symbol(s)' }],
        [Object.freeze(new Error('frozen')), { message: 'frozen', name: 'Error' }],
        [new DOMException('gone', 'AbortError'), { message: 'gone', name: 'AbortError' }],
        [hostile, { code: 'HANDLER_ERROR', message: expect.stringContaining('"a":1') }],
      ]
      const hf = await harness().connect()
      const handler = handle(task, (index) => {
        throw values[Number(index)]?.[0]
      })
      const worker = await harness().worker(hf, { handlers: [handler] })
      const jobs = await hf.enqueueMany(values.map((_, index) => ({ job: task, input: index })))
      for (const [index, job] of jobs.entries()) {
        const error = await within(rejection(job.result()), 'the job ends')
        expect(error).toMatchObject({ code: 'JOB_DEAD', details: { failure: values[index]?.[1] } })
      }
      await worker.stop()
      expect(calls).toBe(0)
    })
  })
}
