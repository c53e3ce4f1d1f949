/** Tests that two copies of a database that share a blob folder do not delete each other's blobs. */
import { cpSync, mkdirSync } from 'node:fs'
import { expect, onTestFinished, test } from 'vitest'
import { openBackend } from '#dist/src/backends/open.js'
import { openClient } from '#dist/src/client/client.js'
import { systemClock, systemTimers } from '#dist/src/core/clock.js'
import { systemRandom } from '#dist/src/core/random.js'
import { over } from '../../../support/faulty-backend.ts'
import { BlobFolder, GRACE_MS, large } from '../../../support/suites/blobs/blob-folder.ts'
import { echo } from '../../../support/suites/codec/workload.ts'
import { captureWarnings } from '../../../support/warnings.ts'

test('both copies stop deleting, and the original resumes long after the copy is gone', async () => {
  const folder = new BlobFolder()
  let skippedMs = 0
  const clock = { now: () => Date.now() + skippedMs, monotonic: () => systemClock.monotonic() }
  const platform = { clock, timers: systemTimers, random: systemRandom }
  async function open(name: string) {
    const { logger, withCode } = captureWarnings()
    const options = { ...platform, namespace: 'default', warn: () => {}, openDeadlineMs: 30_000 }
    const store = await openBackend(`sqlite:${folder.path}/${name}/jobs.db`, options)
    const backend = over(store, {
      async call(type, request) {
        const reply = await store.call(type, request)
        return type === 'schedule.list' ? { ...reply, nowMs: clock.now() } : reply
      },
    })
    const hf = await openClient({ ...platform, backend, options: { logger, blobs: folder.blobs } })
    onTestFinished(() => hf.close())
    return { hf, withCode }
  }
  async function maintain(graces: number, ...clients: Awaited<ReturnType<typeof open>>[]) {
    for (let round = 0; round < graces; round += 1) {
      skippedMs += GRACE_MS + 1_000
      for (const { hf } of clients) await hf.maintain()
    }
  }

  mkdirSync(`${folder.path}/original`)
  const first = await open('original')
  const { id } = await first.hf.enqueue(echo, large('both'))
  await maintain(3, first)
  expect(first.withCode('BLOB_FOLDER_SHARED')).toEqual([])
  await first.hf.close()
  cpSync(`${folder.path}/original`, `${folder.path}/copy`, { recursive: true })

  const [original, copy] = [await open('original'), await open('copy')]
  await copy.hf.cancel(id)
  await copy.hf.remove(id)
  for (const { hf } of [original, copy]) await hf.enqueue(echo, large('own'))
  await maintain(35, copy, original)
  expect(folder.files()).toHaveLength(3)
  for (const { withCode } of [original, copy]) expect(withCode('BLOB_FOLDER_SHARED')).not.toEqual([])

  await maintain(28, original)
  expect(folder.files()).toHaveLength(3)
  await maintain(4, original)
  expect(folder.files()).toHaveLength(2)
  expect((await original.hf.get(id))?.input).toBe(large('both'))
})
