/** Tests the stored record of a paused worker. */
import { expect, it } from 'vitest'
import type { Heartbeat } from '#dist/src/backends/protocol/index.js'
import { writeWorker } from '#dist/src/backends/shared/worker-record.js'

it('is stored as stopping, for releases that know no pause', () => {
  expect(JSON.parse(writeWorker({ isStopping: false, isPaused: true } as Heartbeat)).isStopping).toBe(true)
})
