/** Checks the types of flow control per concurrency key, and of the batch options. */
import { connect, defineJob, type Holdfast, handleBatch, inThread, type KeyInfo, RateLimited, Snooze } from 'holdfast'
import { expectTypeOf, test } from 'vitest'
import { z } from 'zod'

test('the concurrencyKey function of a job definition receives the input type', () => {
  defineJob<{ tenant: string }>('typed', { concurrencyKey: (input) => input.tenant })
  defineJob('schema', { input: z.object({ tenant: z.string() }), concurrencyKey: (input) => input.tenant })
  // @ts-expect-error the input has no such property
  defineJob<{ tenant: string }>('missing', { concurrencyKey: (input) => input.account })
  // @ts-expect-error a key is a string or null
  defineJob<{ tenant?: string }>('optional', { concurrencyKey: (input) => input.tenant })
})

test('types the key methods of the client', async () => {
  const hf = await connect('memory:')
  expectTypeOf((await hf.keys('api')).keys).toEqualTypeOf<readonly KeyInfo[]>()
  expectTypeOf<KeyInfo['blockedBy']>().toEqualTypeOf<'paused' | 'maxInFlight' | 'rate' | null>()
  expectTypeOf(['api'].map(hf.resume)).toEqualTypeOf<Promise<void>[]>()
  await hf.close()
})

test('types the arguments of the key policies, key pauses, Snooze and RateLimited', () => {
  expectTypeOf((hf: Holdfast) => [
    hf.setPolicy('api', { fair: true, ratePerKey: { limit: 100, per: '1m', burst: 10 } }),
    hf.setKeyPolicy('api', 'acme', { maxInFlight: 2, rate: null, weight: 4 }),
    hf.setKeyPolicy('api', 'acme', null),
    hf.pause('api', { key: 'acme', for: '30s' }),
    // @ts-expect-error fair is a boolean
    hf.setPolicy('api', { fair: 'tenant' }),
    // @ts-expect-error a key's limit is called maxInFlight
    hf.setKeyPolicy('api', 'acme', { maxPerKey: 2 }),
  ]).toBeFunction()
  expectTypeOf(Snooze).toBeConstructibleWith(new Date())
  expectTypeOf<null>().not.toExtend<ConstructorParameters<typeof Snooze>[0]>()
  expectTypeOf(RateLimited).toBeConstructibleWith(new Headers().get('retry-after'), { scope: 'queue' })
  // @ts-expect-error the scope is a key or a queue
  expectTypeOf(RateLimited).toBeConstructibleWith('1s', { scope: 'job' })
})

test('a batch needs a size, both inline and in a thread', () => {
  const measure = defineJob<string, number>('measure')
  expectTypeOf(() => [
    inThread(measure, 'measure.js', { batch: { size: 100, maxWait: '1s', byKey: true } }),
    // @ts-expect-error the size is missing
    inThread(measure, 'measure.js', { batch: { maxWait: '1s' } }),
    // @ts-expect-error the size is missing
    handleBatch(measure, () => {}, { maxWait: '1s' }),
  ]).toBeFunction()
})
