/**
 * Tests at the protocol level that each tick enqueues its jobs once, in any queues, no matter which client fires it.
 */
import { expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import { announce, heartbeatOf } from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'
import { traitsOf } from '../../support/suites/store-traits.ts'
import { addDue, changeSchedules, fireAll, jobOf } from '../../support/ticks.ts'

const SECOND = 1_000
const LIST_ALL = { queue: null, states: null, type: null, limit: 100, cursor: null }
const recordOf = (revision: string) => ({ revision, checkAt: null, body: '' })

const countOf = async (raw: Backend): Promise<number> => {
  const { queues } = await raw.call('queue.stats', { queues: null })
  return queues.reduce((sum, { counts }) => sum + (counts.queued ?? 0), 0)
}

export function scheduleFireSuite({ harness, column }: SuiteContext): void {
  it('creates 1,000 jobs when two clients fire the same 1,000 ticks', async () => {
    const raws = [await harness().raw(), await harness().raw()] as const
    const [raw] = raws
    const ids = Array.from({ length: 20 }, (_, index) => `s${index}`)
    expect(await addDue(raw, ids, 50)).toEqual(ids.map(() => 'applied'))
    const fired = await Promise.all(raws.map((each, who) => fireAll(each, jobOf, who === 1)))
    expect(fired.reduce((sum, count) => sum + count, 0)).toBe(1_000)
    expect(await countOf(raw)).toBe(1_000)
    expect((await announce(raw, [heartbeatOf('w')])) as object).toEqual({ recorded: 1 })
  })

  it("enqueues a tick's jobs to several queues and a topic, deduplicating by id and key", async () => {
    const raw = await harness().raw()
    await raw.call('topic.describe', {
      changes: [{ topic: 'orders', partitions: 1, kind: 'register' }],
      backlogs: null,
    })
    const placed = [jobOf('s', 1, { queue: 'orders', keyHash: 0 })]
    const known = jobOf('s', 2, { idempotencyKey: 'k' })
    await raw.call('job.enqueue', { jobs: [known] })
    const same = jobOf('s', 3, { idempotencyKey: 'k' })
    const jobs = [known, jobOf('s', 4, { queue: 'mail' }), jobOf('s', 5, { delayMs: 60 * SECOND }), ...placed]
    const tick = { id: 'a', from: null, to: recordOf('r1'), jobs: [...jobs, same] }
    expect(await changeSchedules(raw, tick)).toEqual(['applied'])
    expect(await changeSchedules(raw, tick)).toEqual(['applied'])
    const { states } = await raw.call('job.states', { ids: [...jobs, same].map(({ id }) => id) })
    expect(states).toEqual(['queued', 'queued', 'scheduled', ...placed.map(() => 'queued'), null])
    expect((await raw.call('job.list', LIST_ALL)).jobs).toHaveLength(jobs.length)
  })

  it('applies several changes to one schedule in a call in order', async () => {
    const raw = await harness().raw()
    const [first, second, third] = [recordOf('r1'), recordOf('r2'), recordOf('r3')]
    const outcomes = await changeSchedules(
      raw,
      { id: 'a', from: null, to: first },
      { id: 'a', from: 'r1', to: second, jobs: [jobOf('a', 1)] },
      { id: 'a', from: 'r1', to: third, jobs: [jobOf('a', 2)] },
      { id: 'a', from: 'r2', to: null, jobs: [jobOf('a', 3)] },
      { id: 'a', from: null, to: third },
    )
    expect(outcomes).toEqual(['applied', 'applied', 'conflict', 'applied', 'applied'])
    const { schedules } = await raw.call('schedule.list', { due: false, after: null, limit: 9 })
    expect(schedules).toEqual([{ id: 'a', ...third }])
    const { states } = await raw.call('job.states', { ids: [1, 2, 3].map((tick) => jobOf('a', tick).id) })
    expect(states).toEqual(['queued', null, 'queued'])
  })

  it('enqueues both jobs of a tick later if one queue is rate limited, without blocking other schedules', async () => {
    const raw = await harness().raw()
    const enqueueRate = { limit: 1, perMs: 60 * SECOND, burst: 1 }
    await raw.call('queue.policy', { changes: [{ queue: 'mail', enqueueRate }] })
    const jobs = [jobOf('b', 1), jobOf('b', 2, { queue: 'mail' })]
    const tick = { id: 'b', from: null, to: recordOf('r1'), jobs }
    const statesOf = async () => (await raw.call('job.states', { ids: jobs.map(({ id }) => id) })).states
    const first = { id: 'a', from: null, to: recordOf('r1'), jobs: [jobOf('a', 1, { queue: 'mail' })] }
    const defersJobs = traitsOf(column).defersTickJobs
    expect(await changeSchedules(raw, first, tick)).toEqual(['applied', defersJobs ? 'applied' : 'refused'])
    expect(await countOf(raw)).toBe(defersJobs ? 2 : 1)
    await harness().advance(60 * SECOND)
    if (!defersJobs) {
      expect(await statesOf()).toEqual([null, null])
      expect(await changeSchedules(raw, tick)).toEqual(['applied'])
    } else {
      expect(
        (
          await raw.call('worker.heartbeat', {
            workers: [heartbeatOf('w')],
            stoppedWorkerIds: [],
            forgetAfterMs: SECOND,
          })
        ).scheduleInMs,
      ).toBe(0)
      await raw.call('schedule.list', { due: true, after: null, limit: 1 })
    }
    expect(await statesOf()).toEqual(['queued', 'queued'])
  })
}
