/** Checks the types of flow control per concurrency key. */
import { connect, defineJob, type KeyInfo } from 'holdfast'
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
