/** Checks a `deadline` that is given as a duration, on an enqueue and in a job definition. */
import { defineJob, type EnqueueOptions, handle, retry } from 'holdfast'
import { expect, it } from 'vitest'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const HOUR = 3_600_000
const report = defineJob('report', { deadline: 24 * HOUR, retry: retry.none() })

function stage() {
  const { world, process, client: hf } = virtualClient(() => ({}))
  const done = <T>(work: Promise<T>): Promise<T> => settledAt(world, work, 1e9).then(() => work)
  const sleep = (ms: number) => done(new Promise<void>((resolve) => process.set(resolve, ms)))
  /** The hours from the `runAt` of each job to its deadline, newest first. */
  const spans = async (filter = {}) =>
    (await done(hf.list(filter))).jobs.map(
      ({ runAt, deadlineAt }) => deadlineAt && Math.round((deadlineAt - runAt) / HOUR),
    )
  return { hf, done, sleep, spans, now: process.now() }
}

it.each<[string, (now: number) => EnqueueOptions, number]>([
  ['the definition', () => ({}), 24],
  ['a delay', () => ({ delay: '5h' }), 24],
  ['a future runAt', (now) => ({ runAt: now + 5 * HOUR, deadline: '2h' }), 2],
  ['a past runAt', (now) => ({ runAt: now - 5 * HOUR, deadline: '2h' }), 2],
  ['a debounce', () => ({ debounce: { key: 'a', wait: '5h' }, deadline: 'PT2H' }), 2],
  ['the duration of a library', () => ({ deadline: { toJSON: () => 'PT2H' } }), 2],
  ['epoch milliseconds', (now) => ({ delay: '1h', deadline: now + 3 * HOUR }), 2],
])('stores the deadline for %s', async (_name, optionsAt, hours) => {
  const { hf, done, spans, now } = stage()
  await done(hf.enqueue(report, null, optionsAt(now)))
  expect(await spans()).toEqual([hours])
})

it('is applied neither by a worker nor by a redrive', async () => {
  const { hf, done, sleep, spans } = stage()
  await done(hf.enqueue('report', null))
  const { id } = await done(hf.enqueue(report, null))
  await done(hf.runUntilEmpty({ handlers: [handle(report, () => Promise.reject(new Error('no')))] }))
  expect(await spans()).toEqual([24, null])
  await sleep(4 * HOUR)
  await done(hf.redrive(id))
  expect(await spans({ state: 'queued' })).toEqual([20])
})

it("applies to hook jobs, and is a schedule's default", async () => {
  const { hf, done, sleep, spans } = stage()
  const { id } = await done(hf.enqueue(defineJob('order', { onCancelled: report }), null))
  await done(hf.cancel(id))
  await done(hf.schedule('default', report, null, { every: '1h', delay: '3h' }))
  await done(hf.schedule('own', report, null, { every: '1h', delay: '3h', deadline: '5h' }))
  await sleep(HOUR)
  await done(hf.maintain())
  expect((await spans({ type: 'report' })).sort()).toEqual([2, 24, 24])
})

it('rejects a deadline of 0 and a point in time in a definition', () => {
  expect(() => defineJob('a', { deadline: 0 })).toThrow('deadline: expected at least 1 ms')
  expect(() => defineJob('a', { deadline: new Date() as never })).toThrow('deadline: expected a duration')
})
