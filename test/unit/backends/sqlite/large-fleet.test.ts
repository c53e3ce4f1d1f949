/** Tests that the load of wake-ups and lock waits does not grow with the number of workers on one file. */
import { expect, onTestFinished, test } from 'vitest'
import { CommitWatch } from '#dist/src/backends/sqlite/connection/commit-watch.js'
import { StoreHost } from '#dist/src/backends/sqlite/connection/host.js'
import type { WatchPurpose } from '#dist/src/backends/sqlite/connection/thread-messages.js'
import type { Timers } from '#dist/src/core/clock.js'
import { heartbeatOf } from '../../../support/protocol.ts'
import { freshPath, job, ManualClock, openStore } from '../../../support/sqlite/support.ts'

const random = { next: () => 0.5, bytes: (length: number) => new Uint8Array(length).fill(7) }

/** Opens a connection with one of `workers` workers. The rest share a second connection, or each count as one. */
function joinFleet(workers: number, isShared = false) {
  const [path, clock, pauses] = [freshPath(), new ManualClock(), [] as number[]]
  const pause = (ms: number) => {
    pauses.push(ms)
    clock.advance(ms)
  }
  const host = new StoreHost({ path, namespace: 'test' }, { clock, random, pause }, () => {})
  const other = openStore({ path }, clock)
  onTestFinished(() => {
    other.close()
    host.close()
  })
  const request = {
    workers: Array.from({ length: workers }, (_, index) => heartbeatOf(`w${index}`)),
    stoppedWorkerIds: [],
    forgetAfterMs: 300_000,
  }
  other.call('worker.heartbeat', request)
  // Earlier releases record no connection.
  if (!isShared) other.connection.database.exec('UPDATE holdfast_worker SET connection_id = NULL')
  const member = { record: '{}', since: 0, locks: [], unlocks: [], lockMs: 1 }
  const own = { ...request, workers: [heartbeatOf('w0')], member }
  host.run([{ id: 1, type: 'worker.heartbeat', request: own, nowMs: null }])
  return { host, other, pauses }
}

test.each<[number, WatchPurpose, number, boolean]>([
  [3, 'jobs', 25, false],
  [21, 'jobs', 200, false],
  [21, 'jobs', 25, true],
  [300, 'jobs', 1_000, false],
  [300, 'finishes', 25, false],
])(
  '%i workers poll for %s every 25 ms, and %i ms after a commit (shared connection: %s)',
  (workers, purpose, afterCommitMs, isShared) => {
    const { host, other } = joinFleet(workers, isShared)
    const waits: number[] = []
    let tick = () => {}
    const set: Timers['set'] = (run, ms) => {
      tick = run
      waits.push(ms)
    }
    new CommitWatch(host, { set, clear: () => {}, defer: () => {} }, random).set(purpose, true)
    other.call('job.enqueue', { jobs: [job('1')] })
    tick()
    tick()
    expect(waits).toEqual([25, afterCommitMs, 25])
  },
)

test.each([
  [5, 5],
  [100, 100],
])('%i workers try a taken write lock every %i ms on average', (workers, pauseMs) => {
  const { host, other, pauses } = joinFleet(workers)
  other.connection.database.exec('BEGIN IMMEDIATE')
  host.run([{ id: 2, type: 'job.enqueue', request: { jobs: [job('1')], resend: false }, nowMs: null }])
  other.connection.database.exec('ROLLBACK')
  expect([pauses[0], pauses.at(-1)]).toEqual([0.5, pauseMs])
})
