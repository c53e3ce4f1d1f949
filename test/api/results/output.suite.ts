/** Handler outputs. Without an output schema, a handler that returns has succeeded, whatever it returns. */
import { defineJob, handle, inThread, retry } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { z } from 'zod'
import { withLostMarks } from '#dist/src/core/values/lost-parts.js'
import { rejection, within } from '../../support/event.ts'
import oddOutput from '../../support/handlers/odd-output.mjs'
import { silent } from '../../support/silent.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

// Guarantees: O3.

const ODD_MODULE = new URL('../../support/handlers/odd-output.mjs', import.meta.url)

const LOST = { $holdfast$leftOut: expect.any(String) }

/** The stored output of each case, and the expected warning about dropped parts. */
const STORED: readonly [name: string, output: unknown, missing: string | null][] = [
  ['decimal', { price: '12.50' }, null],
  ['document', { _id: { hex: 'a1' }, png: Buffer.from('abc') }, null],
  ['instance', new Map([['invoices', [{ lines: ['12.50'], at: new Date(7) }, 'boxed']]]), null],
  ['enqueued', { id: expect.stringMatching(/^elsewhere/), deduplicated: false }, null],
  ['detached', { bytes: LOST, rest: 1 }, 'output.bytes: '],
  ['functions', { list: [1, null, 3], rest: 1 }, 'output.f: a function; output.list[1]: a symbol'],
  ['circle', { circle: {}, rest: 1 }, 'output.circle.self: it refers to itself'],
  ['headers', { headers: LOST, rest: 1 }, 'output.headers: an instance of Headers has no enumerable properties'],
  ['throws', { trap: LOST, rest: 1 }, 'output.trap: sprung'],
]
const LEFT_OUT: readonly [name: string, why: string][] = [
  ['function', 'output: a function'],
  ['sparse', 'output: more than'],
  ['large', 'output: 1200004 bytes encoded; the limit is 1048576 (payloadBytesMax)'],
]

export function outputSuite({ harness }: SuiteContext): void {
  async function scene(where: 'inline' | 'thread' | 'process', options: { readonly output?: z.ZodType } = {}) {
    const warnings: { readonly why: string }[] = []
    const logger = Object.assign(Object.create(silent), { warn: (fields: never) => warnings.push(fields) })
    const hf = await harness().connect({ logger, payloadBytesMax: 2 ** 20 })
    const odd = defineJob('odd', { input: z.string(), retry: retry.none(), ...options })
    const handler = where === 'inline' ? handle(odd, oddOutput) : inThread(odd, ODD_MODULE, { isolation: where })
    await harness().worker(hf, { handlers: [handler], concurrency: 1 })
    return { hf, odd, warnings }
  }

  describe('outputs', () => {
    it.each(['inline', 'thread', 'process'] as const)(
      'without a schema never fail the job: serializable parts are stored and dropped parts are logged: %s',
      async (where) => {
        const { hf, odd, warnings } = await scene(where)
        for (const [name, output, missing] of STORED) {
          const job = await hf.enqueue(odd, name)
          expect(withLostMarks(await within(job.result(), 'the job ends')), name).toEqual(output)
          const notes = (await hf.logs(job.id)).map(({ level, fields }) => [level, fields.why])
          expect(notes).toEqual(missing === null ? [] : [['warn', expect.stringContaining(missing)]])
        }
        for (const [name, why] of LEFT_OUT) {
          const job = await hf.enqueue(odd, name)
          const error = await within(rejection(job.result()), 'the job ends')
          expect(error).toMatchObject({ code: 'RESULT_NOT_KEPT', message: expect.stringContaining('payloadBytesMax') })
          expect(String(error)).toMatch(/not kept\. Its output is larger .* If the log has no reason, check keepResult/)
          expect(await hf.get(job.id)).toMatchObject({ state: 'completed', attempts: 1, hasOutput: false })
          expect(await hf.logs(job.id)).toMatchObject([
            { level: 'warn', fields: { why: expect.stringContaining(why) } },
          ])
        }
        // Warnings are limited to one per second.
        expect(warnings[0]?.why).toContain('output.bytes: ')
        expect(warnings.length).toBeLessThan(STORED.length)
      },
    )

    it('that are too large cause a warning even if they are not retained, because a child may read them', async () => {
      const { hf, odd, warnings } = await scene('inline', { output: z.any() })
      const job = await hf.enqueue(odd, 'large', { keepResult: 0 })
      expect(await within(rejection(job.result()), 'the job ends')).toMatchObject({ code: 'RESULT_NOT_KEPT' })
      expect(warnings).toMatchObject([{ code: 'OUTPUT_LEFT_OUT', why: expect.stringContaining('payloadBytesMax') }])
    })

    it.each(['inline', 'thread'] as const)(
      'with a schema are stored whole or fail with BAD_OUTPUT: %s',
      async (where) => {
        const { hf, odd } = await scene(where, { output: z.any() })
        expect(await within((await hf.enqueue(odd, 'decimal')).result(), 'the job ends')).toEqual({ price: '12.50' })
        for (const [name, why] of [['functions', 'output.f: a function'], ...LEFT_OUT] as const) {
          const error = await within(rejection((await hf.enqueue(odd, name)).result()), 'the job ends')
          const failure = { code: 'BAD_OUTPUT', message: expect.stringContaining(why) }
          expect(error).toMatchObject({ code: 'JOB_DEAD', details: { failure } })
        }
      },
    )
  })
}
