import { expect, test } from 'vitest'
import { failureMarkOf } from '#dist/src/worker/step-aside/fault-marks.js'
import { FailingWorkers } from './failing-workers.ts'

const job = { queue: 'default', type: 'task' }
const heartbeat = (id: string, isFailing = false, queue = job.queue) => ({
  workers: [{ id, queues: [queue], types: [job.type] }],
  stoppedWorkerIds: [],
  member: { record: JSON.stringify({ faults: isFailing ? [failureMarkOf(job.type)] : [] }) },
})

test.each([
  { peer: 'no peer', sent: [], lastSecond: -1 },
  { peer: 'a peer of another queue', sent: [heartbeat('peer', false, 'other')], lastSecond: -1 },
  { peer: 'a peer that was killed', sent: [heartbeat('peer')], lastSecond: 21 },
  { peer: 'a peer that fails too', sent: [heartbeat('peer'), heartbeat('peer', true)], lastSecond: 6 },
  { peer: 'a stopped peer', sent: [heartbeat('peer'), { workers: [], stoppedWorkerIds: ['peer'] }], lastSecond: 6 },
])('beside $peer, a failing worker is excused until second $lastSecond', ({ sent, lastSecond }) => {
  const workers = new FailingWorkers()
  for (const request of [heartbeat('broken', true), ...sent]) workers.noteHeartbeat(request, 0)
  workers.noteClaims([{ workerId: 'broken', types: [] }])
  const excused = Array.from({ length: 60 }, (_, second) => workers.mayLeave('broken', job, second * 1_000))
  expect(excused.lastIndexOf(true)).toBe(lastSecond)
})
