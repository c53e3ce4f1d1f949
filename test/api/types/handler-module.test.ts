/** Checks that `inThread<Module>()` compares a handler module with its definition. */
import { type BatchJob, defineEntity, defineJob, handleEntity, inThread, type JobContext } from 'holdfast'
import { expectTypeOf, test } from 'vitest'
import { z } from 'zod'

declare const url: URL
type Exporting<Handler> = { default: Handler; setup(): number }

const resize = defineJob<{ file: string; width: number }, { bytes: number }>('resize')
const mail = defineJob('mail', {
  input: z.object({ to: z.string(), copies: z.number().default(1) }),
  output: z.string().transform(Number),
})

test('a module must accept the input and return the output', () => {
  expectTypeOf(() => {
    type Resize = Exporting<(input: { file: string }, ctx: JobContext<number>) => Promise<{ bytes: number; ms: 1 }>>
    inThread<Resize>(resize, url, { isolation: 'process', env: ({ gpu }) => ({ GPU: gpu }) })
    inThread<Exporting<(input: { copies: number }) => string>>(mail, url)
    inThread<Exporting<() => void>>(defineJob('untyped'), url)
    inThread<Exporting<(input: string[]) => void>>(defineJob<string[]>('list'), url)
    inThread<typeof import('../../support/handlers/noop.mjs')>(defineJob<number>('javascript'), url)
    inThread<(input: { file: string }) => { bytes: number }>(resize, 'common.cjs')
    // @ts-expect-error the job has no height
    inThread<Exporting<(input: { height: number }) => { bytes: number }>>(resize, url)
    // @ts-expect-error the module of another job
    inThread<Resize>(mail, url)
    // @ts-expect-error the output lacks its field
    inThread<Exporting<(input: { file: string }) => Promise<object>>>(resize, url)
    // @ts-expect-error the handler returns the input of the output schema
    inThread<Exporting<() => number>>(mail, url)
    // @ts-expect-error the module has no default export
    inThread<{ setup(): number }>(resize, url)
    // @ts-expect-error the module handles one job at a time
    inThread<Resize>(resize, url, { batch: { size: 10 } })
  }).toBeFunction()
})

test('a batch module must match too, and needs the batch option', () => {
  expectTypeOf(() => {
    type Batch<Input, Output = unknown> = Exporting<(jobs: readonly BatchJob<Input, Output>[]) => Promise<void>>
    const options = { batch: { size: 10 } }
    inThread<Batch<{ file: string }, { bytes: number }>>(resize, url, options)
    inThread<Batch<{ file: string }>>(resize, url, options)
    // @ts-expect-error the job has no height
    inThread<Batch<{ height: number }>>(resize, url, options)
    // @ts-expect-error the output is not a string
    inThread<Batch<{ file: string }, string>>(resize, url, options)
    // @ts-expect-error the batch option is missing
    inThread<Batch<{ file: string }>>(resize, url)
  }).toBeFunction()
})

test('an entity module must handle the same entity', () => {
  expectTypeOf(() => {
    const cart = defineEntity<string[], { add: { sku: string } }>('cart', { initial: () => [] })
    const counter = defineEntity<number, { add: number }>('counter', { initial: () => 0 })
    const handler = handleEntity(cart, { add: ({ sku }, ctx) => ctx.state.push(sku) })
    inThread<Exporting<typeof handler>>(cart, url)
    // @ts-expect-error the module of another entity
    inThread<Exporting<typeof handler>>(counter, url)
    // @ts-expect-error an entity module cannot handle a job
    inThread<Exporting<typeof handler>>(resize, url)
    // @ts-expect-error a function cannot handle an entity
    inThread<Exporting<(input: unknown) => void>>(cart, url)
  }).toBeFunction()
})

test('a call without the module type is not checked', () => {
  expectTypeOf(() => {
    inThread(resize, url, { batch: { size: 10 }, env: ({ gpu }) => ({ GPU: gpu }) })
    inThread<number, number, string, string>(defineJob<number, string>('explicit'), url)
  }).toBeFunction()
})
