/** Tests that an interrupted sweep lets the blob store free its listing, which may hold an open folder. */
import { expect, test } from 'vitest'
import { memoryHarness } from '../../support/entities.ts'
import { eventually, gate, within } from '../../support/event.ts'
import { BlobFolder, large, sweep } from '../../support/suites/blobs/blob-folder.ts'
import { task } from '../../support/suites/codec/workload.ts'

test('ends a listing that the client has interrupted by closing', async () => {
  const [entry, listing] = [gate(), { isStarted: false, isEnded: false }]
  async function* list(prefix: string) {
    try {
      listing.isStarted = true
      await entry.passed
      yield { key: `${prefix}late`, modifiedAt: 0 }
    } finally {
      listing.isEnded = true
    }
  }
  const harness = await memoryHarness()
  const hf = await harness.connect({ blobs: { ...new BlobFolder().blobs, list } })
  await hf.enqueue(task, large('input'))
  const sweeping = Promise.allSettled([sweep(harness, hf, 1)])
  await eventually(() => listing.isStarted, 'the listing')
  await within(Promise.all([hf.close(), sweeping]), 'the client to close')
  expect(listing.isEnded).toBe(false)
  entry.open()
  await eventually(() => listing.isEnded, 'the end of the listing')
})
