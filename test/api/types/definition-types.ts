/** Checks that each documented form of `defineJob` types its handler and `hf.job()`. This file is only compiled. */
import {
  defineJob,
  type Holdfast,
  handle,
  type InputOf,
  type JobContract,
  type JobDetail,
  type JobHandle,
  type ParsedInputOf,
} from 'holdfast'
import { expectTypeOf } from 'vitest'
import { z } from 'zod'

declare const hf: Holdfast
const input = z.object({ pages: z.number().default(1) })
const signals = { approved: z.object({ by: z.string() }) }
type Input = z.input<typeof input>
type Parsed = z.output<typeof input>

const inferred = defineJob('report', { input, output: z.string(), signals })
const explicit = defineJob<Input, string, Parsed, typeof signals>('report', { input, signals })
expectTypeOf(explicit).toEqualTypeOf(inferred)
expectTypeOf<InputOf<typeof inferred>>().toEqualTypeOf<{ pages?: number | undefined }>()
expectTypeOf<ParsedInputOf<typeof inferred>>().toEqualTypeOf<{ pages: number }>()
expectTypeOf<ParsedInputOf<JobContract<string>>>().toEqualTypeOf<string>()

handle(explicit, async ({ pages }, ctx) => {
  expectTypeOf(await ctx.waitFor('approved', { timeout: 1 })).toEqualTypeOf<{ by: string } | undefined>()
  return pages.toFixed()
})

const job = await hf.job(inferred, 'id')
if (job !== null) {
  job satisfies JobHandle
  expectTypeOf(await job.result()).toEqualTypeOf<string>()
  await job.signal('approved', { by: 'Ada' })
  // @ts-expect-error the name is not listed
  await job.signal('other', { by: 'Ada' })
  const detail = (await job.get()) satisfies JobDetail | null
  expectTypeOf(detail?.input).toEqualTypeOf<Input | undefined>()
  expectTypeOf(detail?.output).toEqualTypeOf<string | undefined>()
  if (detail?.hasOutput) expectTypeOf(detail.output).toEqualTypeOf<string>()
}

export const resultOf = async <In, Out>(definition: JobContract<In, In, Out>): Promise<Out | undefined> =>
  (await hf.job(definition, 'id'))?.result()

// @ts-expect-error a type name has no types
await hf.job('report', 'id')

// A wrapper can take its options from the parameters of `defineJob`.
const defineMail = (type: string, options?: Parameters<typeof defineJob>[1]) => defineJob(type, { ...options })
defineMail('welcome', { timeout: '1m' })
export const withoutOptions: Parameters<typeof defineJob> = ['welcome']
