/** Tests the time limit and the frequency of the maintenance in `runUntilEmpty`, in virtual time. */
import { defineJob, handle } from 'holdfast'
import { expect, test } from 'vitest'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const handlers = [handle(defineJob('a'), () => 1)]

test.each([false, true])('a run maintains once a minute, and for at most 5 s (the store hangs: %s)', async (hangs) => {
  let calls = 0
  const { client, world } = virtualClient((store) => ({
    call(type, request) {
      if (type === 'store.maintain') calls += 1
      return type === 'store.maintain' && hangs ? new Promise(() => {}) : store.call(type, request)
    },
  }))
  const run = () => settledAt(world, client.runUntilEmpty({ handlers }), 5_500)
  await settledAt(world, client.enqueue('a', 1))
  await run()
  expect(calls).toBe(0)
  await world.run(world.time + 61_000, () => false)
  await run()
  await run()
  expect(calls).toBe(1)
})

test('short runs recover the job of a lost worker in a queue without finished jobs', async () => {
  let isCutOff = false
  const { client, world } = virtualClient((store) => ({
    call: (type, request) => (isCutOff ? new Promise(() => {}) : store.call(type, request)),
  }))
  await settledAt(world, client.enqueue('a', 1))
  const cutOff = handle(defineJob('a'), () => {
    isCutOff = true
  })
  const worker = client.worker({ handlers: [cutOff] })
  await settledAt(world, worker)
  await world.run(world.time + 1_000, () => isCutOff)
  await settledAt(world, (await worker).stop({ deadline: 0 }))
  await world.run(world.time + 120_000, () => false)
  isCutOff = false
  const counts = async () => {
    const stats = client.stats()
    await settledAt(world, stats)
    return (await stats).counts
  }
  expect(await counts()).toMatchObject({ running: 1 })
  for (let run = 0; run < 2; run++) await settledAt(world, client.runUntilEmpty({ handlers, maxJobs: 1 }))
  expect(await counts()).toMatchObject({ running: 0, completed: 1 })
})

test('a long run maintains beside its jobs, and ends 5 s after them although the store hangs', async () => {
  const calledAt: number[] = []
  const { client, process, world, warnings } = virtualClient(
    (store) => ({
      call: (type, request) =>
        type === 'store.maintain' ? new Promise(() => calledAt.push(world.time)) : store.call(type, request),
    }),
    { keepCompleted: 0, callDeadline: '1h' },
  )
  const slow = handle(defineJob('a'), () => new Promise((resolve) => process.set(() => resolve(1), 20_000)))
  const startedAt = await settledAt(world, client.enqueue('a', 1))
  await settledAt(world, client.runUntilEmpty({ handlers: [slow] }), 25_500)
  expect(calledAt[0] - startedAt).toBeLessThan(6_000)
  expect(warnings).toMatchObject([{ code: 'MAINTENANCE_UNFINISHED' }])
})

test('a run lowers a count in steps, so that a large surplus shrinks even if the time runs out', async () => {
  const counts = new Set<unknown>()
  const { client, world } = virtualClient(
    (store) => ({
      call(type, request) {
        if (type === 'store.maintain') counts.add(request.retentionCounts?.queues.default?.completed)
        return store.call(type, request)
      },
    }),
    { retention: { completed: { count: 10 } } },
  )
  await settledAt(world, client.enqueueMany(Array.from({ length: 5_100 }, (_, input) => ({ job: 'a', input }))))
  await settledAt(world, client.runUntilEmpty({ handlers }))
  await world.run(world.time + 61_000, () => false)
  await settledAt(world, client.runUntilEmpty({ handlers }))
  expect([...counts]).toEqual([100, 10])
})

test('maintain() warns only while it ignores the count of its client', async () => {
  for (const hasRun of [false, true]) {
    const { client, world, warnings } = virtualClient(() => ({}), { retention: { completed: { count: 10 } } })
    if (hasRun) await settledAt(world, client.runUntilEmpty({ handlers }))
    await settledAt(world, client.maintain())
    expect(warnings.map(({ code }) => code)).toEqual(hasRun ? [] : ['RETENTION_COUNT_IGNORED'])
  }
})
