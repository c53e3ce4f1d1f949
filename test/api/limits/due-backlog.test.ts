/** Tests how long a worker waits for a store that keeps reporting a due backlog. */
import { expect, test } from 'vitest'
import { DUE_BACKLOG_WAIT_MS, DueBacklogWait } from '#dist/src/actors/dispatch/due-backlog-wait.js'
import type { Backend } from '#dist/src/backends/backend.js'
import type { ClaimedJob, ClaimResult, Request } from '#dist/src/backends/protocol/index.js'
import { defineJob, handle } from '#dist/src/index.js'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const EMPTY: ClaimResult = { jobs: [], more: false, dueInMs: null, deadlined: [] }
const BACKLOG: ClaimResult = { ...EMPTY, more: true, dueBacklogs: ['default'] }
const fullClaimOf = (queue: string): ClaimResult => ({ ...EMPTY, more: true, jobs: [{ queue } as ClaimedJob] })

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

test.each([
  ['ends when no jobs are left', EMPTY, undefined],
  ['ends when the queue returns jobs in order', fullClaimOf('default'), undefined],
  ['continues while other queues fill the claims', fullClaimOf('other'), { ignoresDueBacklogs: true }],
])('the wait for a due backlog %s', (_name, reply, claimFields) => {
  let time = 0
  const wait = new DueBacklogWait({ now: () => time, monotonic: () => time }, () => {})
  wait.recordReply(BACKLOG)
  time += DUE_BACKLOG_WAIT_MS
  wait.recordReply(reply)
  wait.recordReply(BACKLOG)
  expect(wait.nextClaimFields()).toEqual(claimFields)
})
