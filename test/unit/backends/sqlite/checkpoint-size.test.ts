/** Tests that only claims of large inputs postpone the checkpoints of the WAL. */
import { statSync } from 'node:fs'
import { expect, onTestFinished, test } from 'vitest'
import { SqliteBackend } from '#dist/src/backends/sqlite/backend.js'
import { claimOne, complete, definition, sendAck } from '../../../support/protocol.ts'
import { freshPath, quiet } from '../../../support/sqlite/support.ts'

test.each([
  { bytes: 100_000, jobs: 60, fromMib: 3, toMib: 6 },
  { bytes: 800_000, jobs: 30, fromMib: 32, toMib: 36 },
])('keeps the WAL below $toMib MiB with inputs of $bytes bytes', async ({ bytes, jobs, fromMib, toMib }) => {
  const path = freshPath()
  const backend = await SqliteBackend.open({ ...quiet, path })
  onTestFinished(() => backend.close())
  for (let index = 0; index < jobs; index += 1) {
    await backend.call('job.enqueue', { jobs: [definition({ payload: `"${'x'.repeat(bytes)}"` })], resend: false })
    await sendAck(backend, complete(await claimOne(backend)))
  }
  const mib = statSync(`${path}-wal`).size / 2 ** 20
  expect(mib).toBeGreaterThan(fromMib)
  expect(mib).toBeLessThan(toMib)
})
