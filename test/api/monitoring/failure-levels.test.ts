/** Stages steady traffic with failures in virtual time, and checks the level of `failing` and where it leads. */
import { defineJob, handle, PermanentError, retry } from 'holdfast'
import { expect, it } from 'vitest'
import { stage } from './stage.ts'

const MINUTE = 60_000
const PER_MINUTE = 20
const fail = (): never => {
  throw new Error('unavailable')
}

/** Job `n` is due in minute `n / PER_MINUTE`. Returns the level of `failing` after each interval. */
async function levels(minutes: number, options: object, run, queueOf = (_n: number) => 'default', everyMs = MINUTE) {
  const { hf, connect, add, done, pass } = await stage()
  const job = defineJob('webhook', options)
  const length = minutes * PER_MINUTE
  await add(job, length, (n) => ({ delay: (n * MINUTE) / PER_MINUTE, queue: queueOf(n) }))
  const queues = [...new Set(Array.from({ length }, (_, n) => queueOf(n)))]
  await done((await connect()).hf.worker({ queues, handlers: [handle(job, run)] }))
  const seen: string[] = []
  for (let ms = 0; ms < minutes * MINUTE; ms += everyMs) {
    await pass(everyMs)
    seen.push((await hf.findings()).find(({ kind }) => kind === 'failing')?.level ?? 'none')
  }
  return seen
}

const from = (minute: number, n: number): boolean => n >= minute * PER_MINUTE
const distinct = (seen: readonly string[]) => [...new Set(seen)]

it('only warns while one job in ten is dead-lettered after quick retries', async () => {
  const seen = await levels(15, { retry: retry.fixed(15, '2s') }, (n) => n % 10 === 9 && fail())
  expect(distinct(seen.slice(2))).toEqual(['warn'])
})

it('only warns of a steady number of long retries', async () => {
  const seen = await levels(40, { retry: retry.fixed(12, '2m') }, (n) => n % 10 === 9 && fail())
  expect(distinct(seen.slice(30))).toEqual(['warn'])
})

it('keeps warning of a steady number of retries when a new minute begins', async () => {
  const run = (n, { attempt }) => (n % 20 === 19 ? Promise.reject(new PermanentError('no')) : attempt < 3 && fail())
  const seen = await levels(6, { retry: retry.fixed(3, '45s') }, run, undefined, MINUTE / 3)
  expect(distinct(seen.slice(12))).toEqual(['warn'])
})

it('only warns of flaky attempts in many small queues', async () => {
  const run = (_, { attempt }) => attempt < 3 && fail()
  const seen = await levels(2, { retry: retry.fixed(3, '1s') }, run, (n) => `tenant-${n % 20}`)
  expect(seen).toEqual(['warn', 'warn'])
})

it.each([
  ['a total outage with long retries', { retry: retry.fixed(5, '6h') }, (n) => from(15, n) && fail()],
  ['a partial outage with long retries', { retry: retry.fixed(5, '6h') }, (n) => from(15, n) && n % 10 < 7 && fail()],
  ['30% dead letters', { retry: retry.fixed(8, '2s') }, (n) => from(15, n) && n % 10 < 3 && fail()],
  [
    'an outage of a step',
    { workflow: { stepRetry: retry.fixed(5, '6h') } },
    (n, ctx) => ctx.step('send', () => from(15, n) && fail()),
  ],
])('is red as soon as half of the attempts fail in %s', async (_, options, run) => {
  const seen = await levels(27, options, run)
  expect(distinct(seen.slice(0, 15))).toEqual(['none'])
  expect(distinct(seen.slice(23))).toEqual(['bad'])
})

it('turns red within two minutes if an unreliable service stops', async () => {
  const run = (n, { attempt }) => (from(12, n) || attempt < 3) && fail()
  const seen = await levels(14, { retry: retry.fixed(9, '5s') }, run)
  expect([seen[11], seen[13]]).toEqual(['warn', 'bad'])
})

it('turns red within a minute if an unreliable service starts to reject 30% of the jobs', async () => {
  const run = (n, { attempt }) =>
    from(12, n) && n % 10 < 3 ? Promise.reject(new PermanentError('no')) : attempt < 3 && fail()
  expect((await levels(13, { retry: retry.fixed(9, '1s') }, run)).slice(11)).toEqual(['warn', 'bad'])
})

it('turns red within a minute if the rejections of 30% of the jobs start at the end of a minute', async () => {
  const run = (n, { attempt }) =>
    n >= 5 * PER_MINUTE - 2 && n % 10 >= 7 ? Promise.reject(new PermanentError('no')) : attempt < 3 && fail()
  expect((await levels(6, { retry: retry.fixed(9, '1s') }, run)).slice(4)).toEqual(['warn', 'bad'])
})

it.each([
  ['retries', retry.fixed(2, '1h'), fail, '--state retry_wait', '/jobs?state=retry_wait&queue=default'],
  ['dead letters', retry.none(), fail, 'holdfast dlq', '/dead?queue=default'],
  ['attempts that were retried', retry.fixed(3, 0), (_, ctx) => ctx.attempt < 3 && fail(), 'Top', '/queues/default'],
])('leads to the errors of %s, despite older dead letters', async (_, policy, run, advice, dashboardPath) => {
  const { hf, add, done, pass } = await stage()
  const [old, job] = [defineJob('old'), defineJob('webhook', { retry: policy })]
  const handlers = [handle(old, () => Promise.reject(new PermanentError('no'))), handle(job, run)]
  await done(hf.worker({ handlers }))
  await add(old, 20)
  await pass(15 * MINUTE)
  await add(job, 12)
  await pass(20_000)
  expect(await hf.findings()).toMatchObject([
    { kind: 'failing', advice: expect.stringContaining(advice), dashboardPath },
  ])
})

it('leads to the retries of failures across queues', async () => {
  const { hf, add, done, pass } = await stage()
  const job = defineJob('webhook', { retry: retry.fixed(2, '1h') })
  const queues = ['a', 'b', 'c']
  await add(job, 12, (n) => ({ queue: queues[n % 3] }))
  await done(hf.worker({ queues, handlers: [handle(job, fail)] }))
  await pass(20_000)
  expect(await hf.findings()).toMatchObject([
    { subject: 'Across 3 queues', level: 'bad', dashboardPath: '/jobs?state=retry_wait' },
  ])
})
