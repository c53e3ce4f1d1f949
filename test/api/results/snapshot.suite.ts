/**
 * Values are copied when they are passed in. Later mutations by the caller, a handler or a reader do not affect the
 * store.
 */
import { defineJob, handle, inThread, retry } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { z } from 'zod'
import { codeOf, within } from '../../support/event.ts'
import sameObject from '../../support/handlers/same-object.mjs'
import type { SuiteContext } from '../../support/suites/harness.ts'

// Guarantees: J8.

const SAME_OBJECT_MODULE = new URL('../../support/handlers/same-object.mjs', import.meta.url)

const numbered = z.object({ n: z.number() })
/** An asynchronous schema, which finishes after the caller has continued. */
const later = numbered.refine(async ({ n }) => n > 0)
const slow = {
  '~standard': {
    version: 1,
    vendor: 'test',
    validate: async (value: unknown) => {
      await new Promise(setImmediate)
      return numbered['~standard'].validate(value)
    },
  },
} as const
const SCHEMAS = [
  ['no schema', defineJob<{ n: unknown }>('task')],
  ['a schema', defineJob('task', { input: numbered })],
  ['a schema that answers later', defineJob('task', { input: later })],
  ['a schema that looks later', defineJob('task', { input: slow as unknown as typeof numbered })],
] as const

const FIRST = [{ list: [1] }, { at: { n: 1 } }]

export function snapshotSuite({ harness }: SuiteContext): void {
  describe('value snapshots', () => {
    it.each(SCHEMAS)('enqueue and enqueueMany copy inputs, metadata and options at the call: %s', async (_, job) => {
      const hf = await harness().connect()
      const input = { n: 0 }
      const options = { priority: 0, metadata: { at: { n: 0 } } }
      const entry = { job, input, options }
      const calls: Promise<readonly { readonly id: string }[]>[] = []
      for (const n of [1, 2, 3, 4]) {
        input.n = n
        options.priority = n
        options.metadata.at.n = n
        if (n % 2 === 0) calls.push(hf.enqueueMany([entry]))
        else calls.push(hf.enqueue(job as never, input as never, options).then((handle) => [handle]))
      }
      const ids = (await Promise.all(calls)).flat().map(({ id }) => id)
      const stored = await Promise.all(ids.map((id) => hf.get(id)))
      expect(stored.map((detail) => [detail?.input, detail?.priority, detail?.metadata])).toEqual(
        [1, 2, 3, 4].map((n) => [{ n }, n, { at: { n } }]),
      )
    })

    it('an asynchronous schema validates the copied input', async () => {
      const hf = await harness().connect()
      const [, job] = SCHEMAS[3]
      const input: { n: unknown } = { n: 'none' }
      const refused = codeOf(hf.enqueue(job, input as { n: number }))
      input.n = 1
      expect(await refused).toBe('VALIDATION_FAILED')
      expect((await hf.stats()).total).toBe(0)
    })

    it.each(['inline', 'thread'] as const)('ctx.enqueue copies its arguments at the call: %s', async (where) => {
      const hf = await harness().connect()
      const job = defineJob<null, string[]>('task')
      const handler = where === 'inline' ? handle(job, sameObject) : inThread(job, SAME_OBJECT_MODULE)
      await harness().worker(hf, { handlers: [handler], concurrency: 1 })
      const ids = await within((await hf.enqueue(job, null)).result(), 'the job ends')
      const stored = await Promise.all(ids.map((id) => hf.get(id)))
      expect(stored.map((next) => [next?.input, next?.priority])).toEqual([1, 2, 3].map((n) => [{ n }, n]))
      for (const next of stored) expect(next?.runAt).toBe(Date.UTC(2100, 0, 31, 8))
    })

    it('changes that a handler makes to its input and metadata are not stored or passed to the next attempt', async () => {
      const hf = await harness().connect()
      const job = defineJob<{ list: number[] }>('task', { retry: retry.immediate(2) })
      const seen: unknown[] = []
      const handler = handle(job, (input, ctx) => {
        const metadata = ctx.metadata as { at: { n: number }; extra?: boolean }
        seen.push(structuredClone([input, metadata]))
        input.list.push(9)
        metadata.at.n = 9
        metadata.extra = true
        if (seen.length === 1) throw new Error('again')
      })
      await harness().worker(hf, { handlers: [handler] })
      const sent = await hf.enqueue(job, { list: [1] }, { metadata: { at: { n: 1 } } })
      await within(sent.result(), 'the job ends')
      expect(seen).toEqual([FIRST, FIRST])
      const stored = await hf.get(sent.id)
      expect([stored?.input, stored?.metadata]).toEqual(FIRST)
    })

    it('mutating a returned record does not affect later reads', async () => {
      const hf = await harness().connect()
      const job = defineJob<number>('task', { retry: retry.none() })
      const handler = handle(job, () => {
        throw new Error('as it was')
      })
      await harness().worker(hf, { handlers: [handler] })
      const sent = await hf.enqueue(job, 1, { metadata: { at: [1] } })
      await within(codeOf(sent.result()), 'the job ends')
      const read = async () => [await hf.get(sent.id), await hf.attempts(sent.id)] as const
      const before = structuredClone(await read())
      const [record, attempts] = (await read()) as unknown as [
        { metadata: { at: number[] }; lastFailure: { message: string } },
        [{ failure: { message: string } }],
      ]
      record.metadata.at.push(2)
      record.lastFailure.message = 'another'
      attempts[0].failure.message = 'another'
      expect(await read()).toEqual(before)
    })
  })
}
