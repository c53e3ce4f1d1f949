/** `runUntilEmpty` with `waitForDue` under a rate limit, whose starts count slightly longer than `per`. */
import { defineJob, handle, type QueuePolicyOptions } from 'holdfast'
import { expect, it } from 'vitest'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const task = defineJob<number>('task', { concurrencyKey: () => 'acme' })
const perMinute = { limit: 3, per: '1m' } as const

it.each<[QueuePolicyOptions, '1m' | '59s', number]>([
  [{ rate: perMinute }, '1m', 7],
  [{ ratePerKey: perMinute }, '1m', 7],
  [{ rate: { limit: 1, per: '1m' } }, '1m', 7],
  [{ rate: perMinute }, '59s', 3],
])('under %j, a run that waits %s starts %i of 7 jobs', async (policy, waitForDue, started) => {
  const { client, world } = virtualClient(() => ({}))
  await settledAt(world, client.setPolicy('default', policy))
  await settledAt(world, client.enqueueMany(Array.from({ length: 7 }, (_, input) => ({ job: task, input }))))

  const run = client.runUntilEmpty({ handlers: [handle(task, () => 1)], waitForDue })
  await settledAt(world, run, 600_000)

  expect(await run).toBe(started)
})
