/** Tests how long a worker waits for a store that keeps reporting a due backlog. */

import { defineJob, handle } from 'holdfast'
import { expect, test } from 'vitest'
import { DUE_BACKLOG_WAIT_MS } from '#dist/src/actors/dispatch/due-backlog-wait.js'
import type { Backend } from '#dist/src/backends/backend.js'
import type { ClaimResult, Request } from '#dist/src/backends/protocol/index.js'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const EMPTY: ClaimResult = { jobs: [], more: false, dueInMs: null, deadlined: [] }
const BACKLOG: ClaimResult = { ...EMPTY, more: true, dueBacklogs: ['default'] }

test('a worker logs a warning and starts jobs if the due backlog never ends', async () => {
  const task = defineJob('task')
  const { world, process, client, warnings } = virtualClient((store) => ({
    call: (async (type, request) => {
      const [claim] = type === 'job.ackAndClaim' ? (request as Request<'job.ackAndClaim'>).claims : []
      if (claim === undefined || claim.ignoresDueBacklogs === true) return store.call(type, request)
      await new Promise<void>((resolve) => void process.set(resolve, 100))
      const reply = await store.call('job.ackAndClaim', { ...(request as Request<'job.ackAndClaim'>), claims: [] })
      return { ...reply, claimResults: [BACKLOG] }
    }) as Backend['call'],
  }))
  await settledAt(world, client.enqueue(task, {}))
  const started = new Promise<void>((resolve) => void client.worker({ handlers: [handle(task, () => resolve())] }))
  const startedAt = await settledAt(world, started)
  expect(startedAt).toBeGreaterThanOrEqual(DUE_BACKLOG_WAIT_MS)
  expect(startedAt).toBeLessThan(DUE_BACKLOG_WAIT_MS + 1_000)
  await world.run(world.time + 5_000, () => false)
  expect(warnings).toMatchObject([{ code: 'DUE_BACKLOG', queues: ['default'] }])
  await settledAt(world, client.close())
})
