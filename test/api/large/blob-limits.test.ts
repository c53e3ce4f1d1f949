/** Tests that a blob store raises the size of a value, but not the limits that protect the store. */
import { handle } from 'holdfast'
import { expect, test } from 'vitest'
import { memoryHarness } from '../../support/entities.ts'
import { BlobFolder } from '../../support/suites/blobs/blob-folder.ts'
import { task } from '../../support/suites/codec/workload.ts'

const MEBIBYTE = 2 ** 20

test.each([
  [17, 'completed'],
  [15, 'dlq'],
])('a job with five checkpoints of %i MiB, and blobs above 16 MiB, ends as %s', async (size, state) => {
  const hf = await (await memoryHarness()).connect({ blobs: { ...new BlobFolder().blobs, above: 16 * MEBIBYTE } })
  const { id } = await hf.enqueue(task, null)
  const handler = handle(task, async (_, ctx) => {
    for (const name of 'abcde') await ctx.step(name, () => new Uint8Array(size * MEBIBYTE))
  })
  await hf.runUntilEmpty({ handlers: [handler] })
  expect((await hf.get(id))?.state).toBe(state)
})
