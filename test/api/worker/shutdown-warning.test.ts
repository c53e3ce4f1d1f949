/** Tests the warning about last attempts that a shutdown interrupts. */

import { defineJob, handle, retry } from 'holdfast'
import { expect, test } from 'vitest'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

test('a shutdown names only the last attempts that are still running at its deadline', async () => {
  const { world, process, client, warnings } = virtualClient(() => ({}))
  const task = defineJob<number>('task')
  const enqueue = (durationMs: number, attempts: number) =>
    client.enqueue(task, durationMs, { retry: retry.immediate(attempts) })
  const enqueued = Promise.all([enqueue(60_000, 1), enqueue(60_000, 2), enqueue(1_500, 1)])
  await settledAt(world, enqueued)
  const handler = handle(task, (durationMs) => new Promise<void>((resolve) => void process.set(resolve, durationMs)))
  const starting = client.worker({ handlers: [handler], concurrency: 3 })
  await world.run(world.time + 1_000, () => false)
  await settledAt(world, (await starting).stop({ deadline: '1s' }))
  const [interrupted] = await enqueued
  expect(warnings.filter(({ code }) => code === 'LAST_ATTEMPT_INTERRUPTED')).toMatchObject([
    { job_ids: [interrupted.id] },
  ])
  await settledAt(world, client.close())
})
