/** Tests when a worker stops waiting for a due backlog. */
import { expect, test } from 'vitest'
import { DUE_BACKLOG_WAIT_MS, DueBacklogWait } from '#dist/src/actors/dispatch/due-backlog-wait.js'
import type { ClaimedJob, ClaimResult } from '#dist/src/backends/protocol/index.js'

const EMPTY: ClaimResult = { jobs: [], more: false, dueInMs: null, deadlined: [] }
const BACKLOG: ClaimResult = { ...EMPTY, more: true, dueBacklogs: ['default'] }
const fullClaimOf = (queue: string): ClaimResult => ({ ...EMPTY, more: true, jobs: [{ queue } as ClaimedJob] })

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
