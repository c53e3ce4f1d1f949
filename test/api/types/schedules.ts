/** Checks that each entry of `syncSchedules()` takes the input of its own job. */
import { defineJob, type Holdfast } from 'holdfast'

declare const hf: Holdfast
const report = defineJob<{ to: string }, string>('report')
const poll = defineJob<number>('poll')
const options = { every: '1h' } as const
const perTenant = [1, 2].map((input) => ({ id: `a:${input}`, job: poll, input, options }))

await hf.syncSchedules('a:', perTenant)
await hf.syncSchedules('a:', [
  { id: 'a:1', job: report, input: { to: 'ada' }, options: { every: '1h', overlap: 'skip' } },
  { id: 'a:2', job: poll, input: 1, options },
  { id: 'a:3', job: 'untyped', input: null, options },
  { id: 'a:4', job: defineJob('plain'), input: {}, options },
])
// @ts-expect-error: the input of `poll` is a number
await hf.syncSchedules('a:', [{ id: 'a:1', job: poll, input: 'one', options }])
