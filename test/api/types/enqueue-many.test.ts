/** Checks that `enqueueMany()` pairs each input with its own job definition in arrays that mix definitions. */
import { defineJob, type EnqueueRequest, type EnqueueRequests, type Holdfast, type JobContract } from 'holdfast'
import { expectTypeOf, test } from 'vitest'
import { z } from 'zod'

declare const hf: Holdfast
declare const names: string[]
declare const isUrgent: boolean

const resize = defineJob<{ file: string; sizes?: number[] }>('resize')
const mail = defineJob('mail', { input: z.object({ to: z.string(), copies: z.number().default(1) }) })
const untyped = defineJob('untyped')

test('rejects the input of another definition in the same array', () => {
  expectTypeOf(() => {
    const swapped = names.flatMap((name) => [
      { job: resize, input: { to: name } },
      { job: mail, input: { file: name } },
    ])
    const delayed = { job: mail, input: { to: 'ada' }, options: { delay: '5s' } } as const
    // @ts-expect-error the first entry has the input of the second
    hf.enqueueMany(names.flatMap((to) => [{ job: resize, input: { to }, options: { delay: '1s' } }, delayed]))
    // @ts-expect-error the inputs are swapped
    hf.enqueueMany(swapped)
    const resizes = names.map((to) => ({ job: resize, input: { to } }))
    // @ts-expect-error the first list has the input of the second
    hf.enqueueMany([...resizes, ...names.map((to) => ({ job: mail, input: { to } }))])
    // @ts-expect-error the second branch has the input of the first
    hf.enqueueMany(names.map((to) => (isUrgent ? { job: mail, input: { to } } : { job: resize, input: { to } })))
    const pushed = []
    pushed.push({ job: mail, input: { to: 'ada' } })
    pushed.push({ job: resize, input: { to: 'ada' } })
    // @ts-expect-error the second entry has the input of the first
    hf.enqueueMany(pushed)
  }).toBeFunction()
})

test('accepts mixed arrays whose inputs match', () => {
  expectTypeOf(() => {
    hf.enqueueMany([])
    hf.enqueueMany(names.map((file) => ({ job: resize, input: { file }, options: { delay: '5s' } })))
    hf.enqueueMany(
      names.flatMap((name) => [
        { job: resize, input: { file: name, sizes: [64] }, as: name },
        { job: mail, input: { to: name }, options: { after: [name] } },
        { job: untyped, input: 1 },
      ]),
    )
    hf.enqueueMany([...names.map((file) => ({ job: resize, input: { file } })), { job: 'by-name', input: 3 }])
    hf.enqueueMany([{ job: isUrgent ? mail : resize, input: isUrgent ? { to: 'ada' } : { file: 'a.png' } }])
    hf.enqueueMany<[{ file: string }]>([{ job: resize, input: { file: 'a.png' } }])
  }).toBeFunction()
})

test('accepts generic wrappers', () => {
  expectTypeOf([
    <Input>(job: JobContract<Input>, inputs: Input[]) => hf.enqueueMany(inputs.map((input) => ({ job, input }))),
    <Input, Job extends JobContract<Input>>(job: Job, input: Input) => hf.enqueueMany([{ job, input }]),
    <Inputs extends readonly unknown[]>(requests: EnqueueRequests<Inputs>) => hf.enqueueMany(requests),
    <Request extends EnqueueRequest>(requests: Request[]) => hf.enqueueMany(requests),
    <Requests extends EnqueueRequest[]>(requests: Requests) => hf.enqueueMany(requests),
    (...args: Parameters<Holdfast['enqueueMany']>) => hf.enqueueMany(...args),
  ]).toBeArray()
})

test('accepts test doubles', () => {
  expectTypeOf<Holdfast['enqueueMany'][]>([
    async (requests) => hf.enqueueMany([...requests].filter(({ job }) => job !== 'skipped')),
    async (_requests: readonly EnqueueRequest[]) => [],
    async <Inputs extends readonly unknown[]>(_requests: EnqueueRequests<Inputs>) => [],
  ]).toBeArray()
})
